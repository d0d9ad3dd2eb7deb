// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"net/http"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestNotificationThatCannotBeSentIsItsItemsProblem(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	patient := wrappers.Retry(1000*time.Hour, time.Hour, time.Hour)
	term.Provider("revoked", deliverytest.AlwaysStatus(http.StatusUnauthorized), patient)
	term.Provider("down", deliverytest.AlwaysStatus(http.StatusBadGateway), patient)
	term.Provider("suspended", nil, wrappers.Suspended)
	term.StartManager()
	names := []string{"revoked", "down", "suspended"}
	for _, name := range names {
		term.Item(name, wrappers.Notify(name), wrappers.DueIn(1000*time.Hour), func(it *v1alpha1.WorkItem) {
			it.Spec.Reminders = []v1alpha1.Reminder{{Before: "90d"}}
		})
	}
	for _, name := range names {
		term.Eventually(name+" has a problem", framework.Soon, func() error {
			if framework.Condition(term.GetItem(name), v1alpha1.ConditionDegraded).Reason != "" {
				return nil
			}
			// The timers of work queues do not follow the clock, so the item needs an event.
			term.Skip(time.Minute)
			term.ChangeItem(name, func(it *v1alpha1.WorkItem) {
				it.Labels = map[string]string{"example.com/time": strconv.FormatInt(term.Clock.Now().Unix(), 10)}
			})
			return errors.New("it has none")
		})
		advice := awaitProblem(term, name, v1alpha1.ReasonNotDelivered)
		for _, command := range regexp.MustCompile("kubectl [^`]*").FindAllString(advice, -1) {
			term.expect(command, 0, name)
		}
		term.expect("kubectl get workitem "+name, 0, v1alpha1.ReasonNotDelivered)
		term.expect("kubectl workitem list "+name, 0, v1alpha1.ReasonNotDelivered)
		term.EventuallyEvent(v1alpha1.KindWorkItem, name, v1alpha1.ConditionDegraded)
	}

	term.ChangeProvider("suspended", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	term.AwaitReported("suspended", v1alpha1.NotificationSent, 1)
	awaitProblem(term, "suspended", "")
	term.expect("kubectl workitem cancel down --yes", 0)
	awaitProblem(term, "down", "")
}
