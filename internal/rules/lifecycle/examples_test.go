// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// loadExamples returns a world for each WorkItem in a page of docs/, by the name of the item.
func loadExamples(t *testing.T, name string) map[string]*world {
	t.Helper()
	page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	worlds := map[string]*world{}
	for _, m := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		if !strings.HasPrefix(m[1], "apiVersion: workitem.dev/") {
			continue // The block configures another program, such as Prometheus.
		}
		w := newWorld(nil, "team-chat", "team-email", "pager")
		for manifest := range strings.SplitSeq(m[1], "\n---\n") {
			provider, item := &v1alpha1.NotificationProvider{}, wrappers.MakeWorkItem("", "ops").Obj()
			if err := yaml.UnmarshalStrict([]byte(manifest), provider); err == nil {
				w.providers[provider.Name] = true
			} else if err := yaml.UnmarshalStrict([]byte(manifest), item); err != nil {
				t.Fatalf("%v:\n%s", err, manifest)
			} else {
				item.Spec.State = v1alpha1.StateActive
				w.item = item
			}
		}
		worlds[w.item.Name] = w
	}
	return worlds
}

// The documented example manifests notify the providers at the documented times if no user acts for several days.
func TestDocumentedExamples(t *testing.T) {
	t.Parallel()
	worlds := loadExamples(t, "guides/escalations-and-reminders.md")
	got := map[string][]string{}
	for name, w := range worlds {
		got[name] = w.simulateUntil(t, deadline.CurrentDueTime(w.item).Add(-40*24*time.Hour), deadline.CurrentDueTime(w.item).Add(54*time.Hour))
	}
	want := map[string][]string{
		"rotate-database-password": {
			"02-22 09:00 team-chat: Reminder-10080:1", "02-28 09:00 team-email: Reminder-1440:1",
			"03-01 09:00 team-chat: Overdue:1", "03-01 11:00 team-email: Escalated-1:1",
			"03-02 00:00 team-chat: Repeated-1:1",
			"03-02 09:00 team-chat: Escalated-2:1", "03-02 09:00 pager: Escalated-2:1",
			"03-03 09:00 team-chat: Repeated-2:1", "03-03 09:00 pager: Repeated-2:1",
		},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("notifications (-want +got):\n%s", diff)
	}
}

// The documented heartbeat starts immediately, repeats every five minutes without growing the status, and sends one
// request for all that it missed during an outage.
func TestDocumentedHeartbeatRepeatsIndefinitely(t *testing.T) {
	t.Parallel()
	w := loadExamples(t, "operations/monitoring.md")["heartbeat"]
	if w == nil {
		t.Fatal("the page has no WorkItem named heartbeat")
	}
	if apiutil.IsTask(w.item) {
		t.Error("the heartbeat counts as late work")
	}
	const interval, perDay = 5 * time.Minute, 288
	midnight := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	want := []string{"01-01 00:02 heartbeat: Overdue:1"}
	for n := 1; n <= perDay; n++ {
		at := midnight.Add(time.Duration(n) * interval)
		want = append(want, fmt.Sprintf("%s heartbeat: Repeated-%d:1", at.Format("01-02 15:04"), n))
	}
	got := w.simulateUntil(t, midnight.Add(2*time.Minute), midnight.Add(24*time.Hour+time.Minute))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("heartbeats of the first day (-want +got):\n%s", diff)
	}
	if n := len(w.item.Status.Notifications); n > 3 {
		t.Errorf("the status has %d notifications after a day, want at most 3", n)
	}

	restart := midnight.Add(27*time.Hour + 2*time.Minute)
	want = []string{"01-02 03:02 heartbeat: Repeated-289:1", "01-02 03:05 heartbeat: Repeated-290:1"}
	if diff := cmp.Diff(want, w.simulateUntil(t, restart, restart.Add(interval))); diff != "" {
		t.Errorf("heartbeats after an outage (-want +got):\n%s", diff)
	}
}

// simulateUntil simulates a period without user actions and returns the notifications sent.
func (w *world) simulateUntil(t *testing.T, from, until time.Time) []string {
	t.Helper()
	var out []string
	for now := from; now.Before(until); {
		w.now = now
		notified, next := w.runUntilIdle(t)
		for _, m := range notified {
			out = append(out, now.UTC().Format("01-02 15:04 ")+m.provider+": "+m.what)
		}
		if next.IsZero() {
			break
		}
		now = next
	}
	return out
}
