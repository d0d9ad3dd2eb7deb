// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// What kubectl must show.
const (
	FailureShown         Check = "an active deadline whose latest notification failed is Degraded"
	ReminderFailureShown Check = "an active deadline whose latest reminder failed is Degraded"
	BlockShown           Check = "an active deadline whose notification lacks a Secret is Degraded"
	HealthyNotDegraded   Check = "an item without a failure is not Degraded"
	DeliveryEndsProblem  Check = "a later delivery ends a problem"
	ActionEndsProblem    Check = "an acknowledged or finished item is not Degraded by a failure"
)

// HealthChecks lists the checks of JudgeHealth.
var HealthChecks = []Check{FailureShown, ReminderFailureShown, BlockShown, HealthyNotDegraded, DeliveryEndsProblem, ActionEndsProblem}

// Health is what kubectl shows of an item with one provider, once the manager has caught up.
type Health struct {
	At time.Time
	// Problem is the reason of the Degraded condition, or empty.
	Problem string
	// IsHandled is true if the item is acknowledged or finished.
	IsHandled       bool
	IsSecretMissing bool
	// Outboxes are those of the current deadline that are not superseded, oldest first.
	Outboxes []Outbox
}

// Outbox is a NotificationOutbox. Finished is zero while it is pending.
type Outbox struct {
	Transition, Phase string
	Finished          time.Time
}

func (o Outbox) hasFailed() bool { return o.Phase == "DeadLettered" || o.Phase == "Held" }

// JudgeHealth compares an item's problem with its outboxes.
func JudgeHealth(samples []Health) Report {
	report := Report{Exercised: map[Check]int{}}
	for _, h := range samples {
		expect := func(check Check, want string) {
			report.record(check, h.At, h.Problem == want, "the problem is %q, want %q for the outboxes %v", h.Problem, want, h.Outboxes)
		}
		var latest Outbox
		var lastDelivery time.Time
		isWaiting := false
		for _, o := range h.Outboxes {
			latest = o
			isWaiting = isWaiting || o.Finished.IsZero()
			if o.Phase == "Sent" && o.Finished.After(lastDelivery) {
				lastDelivery = o.Finished
			}
		}
		if isWaiting && h.Problem == notDelivered && !h.IsHandled {
			h.Problem = "" // Judge checks this problem, which ranks below all others.
		}
		hasLatestFailed := latest.hasFailed() && latest.Finished.After(lastDelivery)
		switch {
		case isWaiting && h.IsSecretMissing && !h.IsHandled:
			expect(BlockShown, "SecretNotFound")
		case !slices.ContainsFunc(h.Outboxes, Outbox.hasFailed):
			expect(HealthyNotDegraded, "")
		case h.IsHandled:
			expect(ActionEndsProblem, "")
		case latest.Phase == "Sent":
			expect(DeliveryEndsProblem, "")
		case hasLatestFailed && latest.Transition == "Reminder":
			expect(ReminderFailureShown, latest.Phase)
		case hasLatestFailed:
			expect(FailureShown, latest.Phase)
		}
	}
	return report
}
