// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// quietSimulation simulates, minute by minute, an item whose providers have quiet hours from 20:00 to 07:00.
type quietSimulation struct {
	t         *testing.T
	item      *v1alpha1.WorkItem
	providers map[string]*v1alpha1.NotificationProvider
	outboxes  []*v1alpha1.NotificationOutbox
	// responses are the status codes that each provider returns before it accepts everything.
	responses map[string][]int
	// delivered lists each delivered notification with its provider and time.
	delivered []string
	// writes counts how often each outbox was recorded as blocked.
	writes map[string]int
}

var evening = time.Date(2026, 12, 1, 18, 0, 0, 0, time.UTC)

func newQuietSimulation(t *testing.T, providers ...*v1alpha1.NotificationProvider) *quietSimulation {
	t.Helper()
	n := &quietSimulation{
		t: t, providers: map[string]*v1alpha1.NotificationProvider{}, responses: map[string][]int{}, writes: map[string]int{},
		item: wrappers.MakeWorkItem("renew", "ops").Due(evening).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(evening).Obj(),
	}
	for _, p := range providers {
		n.providers[p.Name] = p
	}
	return n
}

// fire commits a transition with an intent for each provider.
func (n *quietSimulation) fire(now time.Time, transition v1alpha1.Transition, level int32, providers ...string) {
	for _, name := range providers {
		detail := ""
		if transition == v1alpha1.TransitionRepeated || transition == v1alpha1.TransitionCleared {
			detail = "1"
		}
		in := intent.New(intent.Identity{
			WorkItemName: n.item.Name, WorkItemUID: n.item.UID, Transition: transition, Level: level, Detail: detail, Occurrence: 1, Provider: name,
		}, now)
		n.item.Status.Notifications = append(n.item.Status.Notifications, in)
		n.outboxes = append(n.outboxes, wrappers.Desired(n.item, &in, n.providers[name]))
	}
}

// reconcile reconciles each outbox once, newest first.
func (n *quietSimulation) reconcile(now time.Time) {
	for _, ob := range slices.Backward(n.outboxes) {
		p := n.providers[ob.Spec.ProviderName]
		f := outbox.Facts{Outbox: ob, Item: n.item, IsItemLive: true, Provider: p, Now: now}
		f.Quiet = outbox.QuietHours(n.item, p, func(name string) *v1alpha1.NotificationProvider { return n.providers[name] })
		f.FindOutbox = func(name string) *v1alpha1.NotificationOutbox {
			return n.outboxes[slices.IndexFunc(n.outboxes, func(other *v1alpha1.NotificationOutbox) bool { return other.Name == name })]
		}
		if apiutil.IsFinished(&ob.Status) {
			continue
		}
		switch d := outbox.Decide(f); d.Action {
		case outbox.Attempt:
			res := httpcall.FromStatus(200)
			if left := n.responses[p.Name]; len(left) > 0 {
				res, n.responses[p.Name] = httpcall.FromStatus(left[0]), left[1:]
			}
			st, start := outbox.BeginAttempt(ob, p, nil, "a", now)
			ob.Status = st
			ob.Status = outbox.RecordOutcome(ob, p, start, res, now, now)
			message := p.Name + " receives " + string(ob.Spec.Transition)
			if res.Class != outcome.Accepted {
				message = p.Name + " fails"
			}
			n.delivered = append(n.delivered, now.Format("15:04 ")+message)
		case outbox.Wait:
			if st := outbox.RecordBlocked(ob, p, d, now); d.Cause.IsBlocking() && !cmp.Equal(st, ob.Status) {
				ob.Status = st
				n.writes[ob.Name]++
			}
		case outbox.Finish:
			ob.Status = outbox.RecordFinish(ob, p, nil, d, now)
		case outbox.Ignore, outbox.Confirm, outbox.Collect, outbox.ApplyDecision, outbox.Revive:
			n.t.Fatalf("%s: %+v", ob.Name, d)
		}
		n.item.Status.Notification(ob.Name).Phase = v1alpha1.NotificationPhase(ob.Status.Phase)
	}
}

func (n *quietSimulation) until(end time.Time, events map[string]func(now time.Time)) {
	for now := evening; !now.After(end); now = now.Add(time.Minute) {
		if event := events[now.Format("15:04")]; event != nil {
			event(now)
		}
		n.reconcile(now)
	}
}

func quietProvider(name string, changes ...wrappers.ProviderChange) *v1alpha1.NotificationProvider {
	return wrappers.MakeProvider(name, "ops").With(wrappers.Quiet("20:00", "07:00")).With(changes...).Obj()
}

