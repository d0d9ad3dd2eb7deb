// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Kubernetes 1.30 drops selectableFields from a CRD, and then rejects the field selectors.
func TestFailingDeliveriesAreShownWithoutFieldSelectors(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	term := openWithConfig(t, plane.New(t), plane.Plane.Config())
	term.EditCRD("notificationoutboxes", func(version map[string]any) { delete(version, "selectableFields") })
	term.Eventually("the field selector is rejected", framework.Soon, func() error {
		err := term.Client.List(t.Context(), &v1alpha1.NotificationOutboxList{}, client.MatchingFields{"status.phase": "Sent"})
		if apierrors.IsBadRequest(err) {
			return nil
		}
		return errors.Join(errors.New("it is accepted"), err)
	})
	address := term.startBoard()
	term.StartManager()
	for _, name := range []string{"first", "second"} { // For a single item, list selects by label.
		term.Provider(name, deliverytest.AlwaysStatus(http.StatusTooManyRequests), wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
		term.Item(name, wrappers.Notify(name))
		term.EventuallyOutbox(term.OutboxOf(name, name).Name, "rejected", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
			return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome == v1alpha1.OutcomeRejected
		})
	}
	if output, code := term.run("kubectl workitem list"); code != 0 || strings.Count(output, "Retrying") != 2 || strings.Contains(output, "Warning") {
		t.Errorf("list exits with %d, want two items that are Retrying:\n%s", code, output)
	}
	term.awaitPage(address, "Notification delayed")
}

func TestWritesFailAndNameAnOutdatedCRD(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	term := openWithConfig(t, plane.New(t), plane.Plane.Config())
	term.RemoveSpecFields(v1alpha1.KindWorkItem, "snoozedUntil", "acknowledgement", "completion", "reminders")
	term.RemoveSpecFields(v1alpha1.KindNotificationProvider, "pagerDuty")
	term.RemoveSpecFields(v1alpha1.KindWorkItemSchedule, "suspend")
	item := term.Item("renew")
	term.Provider("hook", nil)
	term.Create(&v1alpha1.WorkItemSchedule{
		Namespace: term.Namespace, Name: "review",
		Spec: v1alpha1.WorkItemScheduleSpec{Schedule: "@monthly", Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{
			Title: "Review", Reminders: []v1alpha1.Reminder{{Before: "1d"}},
		}}},
	})
	for _, c := range []struct{ command, crd, field string }{
		{"snooze renew --for 1h", "workitems", "snoozedUntil"},
		{"ack renew", "workitems", "acknowledgement"},
		{"reopen renew --for 1h", "workitems", "snoozedUntil"},
		{"complete renew --note done", "workitems", "completion"},
		{"create other --title Other --due 3d --notify hook --remind 1d --dry-run=server", "workitems", "reminders"},
		{"create other --title Other --due 3d --notify hook --remind 1d", "workitems", "reminders"},
		{"schedule run-now review", "workitems", "reminders"},
		{"schedule suspend review", "workitemschedules", "suspend"},
		{"provider create pagerduty pager", "notificationproviders", "pagerDuty"},
		{"provider create pagerduty hook --replace", "notificationproviders", "pagerDuty"},
	} {
		output, code := term.run("echo " + strings.Repeat("a", 32) + " | kubectl workitem " + c.command)
		want := "CRD " + c.crd + ".workitem.dev is outdated: it does not define spec." + c.field + ";"
		if code != 1 || !strings.Contains(output, want) {
			t.Errorf("%s exits with %d, want 1 and %q:\n%s", c.command, code, want, output)
		}
	}
	if items := term.Items(); len(items) != 1 || items[0].Generation != item.Generation {
		t.Error("a command that failed has created or changed an item")
	}
	if err := term.Client.Get(t.Context(), client.ObjectKey{Namespace: term.Namespace, Name: "pager"}, &corev1.Secret{}); !apierrors.IsNotFound(err) {
		t.Error("the Secret of the rejected provider was not removed:", err)
	}
	if output, code := term.run("kubectl workitem cancel renew --yes"); code != 0 {
		t.Errorf("a write that the CRD supports exits with %d:\n%s", code, output)
	}
}
