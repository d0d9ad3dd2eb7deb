// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestNtfyNeedsTheTokenAndShowsThePriority(t *testing.T) {
	t.Parallel()
	ntfy, env, token := newServer(t, "ntfy", true), framework.New(t), "tk_"+strings.Repeat("a", 29)
	const hash = "$2a$10$/REntJ9cNuL8b97b3tB.X.QGPEH.4KoMNaz2p/B5FsIF04dXygykS" // The user needs a password, which the test does not use.
	ntfy.authorization = "Bearer " + token
	ntfy.start("/v1/health", "serve", "--config", ntfy.writeFile("server.yml", `
listen-http: `+ntfy.address+`
log-level: warn
auth-file: users.db
auth-default-access: deny-all
auth-users: ["operator:`+hash+`:user"]
auth-access: ["operator:deadlines:rw"]
auth-tokens: ["operator:`+token+`"]
`))
	applySample(env, "ntfy", ntfy.url(), "TOPIC", "deadlines", "TOKEN", "tk_"+strings.Repeat("b", 29))
	env.StartManager()
	description := strings.Repeat("😀", 1024)
	env.Item(itemName, wrappers.Notify("ntfy"), func(it *v1alpha1.WorkItem) {
		it.Spec.Priority, it.Spec.Title, it.Spec.Description = v1alpha1.PriorityCritical, "Renew {{.}} *now*", description
	})
	env.EventuallyOutbox(env.OutboxOf(itemName, "ntfy").Name, "is rejected", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Reason == outcome.ReasonUnauthorized
	})
	framework.Change(env, &corev1.Secret{}, "ntfy", func(s *corev1.Secret) { s.Data["authorization"] = []byte(ntfy.authorization) })
	awaitSent(env, itemName, v1alpha1.TransitionOverdue)

	var got struct {
		Message  string
		Priority int
	}
	ntfy.call(t, http.MethodGet, "/deadlines/json?poll=1", "", &got)
	if got.Priority != 5 || !strings.Contains(got.Message, "Renew {{.}} *now*") || !strings.Contains(got.Message, "😀") {
		t.Errorf("the subscriber got %+v", got)
	}
}
