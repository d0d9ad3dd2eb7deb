// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// The takeover test passes on any consistent fixture, so it would not notice that a recording lacks a feature.
func TestFixturesCoverTheStoredFeatures(t *testing.T) {
	t.Parallel()
	for _, commit := range formats {
		if !isAtLeast(commit, withHistory) {
			continue
		}
		checkContains(t, commit, "notificationproviders.yaml", map[string]func(v1alpha1.NotificationProvider) bool{
			"with grouping":  func(p v1alpha1.NotificationProvider) bool { return p.Spec.Grouping != nil },
			"that is paused": func(p v1alpha1.NotificationProvider) bool { return p.Status.Pause != nil },
		})
		checkContains(t, commit, "workitemschedules.yaml", map[string]func(v1alpha1.WorkItemSchedule) bool{
			"that has created a digest": func(s v1alpha1.WorkItemSchedule) bool { return s.Spec.Digest != nil && s.Status.LastDueTime != nil },
			"with a recurrence":         func(s v1alpha1.WorkItemSchedule) bool { return s.Status.ObservedRecurrence != nil },
		})
		checkContains(t, commit, "workitemsources.yaml", map[string]func(v1alpha1.WorkItemSource) bool{
			"with open items": func(s v1alpha1.WorkItemSource) bool { return s.Status.OpenItems > 0 },
		})
		checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
			"with actions and deliveries in its history": func(it v1alpha1.WorkItem) bool {
				return it.Status.History != nil && len(it.Status.History.Actions) > 1 && len(it.Status.History.Deliveries) > 0
			},
			"that is a sent digest":    func(it v1alpha1.WorkItem) bool { return isDigest(&it) && it.Status.Phase == v1alpha1.PhaseCompleted },
			"that is an unsent digest": func(it v1alpha1.WorkItem) bool { return isDigest(&it) && it.Status.Phase == v1alpha1.PhaseOverdue },
			"that was acknowledged before a restore": func(it v1alpha1.WorkItem) bool {
				return isAcknowledged(&it) && slices.Contains(it.Status.PreviousUIDs, it.Spec.Acknowledgement.UID)
			},
			"with an incident from before a restore": func(it v1alpha1.WorkItem) bool {
				return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
					return in.ProviderName == "pager" && slices.Contains(it.Status.PreviousUIDs, intent.UIDOfKey(in.IdempotencyKey))
				})
			},
			"whose restored status is not adopted yet": func(it v1alpha1.WorkItem) bool { return it.Status.UID != "" && it.Status.UID != it.UID },
		})
		checkContains(t, commit, "notificationoutboxes.yaml", map[string]func(v1alpha1.NotificationOutbox) bool{
			"that was sent in a group": func(ob v1alpha1.NotificationOutbox) bool {
				return ob.Status.Phase == v1alpha1.OutboxSent && ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Group != ""
			},
			"that can still join a group": func(ob v1alpha1.NotificationOutbox) bool {
				return ob.Spec.ProviderName == groupingProvider && ob.Spec.Payload.Entry != nil && ob.Status.Phase == v1alpha1.OutboxPending
			},
			"that is dormant": func(ob v1alpha1.NotificationOutbox) bool { return outbox.IsDormant(&ob) && ob.Status.Receipt != "" },
			"that resolves the incident of a deleted item": func(ob v1alpha1.NotificationOutbox) bool { return isActiveResolve(&ob) },
			"that is pending after a restore": func(ob v1alpha1.NotificationOutbox) bool {
				return ob.Spec.PreviousKey != "" && ob.Status.Phase == v1alpha1.OutboxPending
			},
			"that is held after a restore": func(ob v1alpha1.NotificationOutbox) bool {
				return ob.Spec.PreviousKey != "" && ob.Status.Phase == v1alpha1.OutboxHeld
			},
		})
		if isAtLeast(commit, withRenewals) {
			checkContainsRenewals(t, commit)
			checkContainsTicketsAndEdits(t, commit)
			checkContainsImportedAndWithdrawnItems(t, commit)
		}
		if isAtLeast(commit, numberedDeadlines) {
			checkContainsNumberedDeadlines(t, commit)
			checkContainsComments(t, commit)
			checkContainsRetainedItems(t, commit)
			checkContainsBoardItems(t, commit)
		}
		if isAtLeast(commit, wholeDays) {
			checkContainsDaysAndChoices(t, commit)
			checkContainsProblems(t, commit)
		}
		if commit == wholeDays {
			checkContainsSilencedItems(t, commit)
		}
		if isAtLeast(commit, actionRecords) {
			checkContainsDueDates(t, commit)
			checkContainsActionRecords(t, commit)
			checkContainsClosingsAndAdoptions(t, commit)
		}
	}
}

