// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	rules "github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/certmanager"
)

const (
	oneDay = 24 * time.Hour
	grace  = 2 * time.Hour
)

// renewalReplay runs the certificate presets and the item's state machine after each write to a Certificate.
type renewalReplay struct {
	*certmanager.Certificate

	t       *testing.T
	sources map[string]*rules.Source
	items   map[string][]*v1alpha1.WorkItem
	// seen is the Certificate as the planner last read it.
	seen map[string]any
	// recreations counts how often the Certificate was deleted and created again.
	recreations int
	// events lists when an item became overdue or was cancelled.
	events []string
}

// replayRenewals runs a scenario for both orders of cert-manager's controllers, and for a lifetime of each source. It
// does not set spec.duration, so the longer lifetime is one that the issuer chose.
func replayRenewals(t *testing.T, scenario func(r *renewalReplay)) {
	t.Helper()
	sources := compilePreset(t, "certificates")
	for _, lifetime := range []time.Duration{90 * oneDay, 360 * oneDay} {
		for _, isReadinessFirst := range []bool{true, false} {
			t.Run(fmt.Sprintf("lifetime %s, readiness first %t", lifetime, isReadinessFirst), func(t *testing.T) {
				r := &renewalReplay{t: t, sources: sources, items: map[string][]*v1alpha1.WorkItem{}}
				r.Certificate = certmanager.NewCertificate(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC), lifetime)
				r.IsReadinessFirst, r.OnWrite = isReadinessFirst, r.reconcile
				r.reconcile()
				scenario(r)
			})
		}
	}
}

// reconcile runs the planner if the Certificate has changed, and again after each of its own writes.
func (r *renewalReplay) reconcile() {
	if object := r.Object().Object; !reflect.DeepEqual(object, r.seen) {
		r.seen = object
		for _, name := range slices.Sorted(maps.Keys(r.sources)) {
			for round := 0; r.syncItems(name); round++ {
				if round > 3 {
					r.t.Fatalf("at %s the source %s keeps writing", r.Now, name)
				}
			}
		}
	}
	for _, item := range slices.Concat(r.items["certificates"], r.items["short-certificates"]) {
		d, st := lifecycle.Evaluate(item, nil, r.Now), &item.Status
		if d.Occurrence != st.Occurrence {
			st.OccurrenceTime = &metav1.Time{Time: r.Now}
			r.events = append(r.events, "Overdue")
		}
		if d.Phase == v1alpha1.PhaseCancelled && st.Phase == v1alpha1.PhaseOverdue {
			r.events = append(r.events, "Cancelled")
		}
		st.Phase, st.Occurrence, st.OverdueTime = d.Phase, d.Occurrence, d.OverdueTime
	}
}

func (r *renewalReplay) syncItems(name string) (hasWritten bool) {
	source, own := r.sources[name], r.items[name]
	var others []*v1alpha1.WorkItem
	for other, items := range r.items {
		if other != name {
			others = append(others, items...)
		}
	}
	object := &rules.Object{Name: "web", UID: fmt.Sprint(r.recreations), Content: r.seen}
	object.SetItems(own, others, r.Now)
	task, err := source.Evaluate(object)
	if err != nil && (errors.Is(err, rules.ErrMissingField) || !errors.Is(err, rules.ErrNoDate)) {
		r.t.Fatal(err)
	}
	steps := source.PlanSteps(object, task, own, r.Now)
	for _, change := range steps.Change {
		*change.From = *change.To
	}
	if len(steps.Create) > 0 {
		r.items[name] = append(own, source.NewItem(object, task, "shop", func(string) bool { return false }))
	}
	return len(steps.Create) > 0 || len(steps.Change) > 0
}

// recreate deletes the Certificate and its Secret, and creates the Certificate again ten seconds later.
func (r *renewalReplay) recreate() {
	for name, source := range r.sources {
		for _, change := range source.PlanSteps(&rules.Object{Name: "web"}, nil, r.items[name], r.Now).Change {
			*change.From = *change.To
		}
	}
	r.wait(10 * time.Second)
	successor := certmanager.NewCertificate(r.Now, r.Lifetime)
	successor.IsReadinessFirst = r.IsReadinessFirst
	successor.OnWrite = r.reconcile
	r.Certificate = successor
	r.recreations++
	r.reconcile()
	r.Sync()
}

