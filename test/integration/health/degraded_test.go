// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestKubectl_ShowsFailedRemindersUntilTheyAreFixed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("sent", nil)
	env.Provider("rejected", deliverytest.Sequence(deliverytest.Response{Status: http.StatusBadRequest}, deliverytest.Response{}))
	env.Provider("blocked", nil, wrappers.SignedWith("signing", "key"))
	manager := env.StartManager()
	names := []string{"sent", "rejected", "blocked"}
	for _, name := range names {
		env.Item(name, wrappers.DueIn(time.Hour), wrappers.Notify(name), func(item *v1alpha1.WorkItem) {
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
		})
	}
	expect := func(command, pattern string) string {
		t.Helper()
		out, err := env.Kubectl("", strings.Fields("-n "+env.Namespace+" "+command)...)
		match := regexp.MustCompile(pattern).FindString(out)
		if err != nil || match == "" {
			t.Fatalf("kubectl %s: want %q, got %v:\n%s", command, pattern, err, out)
		}
		return match
	}
	awaitMetric := func(reasons ...string) {
		t.Helper()
		want := map[metrics.DegradedLabels]int{}
		for _, reason := range reasons {
			want[metrics.DegradedLabels{Namespace: env.Namespace, Reason: reason}]++
		}
		env.Eventually("the metric counts the problems", framework.Later, func() error {
			if got := workitem.NewUndeliveredCollector(manager.Client(), clock.RealClock{}).ReadStats().Degraded; !maps.Equal(got, want) {
				return fmt.Errorf("got %v, want %v", got, want)
			}
			return nil
		})
	}

	awaitMetric(v1alpha1.ReasonDeadLettered, v1alpha1.ReasonSecretNotFound)
	expect("get workitems", `PROBLEM +AGE\nblocked .* SecretNotFound .*\nrejected .* DeadLettered .*\nsent +Open +\S+ +\S+\s*$`)
	expect("wait --for=condition=Ready workitems --all", "condition met")
	event := env.EventuallyEvent(v1alpha1.KindWorkItem, "blocked", v1alpha1.ConditionDegraded)
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "signing") {
		t.Errorf("got a %s Event %q, want a warning that names the Secret", event.Type, event.Note)
	}

	expect(expect("describe workitem rejected", "describe notificationoutbox [^`]*"), "400")
	// The rest of the command needs a shell. The install suite runs all of it, under the admission policies.
	expect(expect("describe workitem rejected", "annotate [^`]*=checked"), "annotated")
	env.Create(&corev1.Secret{
		Namespace: env.Namespace, Name: "signing",
		StringData: map[string]string{"key": "whsec_" + strings.Repeat("abcd", 8)},
	})
	for _, name := range names {
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	awaitMetric()

	expect(`patch workitem sent --type=merge -p {"spec":{"title":"Audit","acknowledgement":{"by":"ada","occurrence":1}}}`, "patched")
	expect("wait --for=condition=Acknowledged workitem/sent --timeout=1m", "condition met")
	expect("get workitem sent -o wide", `AGE +PRIORITY +NOTIFIED +DUE TIME +RESCHEDULED +SNOOZED UNTIL +ACKNOWLEDGED +TITLE +CLASS\n.* by ada +Audit`)
	expect(`patch workitem sent --type=merge -p {"spec":{"state":"Cancelled"}}`, "patched")
	expect("wait --for=condition=Finished workitem/sent --timeout=1m", "condition met")
}

func awaitProblem(env *framework.Env, name, reason string) {
	env.T.Helper()
	env.EventuallyItem(name, fmt.Sprintf("has the problem %q", reason), framework.Later, func(item *v1alpha1.WorkItem) bool {
		return framework.Condition(item, v1alpha1.ConditionDegraded).Reason == reason
	})
}

func TestEndlessQuietHoursDegradeAWaitingItem(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("chat", nil, wrappers.Quiet("00:00", "24:00"))
	env.StartManager()
	env.Item("report", wrappers.Notify("chat"))
	awaitProblem(env, "report", v1alpha1.ReasonQuietHoursInvalid)

	out, err := env.Kubectl("", "-n", env.Namespace, "patch", "notificationprovider", "chat", "--type=merge", "-p", "spec: {quiet: null}")
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	awaitProblem(env, "report", "")
}
