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

// night simulates, minute by minute, an item whose providers have quiet hours from 20:00 to 07:00.
type night struct {
	t         *testing.T
	item      *v1alpha1.WorkItem
	providers map[string]*v1alpha1.NotificationProvider
	boxes     []*v1alpha1.NotificationOutbox
	// responses are the status codes that each provider returns before it accepts everything.
	responses map[string][]int
	// delivered lists each delivered notification with its provider and time.
	delivered []string
	// writes counts how often each outbox was recorded as blocked.
	writes map[string]int
}

var evening = time.Date(2026, 12, 1, 18, 0, 0, 0, time.UTC)

func newNight(t *testing.T, providers ...*v1alpha1.NotificationProvider) *night {
	t.Helper()
	n := &night{
		t: t, providers: map[string]*v1alpha1.NotificationProvider{}, responses: map[string][]int{}, writes: map[string]int{},
		item: wrappers.MakeWorkItem("renew", "ops").Due(evening).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(evening).Obj(),
	}
	for _, p := range providers {
		n.providers[p.Name] = p
	}
	return n
}

// fire commits a transition with an intent for each provider.
func (n *night) fire(now time.Time, transition v1alpha1.Transition, level int32, providers ...string) {
	for _, name := range providers {
		detail := ""
		if transition == v1alpha1.TransitionRepeated || transition == v1alpha1.TransitionCleared {
			detail = "1"
		}
		in := intent.New(intent.Identity{
			WorkItemName: n.item.Name, WorkItemUID: n.item.UID, Transition: transition, Level: level, Detail: detail, Occurrence: 1, Provider: name,
		}, now)
		n.item.Status.Notifications = append(n.item.Status.Notifications, in)
		n.boxes = append(n.boxes, wrappers.Desired(n.item, &in, n.providers[name]))
	}
}

// reconcile reconciles each outbox once, newest first.
func (n *night) reconcile(now time.Time) {
	for _, ob := range slices.Backward(n.boxes) {
		p := n.providers[ob.Spec.ProviderName]
		f := outbox.Facts{Outbox: ob, Item: n.item, IsItemLive: true, Provider: p, Now: now}
		f.Quiet = outbox.QuietHours(n.item, p, func(name string) *v1alpha1.NotificationProvider { return n.providers[name] })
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
			words := p.Name + " hears " + string(ob.Spec.Transition)
			if res.Class != outcome.Accepted {
				words = p.Name + " fails"
			}
			n.delivered = append(n.delivered, now.Format("15:04 ")+words)
		case outbox.Block:
			if st := outbox.RecordBlocked(ob, p, d, now); !cmp.Equal(st, ob.Status) {
				ob.Status = st
				n.writes[ob.Name]++
			}
		case outbox.Finish:
			ob.Status = outbox.RecordFinish(ob, p, nil, d, now)
		case outbox.Wait:
		case outbox.Ignore, outbox.Confirm, outbox.Collect, outbox.ApplyDecision, outbox.Revive:
			n.t.Fatalf("%s: %+v", ob.Name, d)
		}
		n.item.Status.Notification(ob.Name).Phase = v1alpha1.NotificationPhase(ob.Status.Phase)
	}
}

func (n *night) until(end time.Time, events map[string]func(now time.Time)) {
	for now := evening; !now.After(end); now = now.Add(time.Minute) {
		if event := events[now.Format("15:04")]; event != nil {
			event(now)
		}
		n.reconcile(now)
	}
}

func quietly(name string, changes ...wrappers.ProviderChange) *v1alpha1.NotificationProvider {
	return wrappers.MakeProvider(name, "ops").With(wrappers.Quiet("20:00", "07:00")).With(changes...).Obj()
}