func (r *renewalReplay) wait(d time.Duration) {
	r.Advance(d)
	r.reconcile()
}

// failFor fails every attempt with cert-manager's backoff, and checks that the item keeps its due time.
func (r *renewalReplay) failFor(d time.Duration) {
	r.t.Helper()
	item := r.getOpenItem()
	due := item.Spec.DueTime.Time
	for end, backoff := r.Now.Add(d), time.Hour; r.Now.Before(end); backoff = min(2*backoff, 32*time.Hour) {
		r.wait(time.Minute)
		r.Fail()
		r.wait(backoff)
		r.Sync()
		if r.getOpenItem() != item || !item.Spec.DueTime.Time.Equal(due) {
			r.t.Fatalf("at %s the item has moved from %s to %s", r.Now, due, r.getOpenItem().Spec.DueTime)
		}
	}
}

func (r *renewalReplay) getOpenItem() *v1alpha1.WorkItem {
	r.t.Helper()
	open := slices.DeleteFunc(slices.Concat(r.items["certificates"], r.items["short-certificates"]),
		func(item *v1alpha1.WorkItem) bool { return !deadline.Of(item).IsActive() })
	if len(open) != 1 {
		r.t.Fatalf("at %s there are %d open items, want 1", r.Now, len(open))
	}
	return open[0]
}

func (r *renewalReplay) expect(due time.Time, events ...string) {
	r.t.Helper()
	if got := r.getOpenItem().Spec.DueTime.Time; !got.Equal(due) || !slices.Equal(r.events, events) {
		r.t.Fatalf("at %s the item is due at %s after %v, want %s after %v", r.Now, got, r.events, due, events)
	}
}

// issueFirst issues the first certificate and lets ten days pass.
func (r *renewalReplay) issueFirst() {
	r.Sync()
	r.Issue()
	r.wait(10 * oneDay)
}

// startRenewal waits until cert-manager starts the scheduled renewal, and returns the end of its grace period.
func (r *renewalReplay) startRenewal() time.Time {
	due := r.RenewalTime().Add(grace)
	r.wait(r.RenewalTime().Sub(r.Now) + time.Second)
	r.Sync()
	return due
}

func TestHealthyRenewalsDoNotNotify(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.issueFirst()
		for range 2 {
			r.expect(r.startRenewal())
			r.failFor(time.Hour)
			r.Issue()
		}
		r.expect(r.RenewalTime().Add(grace))
	})
}

func TestOverdueCertificateStaysOverdueUntilItIsIssued(t *testing.T) {
	for name, interfere := range map[string]func(r *renewalReplay){
		"it expires": func(r *renewalReplay) {
			r.wait(130 * oneDay)
			r.Sync()
		},
		"it is recreated":       func(r *renewalReplay) { r.recreate() },
		"its Secret is deleted": func(r *renewalReplay) { r.DeleteSecret() },
		"it gets a temporary certificate": func(r *renewalReplay) {
			r.DeleteSecret()
			r.IssueTemporary()
		},
		"its DNS names change":  func(r *renewalReplay) { r.SetDNSName("other.example.com") },
		"renewBefore is raised": func(r *renewalReplay) { r.SetRenewBefore(r.Lifetime - oneDay) },
		"the ACME server suggests a later time": func(r *renewalReplay) {
			r.Fail()
			r.SuggestRenewal(r.RenewalTime(), r.Now.Add(oneDay))
		},
	} {
		t.Run(name, func(t *testing.T) {
			replayRenewals(t, func(r *renewalReplay) {
				r.issueFirst()
				due := r.startRenewal()
				r.failFor(2 * grace)
				interfere(r)
				r.expect(due, "Overdue")
				r.failFor(2 * grace)
				r.Issue()
				r.expect(r.RenewalTime().Add(grace), "Overdue")
			})
		})
	}
}