func checkContainsRenewals(t *testing.T, commit string) {
	t.Helper()
	applies := func(it v1alpha1.WorkItem) bool { return it.Status.RescheduledDueTime != nil }
	isOverridden := func(it v1alpha1.WorkItem) bool { return it.Status.OverriddenReschedule != nil }
	wasCompleted := func(it v1alpha1.WorkItem) bool { return it.Spec.Completion != nil }
	isOverdue := func(it v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOverdue }
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that was renewed to a date": func(it v1alpha1.WorkItem) bool {
			return applies(it) && wasCompleted(it) && it.Spec.Renewal == nil
		},
		"that was renewed by its interval": func(it v1alpha1.WorkItem) bool {
			return applies(it) && wasCompleted(it) && it.Spec.Renewal != nil
		},
		"that was rescheduled":             func(it v1alpha1.WorkItem) bool { return applies(it) && !wasCompleted(it) },
		"that missed its rescheduled time": func(it v1alpha1.WorkItem) bool { return applies(it) && isOverdue(it) },
		"whose renewal was overridden": func(it v1alpha1.WorkItem) bool {
			return isOverridden(it) && wasCompleted(it) && !isOverdue(it)
		},
		"that is overdue again by an override": func(it v1alpha1.WorkItem) bool {
			return isOverridden(it) && wasCompleted(it) && isOverdue(it)
		},
		"whose rescheduling was overridden": func(it v1alpha1.WorkItem) bool {
			return isOverridden(it) && !wasCompleted(it)
		},
		"whose overriding due time was reverted": func(it v1alpha1.WorkItem) bool {
			return isOverridden(it) && it.Spec.Rescheduled.Replaces.Equal(it.Spec.DueTime)
		},
		"whose renewal outlasted a change of its due time": func(it v1alpha1.WorkItem) bool {
			return applies(it) && !it.Spec.Rescheduled.Replaces.Equal(it.Spec.DueTime)
		},
	})
}

func checkContainsTicketsAndEdits(t *testing.T, commit string) {
	t.Helper()
	checkContains(t, commit, "notificationproviders.yaml", map[string]func(v1alpha1.NotificationProvider) bool{
		"for tickets": func(p v1alpha1.NotificationProvider) bool { return p.Name == ticketProvider && p.Spec.Ticket != nil },
		"that edits messages": func(p v1alpha1.NotificationProvider) bool {
			return p.Name == editingProvider && p.Spec.Slack.FollowUps == v1alpha1.SlackFollowUpsEdit
		},
	})
	for _, provider := range []string{ticketProvider, editingProvider} {
		has := func(transition v1alpha1.Transition, phase v1alpha1.OutboxPhase) func(v1alpha1.NotificationOutbox) bool {
			return func(ob v1alpha1.NotificationOutbox) bool {
				return ob.Spec.ProviderName == provider && ob.Spec.Transition == transition && ob.Status.Phase == phase
			}
		}
		checkContains(t, commit, "notificationoutboxes.yaml", map[string]func(v1alpha1.NotificationOutbox) bool{
			"that is a pending trigger to " + provider:      has(v1alpha1.TransitionOverdue, v1alpha1.OutboxPending),
			"that is a sent acknowledgement to " + provider: has(v1alpha1.TransitionAcknowledged, v1alpha1.OutboxSent),
			"that is a sent Cleared to " + provider:         has(v1alpha1.TransitionCleared, v1alpha1.OutboxSent),
			"that is a pending Cleared to " + provider:      has(v1alpha1.TransitionCleared, v1alpha1.OutboxPending),
		})
		checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
			"that is overdue and has a receipt of " + provider: func(it v1alpha1.WorkItem) bool {
				hasReceipt := func(in v1alpha1.Intent) bool { return in.ProviderName == provider && in.Receipt != "" }
				return it.Status.Phase == v1alpha1.PhaseOverdue && slices.ContainsFunc(it.Status.Notifications, hasReceipt)
			},
		})
	}
	checkContains(t, commit, "notificationoutboxes.yaml", map[string]func(v1alpha1.NotificationOutbox) bool{
		"that is the held creation of a ticket": func(ob v1alpha1.NotificationOutbox) bool {
			return ob.Spec.ProviderName == ticketProvider && ob.Status.Phase == v1alpha1.OutboxHeld
		},
	})
}

