// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// restoredUID is the UID of the item after a restore.
const restoredUID types.UID = "item-1-restored"

// restoreBackup replaces the cluster with one that has only the item of the backup, with a new UID. Every process is
// stopped meanwhile, as the documented procedure requires.
func (m *model) restoreBackup(s *state) {
	m.restartProcesses(s)
	item := m.items.get(s.backup).DeepCopy()
	item.UID = restoredUID
	if m.off == restoredStatus {
		item.Status = v1alpha1.WorkItemStatus{}
	}
	s.items[0] = register{cur: m.items.put(item), at: s.now}
	s.begun[0] &= 1<<(item.Status.Occurrence+1) - 1
	for k := range m.slots {
		s.boxes[k], s.leases[k] = register{}, register{}
		if m.itemInfo[s.backup].intents&(1<<k) == 0 {
			s.facts[k] = fact{} // No guarantee covers what began after the backup.
		}
	}
}

// findAliases returns the slots of the same notification before and after a restore, including k.
func (c *config) findAliases(k int) (mask uint8) {
	for o, other := range c.slots {
		other.isRestored = c.slots[k].isRestored
		if other == c.slots[k] {
			mask |= 1 << o
		}
	}
	return mask
}

// checkAdoption runs before an item is written. The adoption of a restored status keeps the acknowledgement (I15).
func (m *model) checkAdoption(before, after id) {
	was, is := m.items.get(before), m.items.get(after)
	if intent.IsRestored(was) && is.Spec.Acknowledgement != nil && m.itemInfo[before].acknowledged && !m.itemInfo[after].acknowledged {
		m.reportViolation("I15: the restored item loses its acknowledgement")
	}
}

// checkNotRepeated runs before an outbox is created. What the backup records as Sent gets none after the restore (I15).
func (m *model) checkNotRepeated(s *state, k int) {
	if !m.slots[k].isRestored {
		return
	}
	for o := range m.slots {
		if m.findAliases(k)&(1<<o) != 0 && m.itemInfo[s.backup].intent[o].Phase == v1alpha1.NotificationSent {
			m.reportViolation("I15: %s gets an outbox, but the backup records it as Sent", m.slotName(o))
		}
	}
}