func TestQuietHours(t *testing.T) {
	t.Parallel()
	type events = map[string]func(time.Time)
	loud := func(name string) *v1alpha1.NotificationProvider { return wrappers.MakeProvider(name, "ops").Obj() }
	for name, tc := range map[string]struct {
		providers []*v1alpha1.NotificationProvider
		events    func(*night) events
		want      string
	}{
		"before them it is sent at once": {
			[]*v1alpha1.NotificationProvider{quietly("team")},
			func(n *night) events {
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team hears Overdue",
		},
		"the boss keeps the distance to the team": {
			[]*v1alpha1.NotificationProvider{quietly("team"), quietly("boss"), quietly("chief")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
					"23:30": func(now time.Time) { n.fire(now, "Escalated", 2, "chief") },
				}
			}, "07:00 team hears Overdue, 09:00 boss hears Escalated, 09:30 chief hears Escalated",
		},
		"a boss without quiet hours is not delayed": {
			[]*v1alpha1.NotificationProvider{quietly("team"), loud("boss")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "23:00 boss hears Escalated, 07:00 team hears Overdue",
		},
		"a team without quiet hours had its time": {
			[]*v1alpha1.NotificationProvider{loud("team"), quietly("boss")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "21:00 team hears Overdue, 07:00 boss hears Escalated",
		},
		"a team that is never told delays nobody": {
			[]*v1alpha1.NotificationProvider{quietly("team", wrappers.Quiet("00:00", "24:00")), quietly("boss")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "07:00 boss hears Escalated",
		},
		"a step after the quiet hours keeps it, too": {
			[]*v1alpha1.NotificationProvider{quietly("team"), quietly("boss")},
			func(n *night) events {
				return events{
					"06:30": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"07:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
				}
			}, "07:00 team hears Overdue, 07:30 boss hears Escalated",
		},
		"nobody waits for news whose turn comes later": {
			[]*v1alpha1.NotificationProvider{quietly("team"), quietly("boss")},
			func(n *night) events {
				return events{
					"06:30": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"07:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss", "team") },
				}
			}, "07:00 team hears Overdue, 07:30 team hears Escalated, 07:30 boss hears Escalated",
		},
		"each hears once, the newest": {
			[]*v1alpha1.NotificationProvider{quietly("team"), quietly("boss")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss", "team") },
				}
			}, "07:00 team hears Escalated, 09:00 boss hears Escalated",
		},
		"a repetition does not overtake the step before": {
			[]*v1alpha1.NotificationProvider{quietly("team"), quietly("boss")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"22:00": func(now time.Time) { n.fire(now, "Repeated", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss") },
					"08:00": func(now time.Time) { n.fire(now, "Repeated", 0, "boss") },
				}
			}, "07:00 team hears Repeated, 09:00 boss hears Repeated",
		},
		"a repetition that somebody's answer stops makes nothing needless": {
			[]*v1alpha1.NotificationProvider{quietly("team")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"22:00": func(now time.Time) { n.fire(now, "Repeated", 0, "team") },
					"23:00": func(time.Time) {
						n.item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
					},
				}
			}, "07:00 team hears Overdue",
		},
		"a newer one that is refused makes nothing needless": {
			[]*v1alpha1.NotificationProvider{quietly("team")},
			func(n *night) events {
				n.responses["team"] = []int{400}
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) { n.fire(now, "Escalated", 1, "team") },
				}
			}, "07:00 team fails, 07:00 team hears Overdue",
		},
		"what makes a notification needless must be sent itself": {
			[]*v1alpha1.NotificationProvider{quietly("team")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"23:00": func(now time.Time) {
						n.fire(now, "Escalated", 1, "team")
						n.item.Status.NotifyOccurrence = 1 // The step is gone from the spec.
						n.item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "team"}}
					},
				}
			}, "07:00 team hears Overdue",
		},
		"without quiet hours each hears everything": {
			[]*v1alpha1.NotificationProvider{loud("team")},
			func(n *night) events {
				return events{"21:00": func(now time.Time) {
					n.fire(now, "Overdue", 0, "team")
					n.fire(now, "Escalated", 1, "team")
				}}
			}, "21:00 team hears Escalated, 21:00 team hears Overdue",
		},
		"Cleared keeps none": {
			[]*v1alpha1.NotificationProvider{quietly("team")},
			func(n *night) events {
				return events{"21:00": func(now time.Time) { n.fire(now, "Cleared", 0, "team") }}
			}, "21:00 team hears Cleared",
		},
		"an attempt in doubt goes on": {
			[]*v1alpha1.NotificationProvider{quietly("team")},
			func(n *night) events {
				n.responses["team"] = []int{500, 500}
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team fails, 20:00 team fails, 20:01 team hears Overdue",
		},
		"but not longer than the provider knows its key": {
			[]*v1alpha1.NotificationProvider{quietly("team", func(p *v1alpha1.NotificationProvider) {
				p.Spec.Idempotency = wrappers.MakeProvider("x", "x").Keyed(90 * time.Second).Obj().Spec.Idempotency
			})},
			func(n *night) events {
				n.responses["team"] = []int{500, 500}
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team fails, 20:00 team fails, 07:00 team hears Overdue",
		},
		"a refused attempt waits, and loses no time": {
			[]*v1alpha1.NotificationProvider{quietly("team", wrappers.Retry(3*time.Minute, time.Second, time.Minute))},
			func(n *night) events {
				n.responses["team"] = []int{429, 429}
				return events{"19:59": func(now time.Time) { n.fire(now, "Overdue", 0, "team") }}
			}, "19:59 team fails, 07:00 team fails, 07:01 team hears Overdue",
		},
		"what changes in the provider counts at once": {
			[]*v1alpha1.NotificationProvider{quietly("team"), quietly("boss")},
			func(n *night) events {
				return events{
					"21:00": func(now time.Time) { n.fire(now, "Overdue", 0, "team") },
					"22:00": func(now time.Time) { n.fire(now, "Escalated", 1, "boss", "team") },
					"23:00": func(time.Time) { n.providers["team"].Spec.Quiet = nil },
					"01:00": func(time.Time) { wrappers.Quiet("20:00", "02:00")(n.providers["boss"]) },
				}
			}, "23:00 team hears Escalated, 02:00 boss hears Escalated",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNight(t, tc.providers...)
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
		quiet wrappers.ProviderChange
		until time.Time
		words string
	}{
		"a night":  {wrappers.Quiet("11:00", "13:00"), noon.Add(time.Hour), "quiet hours delay it until 2026-12-01T13:00:00Z"},
		"for ever": {wrappers.Quiet("00:00", "24:00"), time.Time{}, "never end"},
	} {
		s := newScene()
		s.provider = hook().With(tc.quiet).Obj()
		d := s.decide()
		if d.Action != outbox.Block || d.Reason != v1alpha1.ReasonQuietHours || !d.At.Equal(tc.until) || !strings.Contains(d.Message.String(), tc.words) {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