func TestQuietHours(t *testing.T) {
	t.Parallel()
	type events = map[string]func(time.Time)
	plainProvider := func(name string) *v1alpha1.NotificationProvider { return wrappers.MakeProvider(name, "ops").Obj() }
	for name, tc := range map[string]struct {
		providers []*v1alpha1.NotificationProvider
		events    func(*quietSimulation) events
		want      string
	}{
		"sent immediately before quiet hours": {
			[]*v1alpha1.NotificationProvider{quietProvider("team")},
			func(n *quietSimulation) events {
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team receives Overdue",
		},
		"escalations keep their delay after quiet hours": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), quietProvider("boss"), quietProvider("chief")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
					"23:30": func(now time.Time) { n.fire(now, "Escalated", 2, "chief") },
				}
			}, "07:00 team receives Overdue, 09:00 boss receives Escalated, 09:30 chief receives Escalated",
		},
		"an escalation without quiet hours is not delayed": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), plainProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "23:00 boss receives Escalated, 07:00 team receives Overdue",
		},
		"a first notification sent on time adds no delay": {
			[]*v1alpha1.NotificationProvider{plainProvider("team"), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "21:00 team receives Overdue, 07:00 boss receives Escalated",
		},
		"a permanently quiet provider does not delay escalations": {
			[]*v1alpha1.NotificationProvider{quietProvider("team", wrappers.Quiet("00:00", "24:00")), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "07:00 boss receives Escalated",
		},
		"an escalation after quiet hours also keeps its delay": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"06:30": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"07:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "07:00 team receives Overdue, 07:30 boss receives Escalated",
		},
		"a notification does not wait for a newer one that is due later": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"06:30": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"07:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss", "team") },
				}
			}, "07:00 team receives Overdue, 07:30 team receives Escalated, 07:30 boss receives Escalated",
		},
		"each provider gets only the newest notification": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss", "team") },
				}
			}, "07:00 team receives Escalated, 09:00 boss receives Escalated",
		},
		"a repeat is not sent before the preceding step": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"22:00": func(now time.Time) { n.fire(now, "Repeated", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
					"08:00": func(now time.Time) { n.fire(now, "Repeated", 0, "boss") },
				}
			}, "07:00 team receives Repeated, 09:00 boss receives Repeated",
		},
		"a repeat suppressed by an acknowledgement supersedes nothing": {
			[]*v1alpha1.NotificationProvider{quietProvider("team")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"22:00": func(now time.Time) { n.fire(now, "Repeated", 0, "team") },
					"23:00": func(time.Time) {
						n.item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
					},
				}
			}, "07:00 team receives Overdue",
		},
		"a rejected newer notification supersedes nothing": {
			[]*v1alpha1.NotificationProvider{quietProvider("team")},
			func(n *quietSimulation) events {
				n.responses["team"] = []int{400}
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "team") },
				}
			}, "07:00 team fails, 07:00 team receives Overdue",
		},
		"a withdrawn newer notification supersedes nothing": {
			[]*v1alpha1.NotificationProvider{quietProvider("team")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) {
						n.fire(now, "Escalated", 1, "team")
						n.item.Status.NotifyOccurrence = 1 // The step is gone from the spec.
						n.item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "team"}}
					},
				}
			}, "07:00 team receives Overdue",
		},
		"without quiet hours every notification is sent": {
			[]*v1alpha1.NotificationProvider{plainProvider("team")},
			func(n *quietSimulation) events {
				return events{"21:00": func(now time.Time) {
					n.fire(now, "Overdue", 0, "team")
					n.fire(now, "Escalated", 1, "team")
				}}
			}, "21:00 team receives Overdue, 21:01 team receives Escalated",
		},
		"Cleared ignores quiet hours": {
			[]*v1alpha1.NotificationProvider{quietProvider("team")},
			func(n *quietSimulation) events {
				return events{"21:00": func(now time.Time) { n.fire(now, "Cleared", 0, "team") }}
			}, "21:00 team receives Cleared",
		},
		"an ambiguous attempt is retried during quiet hours": {
			[]*v1alpha1.NotificationProvider{quietProvider("team")},
			func(n *quietSimulation) events {
				n.responses["team"] = []int{500, 500}
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team fails, 20:00 team fails, 20:01 team receives Overdue",
		},
		"an ambiguous attempt is retried only within the idempotency window": {
			[]*v1alpha1.NotificationProvider{quietProvider("team", func(p *v1alpha1.NotificationProvider) {
				p.Spec.Idempotency = wrappers.MakeProvider("x", "x").Keyed(90 * time.Second).Obj().Spec.Idempotency
			})},
			func(n *quietSimulation) events {
				n.responses["team"] = []int{500, 500}
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team fails, 20:00 team fails, 07:00 team receives Overdue",
		},
		"a rejected attempt waits with its deadline paused": {
			[]*v1alpha1.NotificationProvider{quietProvider("team", wrappers.Retry(3*time.Minute, time.Second, time.Minute))},
			func(n *quietSimulation) events {
				n.responses["team"] = []int{429, 429}
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team fails, 07:00 team fails, 07:01 team receives Overdue",
		},
		"provider changes apply immediately": {
			[]*v1alpha1.NotificationProvider{quietProvider("team"), quietProvider("boss")},
			func(n *quietSimulation) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"22:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss", "team") },
					"23:00": func(time.Time) { n.providers["team"].Spec.Quiet = nil },
					"01:00": func(time.Time) { wrappers.Quiet("20:00", "02:00")(n.providers["boss"]) },
				}
			}, "23:00 team receives Escalated, 02:00 boss receives Escalated",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newQuietSimulation(t, tc.providers...)
			n.until(evening.Add(17*time.Hour), tc.events(n))
			if got := strings.Join(n.delivered, ", "); got != tc.want {
				t.Errorf("%s\nwant %s", got, tc.want)
			}
			for name, writes := range n.writes {
				if writes > 3 { // One case changes the quiet hours twice.
					t.Errorf("%s was written %d times while it waited", name, writes)
				}
			}
		})
	}
}

func TestQuietHours_MessageShowsEndTime(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		quiet   wrappers.ProviderChange
		until   time.Time
		message string
	}{
		"one period": {wrappers.Quiet("11:00", "13:00"), noon.Add(time.Hour), "delayed by quiet hours until 2026-12-01T13:00:00Z"},
		"permanent":  {wrappers.Quiet("00:00", "24:00"), time.Time{}, "never end"},
	} {
		s := newFixture()
		s.provider = makeProvider().With(tc.quiet).Obj()
		d := s.decide()
		if d.Cause != outbox.CauseQuietHours || !d.At.Equal(tc.until) || !strings.Contains(d.Message, tc.message) {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