func TestNeverIssuedCertificateBecomesOverdue(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		due := r.Now.Add(grace)
		r.wait(time.Second)
		r.Sync()
		r.expect(due)
		r.failFor(2 * grace)
		r.wait(oneDay)
		r.expect(due, "Overdue")
		r.Issue()
		if got := r.getOpenItem().Spec.DueTime.Time; !got.Equal(r.RenewalTime().Add(grace)) || slices.Contains(r.events[1:], "Overdue") {
			r.t.Errorf("the item of the issued certificate is due at %s after %v", got, r.events)
		}
	})
}

func TestEarlyRenewalHasItsOwnGracePeriod(t *testing.T) {
	for name, cause := range map[string]func(r *renewalReplay){
		"the Secret is deleted":    func(r *renewalReplay) { r.DeleteSecret() },
		"renewBefore is raised":    func(r *renewalReplay) { r.SetRenewBefore(r.Lifetime - 5*oneDay) },
		"the DNS names change":     func(r *renewalReplay) { r.SetDNSName("other.example.com") },
		"the ACME server urges it": func(r *renewalReplay) { r.SuggestRenewal(r.Now.Add(-2*oneDay), r.Now.Add(-oneDay)) },
	} {
		for _, failure := range []time.Duration{0, time.Hour, 2 * grace} {
			t.Run(fmt.Sprintf("%s and it fails for %s", name, failure), func(t *testing.T) {
				replayRenewals(t, func(r *renewalReplay) {
					r.issueFirst()
					item, due := r.getOpenItem(), r.Now.Add(grace)
					cause(r)
					r.expect(due)
					r.failFor(failure)
					var events []string
					if failure > grace {
						events = []string{"Overdue"}
					}
					r.expect(due, events...)
					r.Issue()
					r.expect(r.RenewalTime().Add(grace), events...)
					if r.getOpenItem() != item {
						r.t.Error("the item was replaced")
					}
				})
			})
		}
	}
}

func TestItemFollowsAFutureRenewalTime(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.issueFirst()
		for _, renewBefore := range []time.Duration{r.Lifetime / 2, oneDay} {
			r.SetRenewBefore(renewBefore)
			r.expect(r.RenewalTime().Add(grace))
		}
	})
}

func TestCertificateIsOverdueWhileCertManagerIsDown(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.issueFirst()
		r.SetRenewBefore(30 * oneDay)
		due := r.RenewalTime().Add(grace)
		r.wait(due.Sub(r.Now) + oneDay)
		r.seen = nil // The planner restarts.
		r.reconcile()
		r.expect(due, "Overdue")
		r.Sync()
		r.failFor(2 * grace)
		r.expect(due, "Overdue")
	})
}

// cert-manager leaves the failure in the status, although it no longer needs a certificate.
func TestRevertedEditEndsTheAlarm(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.issueFirst()
		r.SetDNSName("typo.example.com")
		r.failFor(2 * grace)
		r.Fail()
		r.SetDNSName(certmanager.DNSName)
		r.expect(r.RenewalTime().Add(grace), "Overdue")
		r.expect(r.startRenewal(), "Overdue")
	})
}

func TestCompletedItemIsNotReplacedDuringRetries(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.issueFirst()
		r.startRenewal()
		r.failFor(2 * grace)
		r.getOpenItem().Spec.State = v1alpha1.StateCompleted
		r.DeleteSecret()
		r.wait(oneDay)
		r.Issue()
		r.expect(r.RenewalTime().Add(grace), "Overdue")
	})
}

func TestDisabledRenewalAsksForAManualOne(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		due := r.Now.Add(r.Lifetime*2/3 + grace)
		r.issueFirst()
		r.DisableRenewal()
		r.expect(due)
		spec := r.getOpenItem().Spec
		if !strings.HasPrefix(spec.Title, "Manual renewal") || !strings.Contains(spec.Description, "renewal is disabled") {
			r.t.Errorf("the item has the title %q and the description %q", spec.Title, spec.Description)
		}
		r.wait(r.Lifetime)
		r.Sync()
		r.expect(due, "Overdue")
	})
}
