// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// teamFacts is like assignedFacts, but the provider also has the channel #team for the item's namespace.
func teamFacts(assignee string) outbox.Facts {
	f := assignedFacts()
	f.Item.Spec.Assignee = assignee
	f.Provider.Spec.Recipients["team"] = "#team"
	f.Provider.Spec.NamespaceRecipients = map[string]v1alpha1.Recipient{f.Outbox.Namespace: "#team", "other": "#other"}
	return f
}

func TestRejectedRoutesFallBackInOrder(t *testing.T) {
	t.Parallel()
	for assignee, want := range map[string][]string{
		"":         {"#team", ""},
		"other":    {"#team", ""},
		"team":     {"#team", ""},
		"ada":      {"U1 in #team", "U1"},
		"payments": {"#payments", "#team", ""},
	} {
		for accepted := range want {
			f := teamFacts(assignee)
			var got []string
			for range accepted {
				got = append(got, outbox.CurrentRoute(f).Describe())
				recordAttempt(&f, channelNotFound(true))
			}
			got = append(got, outbox.CurrentRoute(f).Describe())
			if !slices.Equal(got, want[:accepted+1]) {
				t.Errorf("%q: got the routes %q, want %q", assignee, got, want[:accepted+1])
			}

			recordAttempt(&f, outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted})
			trimmed := f.Outbox.DeepCopy()
			outbox.Trim(trimmed)
			for _, ob := range []*v1alpha1.NotificationOutbox{f.Outbox, trimmed} {
				if got := outbox.DeliveredRoute(ob).Describe(); got != want[accepted] {
					t.Errorf("%q: delivered to %q, want %q", assignee, got, want[accepted])
				}
				missed, wasRerouted := outbox.MissedRoute(ob)
				if wasRerouted != (accepted > 0) || wasRerouted && missed.Describe() != want[0] {
					t.Errorf("%q: missed %q after %d rejections, want the first of %q", assignee, missed.Describe(), accepted, want)
				}
			}
		}
	}
}

func TestChangeAfterTheRejectionOfATeamIsTriedFirst(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(outbox.Facts){
		"#payments": func(f outbox.Facts) { f.Item.Spec.Assignee = "payments" },
		"#fixed":    func(f outbox.Facts) { f.Provider.Spec.NamespaceRecipients[f.Outbox.Namespace] = "#fixed" },
	} {
		f := teamFacts("")
		recordAttempt(&f, channelNotFound(true))
		change(f)
		recordAttempt(&f, outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted})
		_, wasRerouted := outbox.MissedRoute(f.Outbox)
		if got := outbox.DeliveredRoute(f.Outbox).Describe(); got != want || wasRerouted {
			t.Errorf("delivered to %q (rerouted: %t), want an ordinary delivery to %q", got, wasRerouted, want)
		}
	}
}

func TestFollowUpOfAnExpiredOutboxGoesToTheTeam(t *testing.T) {
	t.Parallel()
	f := teamFacts("")
	f.Outbox.Spec.Transition = v1alpha1.TransitionAcknowledged
	if got := outbox.CurrentRoute(f).Describe(); got != "#team" {
		t.Errorf("got %q, want #team", got)
	}
}

func TestPauseOfTheDefaultRecipientDoesNotDelayTheFallbackToATeam(t *testing.T) {
	t.Parallel()
	f := teamFacts("payments")
	f.Provider.Spec.Type = v1alpha1.ProviderEmail
	pause := &v1alpha1.ProviderPause{Reason: outcome.ReasonEndpointNotFound, Scope: v1alpha1.PauseScopeDefaultRecipient}
	for rejections, want := range []bool{true, true, false} {
		if got := outbox.IsExemptFrom(f, pause); got != want {
			t.Errorf("exempt after %d rejections: %t, want %t", rejections, got, want)
		}
		recordAttempt(&f, channelNotFound(true))
	}
}

func TestEachDeferredRouteHasItsOwnTime(t *testing.T) {
	t.Parallel()
	for assignee, want := range map[string]time.Duration{"": time.Hour, "payments": 2 * time.Hour} {
		f := teamFacts(assignee)
		f.Provider.Spec.Retry.Deadline.Duration = 24 * time.Hour
		f.Provider.Spec.Retry.MaxBackoff.Duration = 10 * time.Minute
		for !outbox.CurrentRoute(f).IsDefault() && f.Outbox.Status.Attempts < 2000 {
			recordAttempt(&f, deferred)
			f.Now = f.Outbox.Status.NextAttemptTime.Time
		}
		if got := f.Now.Sub(noon); got != want {
			t.Errorf("%q: the default recipient is tried after %s, want %s", assignee, got, want)
		}
	}
}