func checkContainsImportedAndWithdrawnItems(t *testing.T, commit string) {
	t.Helper()
	isImported := func(it v1alpha1.WorkItem) bool { return it.Annotations[v1alpha1.AnnotationLastImported] != "" }
	isWithdrawn := func(it v1alpha1.WorkItem) bool { return it.Annotations[v1alpha1.AnnotationWithdrawnDate] != "" }
	wanted := map[string]func(v1alpha1.WorkItem) bool{
		"that was imported and then renewed": func(it v1alpha1.WorkItem) bool {
			return isImported(it) && deadline.Of(&it).Origin == deadline.Renewed
		},
		"that was acknowledged and then withdrawn": func(it v1alpha1.WorkItem) bool {
			return isWithdrawn(it) && it.Spec.Acknowledgement != nil
		},
		"that was edited and then withdrawn": func(it v1alpha1.WorkItem) bool {
			return isWithdrawn(it) && it.Spec.Title == editedTitle
		},
		"whose withdrawal is not delivered yet": func(it v1alpha1.WorkItem) bool {
			return isWithdrawn(it) && hasPendingNotification(&it)
		},
	}
	phases := []v1alpha1.WorkItemPhase{v1alpha1.PhaseOpen, v1alpha1.PhaseOverdue, v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}
	for _, phase := range phases {
		wanted["that was imported and is "+string(phase)] = func(it v1alpha1.WorkItem) bool {
			return isImported(it) && it.Status.Phase == phase
		}
	}
	checkContains(t, commit, "workitems.yaml", wanted)
}

func checkContainsNumberedDeadlines(t *testing.T, commit string) {
	t.Helper()
	hasNotified := func(it v1alpha1.WorkItem, number int32) bool {
		return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool { return in.Deadline == number })
	}
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that has notified of its first deadline":    func(it v1alpha1.WorkItem) bool { return it.Status.Deadline == 1 && hasNotified(it, 1) },
		"that has notified of its second deadline":   func(it v1alpha1.WorkItem) bool { return it.Status.Deadline == 2 && hasNotified(it, 2) },
		"with a notification of an earlier deadline": func(it v1alpha1.WorkItem) bool { return it.Status.Deadline == 2 && hasNotified(it, 1) },
	})
}

func checkContainsComments(t *testing.T, commit string) {
	t.Helper()
	checkContains(t, commit, "notificationproviders.yaml", map[string]func(v1alpha1.NotificationProvider) bool{
		"that comments on tickets": func(p v1alpha1.NotificationProvider) bool {
			return p.Spec.Ticket != nil && p.Spec.Ticket.Comment != nil
		},
	})
	isComment := func(phase v1alpha1.OutboxPhase) func(v1alpha1.NotificationOutbox) bool {
		return func(ob v1alpha1.NotificationOutbox) bool {
			return ob.Spec.Payload.Ticket != nil && ob.Spec.Transition == v1alpha1.TransitionCleared && ob.Status.Phase == phase
		}
	}
	checkContains(t, commit, "notificationoutboxes.yaml", map[string]func(v1alpha1.NotificationOutbox) bool{
		"that is a sent comment":    isComment(v1alpha1.OutboxSent),
		"that is a pending comment": isComment(v1alpha1.OutboxPending),
	})
	has := func(change v1alpha1.TicketChange) func(v1alpha1.WorkItem) bool {
		return func(it v1alpha1.WorkItem) bool {
			return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
				return in.Cleared != nil && in.Cleared.Ticket == change
			})
		}
	}
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"whose comment leaves its ticket open": has(v1alpha1.TicketUpdate),
		"whose comment closes its ticket":      has(v1alpha1.TicketClose),
	})
}

func checkContainsRetainedItems(t *testing.T, commit string) {
	t.Helper()
	checkContains(t, commit, "workitemsources.yaml", map[string]func(v1alpha1.WorkItemSource) bool{
		"with its own retention": func(s v1alpha1.WorkItemSource) bool { return s.Spec.KeepWithdrawn != "" },
	})
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that missed its deadline and is retained without its object": func(it v1alpha1.WorkItem) bool {
			isObjectDeleted := it.Annotations[v1alpha1.AnnotationObjectDeletionTime] != ""
			isRetained := intent.IsWithdrawnBySource(&it) && !hasPendingNotification(&it)
			return isObjectDeleted && isRetained && it.Status.Occurrence > 0
		},
	})
}

