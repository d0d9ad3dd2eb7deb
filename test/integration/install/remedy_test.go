// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"net/http"
	"regexp"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestEditorsCanRunThePrintedReplayUnderThePolicies(t *testing.T) {
	t.Parallel()
	env := newEnvWithPolicies(t)
	startInstalledManager(env)
	rejection := deliverytest.Response{Status: http.StatusBadRequest}
	env.Provider("chat", deliverytest.Sequence(rejection, rejection, deliverytest.Response{}))
	env.Item("audit", wrappers.Notify("chat"))
	name := env.OutboxOf("audit", "chat").Name
	env.AwaitReported("audit", v1alpha1.NotificationDeadLettered, 1)
	user := newShell(env)
	user.run("kubectl create rolebinding editors --clusterrole=workitem-editor --user=ada --user=bob")
	replay := regexp.MustCompile("kubectl -n [^ ]* annotate [^`]*").FindString(user.run("kubectl describe workitem audit"))

	// Ada replays before the receiver is fixed, so Bob has to replay again.
	for i, editor := range []string{"ada", "bob"} {
		user.run(`kubectl config set "users.$(kubectl config view -o 'jsonpath={.users[0].name}').act-as" ` + editor)
		user.run(replay)
		env.EventuallyOutbox(name, "the replay has finished", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
			return int(ob.Status.Attempts) == i+2 && ob.Status.Phase != v1alpha1.OutboxPending
		})
	}

	env.AwaitReported("audit", v1alpha1.NotificationSent, 1)
}
