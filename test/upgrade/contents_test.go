// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// The takeover test passes on any consistent fixture, so it would not notice that a recording lacks a feature.
func TestFixturesCoverTheStoredFeatures(t *testing.T) {
	t.Parallel()
	for _, commit := range releases {
		if !isAtLeast(commit, thirdRelease) {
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
	}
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