func checkContainsBoardItems(t *testing.T, commit string) {
	t.Helper()
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that was added on the board and is open": func(it v1alpha1.WorkItem) bool {
			return wasAddedOnBoard(it) && it.Status.Phase == v1alpha1.PhaseOpen
		},
		"that was added on the board and has notified": func(it v1alpha1.WorkItem) bool {
			return wasAddedOnBoard(it) && len(it.Status.Notifications) > 0
		},
		"that was edited and rescheduled on the board": func(it v1alpha1.WorkItem) bool {
			return it.Annotations[boarditem.AnnotationEditedBy] != "" && it.Status.RescheduledDueTime != nil
		},
	})
}

func checkContainsDaysAndChoices(t *testing.T, commit string) {
	t.Helper()
	isDay := func(it v1alpha1.WorkItem) bool { return it.Spec.AllDay && it.Spec.TimeZone != "" }
	checkContains(t, commit, "workitems.yaml", map[string]func(v1alpha1.WorkItem) bool{
		"that is an open day":       func(it v1alpha1.WorkItem) bool { return isDay(it) && it.Status.Phase == v1alpha1.PhaseOpen },
		"that is an overdue day":    func(it v1alpha1.WorkItem) bool { return isDay(it) && it.Status.Phase == v1alpha1.PhaseOverdue },
		"that is a rescheduled day": func(it v1alpha1.WorkItem) bool { return isDay(it) && it.Status.RescheduledDueTime != nil },
		"that plans a halfway reminder": func(it v1alpha1.WorkItem) bool {
			return hasPlannedReminder(&it) && it.Status.ReminderStartTime.Before(it.Status.ReminderCatchUpTime)
		},
		"that was snoozed with a note": func(it v1alpha1.WorkItem) bool {
			return it.Status.History != nil && slices.ContainsFunc(it.Status.History.Actions, func(a v1alpha1.ActionRecord) bool {
				return a.Type == v1alpha1.ActionSnoozed && a.Note != ""
			})
		},
		"that remembers the columns of its import": func(it v1alpha1.WorkItem) bool {
			return strings.Contains(it.Annotations[v1alpha1.AnnotationLastImported], `"choices":{"columns":`)
		},
	})
}

func checkContainsProblems(t *testing.T, commit string) {
	t.Helper()
	wanted := map[string]func(v1alpha1.WorkItem) bool{}
	for _, reason := range []string{
		v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonDeadLettered, v1alpha1.ReasonHeld, v1alpha1.ReasonAssigneeNotReached,
	} {
		wanted["that is Degraded with "+reason] = func(it v1alpha1.WorkItem) bool { return problemOf(&it) == reason }
	}
	checkContains(t, commit, "workitems.yaml", wanted)

	isRerouted := func(phase v1alpha1.OutboxPhase) func(v1alpha1.NotificationOutbox) bool {
		return func(ob v1alpha1.NotificationOutbox) bool {
			isRefusal := func(a v1alpha1.Attempt) bool { return a.Reason == outcome.ReasonRecipientRefused }
			return ob.Status.Phase == phase && slices.ContainsFunc(ob.Status.History, isRefusal)
		}
	}
	checkContains(t, commit, "notificationoutboxes.yaml", map[string]func(v1alpha1.NotificationOutbox) bool{
		"that was rerouted and sent":       isRerouted(v1alpha1.OutboxSent),
		"that was rerouted and is pending": isRerouted(v1alpha1.OutboxPending),
		"whose recipient is deferred":      func(ob v1alpha1.NotificationOutbox) bool { return isDeferred(&ob) },
	})
}

func wasAddedOnBoard(item v1alpha1.WorkItem) bool {
	return item.Annotations[boarditem.AnnotationAddedBy] != ""
}

func checkContains[T any](t *testing.T, commit, file string, wanted map[string]func(T) bool) {
	t.Helper()
	path := filepath.Join(fixtureDir(commit), file)
	var objects []T
	readYAML(t, path, &objects)
	for what, matches := range wanted {
		if !slices.ContainsFunc(objects, matches) {
			t.Errorf("%s has no object %s", path, what)
		}
	}
}

func isDigest(item *v1alpha1.WorkItem) bool { return item.Labels[v1alpha1.LabelDigest] != "" }

// isActiveResolve reports whether an outbox has yet to resolve the incident of a deleted item.
func isActiveResolve(ob *v1alpha1.NotificationOutbox) bool {
	return outbox.IsDeletionResolve(ob) && ob.Status.Phase == v1alpha1.OutboxPending
}
