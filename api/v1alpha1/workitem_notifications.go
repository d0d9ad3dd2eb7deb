// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Notification returns a pointer to the entry in status.notifications for the named outbox, or nil if there is none.
func (s *WorkItemStatus) Notification(outboxName string) *Intent {
	for i := range s.Notifications {
		if s.Notifications[i].OutboxName == outboxName {
			return &s.Notifications[i]
		}
	}
	return nil
}
