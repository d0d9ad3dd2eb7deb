// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package audit writes what happens to WorkItems and their notifications as JSON lines, which outlast the items.
//
// It does not use the logger, so that no log level or sampling can drop a line.
package audit

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// version identifies the format of a line. Fields may be added within a version.
const version = "workitem.dev/v1"

// line is one entry of the log. It has one of Action, Deadline, Delivery, Deletion, Overdue and Decision.
type line struct {
	Audit string `json:"audit"`
	// ID is the same if a line is repeated, by any replica.
	ID        string       `json:"id"`
	Time      *metav1.Time `json:"time"`
	Cluster   string       `json:"cluster,omitempty"`
	Namespace string       `json:"namespace"`
	Name      string       `json:"name"`
	UID       types.UID    `json:"uid"`
	Title     string       `json:"title"`
	Assignee  string       `json:"assignee,omitempty"`
	// Tickets has the IDs of the deadline's tickets by provider.
	Tickets map[string]string `json:"tickets,omitempty"`

	Action   *v1alpha1.ActionRecord   `json:"action,omitempty"`
	Deadline *v1alpha1.DeadlineRecord `json:"deadline,omitempty"`
	Delivery *v1alpha1.DeliveryRecord `json:"delivery,omitempty"`
	Deletion *deletion                `json:"deletion,omitempty"`
	Overdue  *overdue                 `json:"overdue,omitempty"`
	Decision *decision                `json:"decision,omitempty"`

	// Undone is what a Reopened action undid, if the history shows that.
	Undone v1alpha1.Undone `json:"undone,omitempty"`
	// NewDueTime is the due time after a renewal, or after the undo of one.
	NewDueTime *metav1.Time `json:"newDueTime,omitempty"`
	// Outbox is the name of the outbox of a delivery or a decision.
	Outbox string `json:"outbox,omitempty"`
	// DecidedBy is the user who replayed a delivery or marked it as sent.
	DecidedBy string `json:"decidedBy,omitempty"`
}

// overdue is the start of an occurrence.
type overdue struct {
	DueTime    *metav1.Time `json:"dueTime"`
	Occurrence int32        `json:"occurrence"`
}

// decision is a manual decision on a notification.
type decision struct {
	v1alpha1.Decision

	Transition   v1alpha1.Transition `json:"transition"`
	ProviderName string              `json:"providerName"`
}

// deletion is the last state of a deleted item.
type deletion struct {
	State    v1alpha1.WorkItemState `json:"state"`
	DueTime  *metav1.Time           `json:"dueTime,omitempty"`
	Assignee string                 `json:"assignee,omitempty"`
}

// Log is an audit log. It is safe for concurrent use.
type Log struct {
	cluster string
	redact  func(string) string
	out     io.Writer
}

// writeMu serializes the writes of all Logs, because the controllers of a process have one each for the same writer.
var writeMu sync.Mutex

// NewLog returns a Log that passes each line to out in one write. redact removes secrets from a line, such as an answer
// link that a user has pasted into a note.
func NewLog(out io.Writer, cluster string, redact func(string) string) *Log {
	return &Log{out: out, cluster: cluster, redact: redact}
}

// RecordStatus writes what next adds to the stored status of an item. Call it before the status is written, so that a crash
// repeats a line instead of losing it. outboxes has the item's outboxes by name.
func (l *Log) RecordStatus(
	item *v1alpha1.WorkItem, next *v1alpha1.WorkItemStatus, outboxes map[string]*v1alpha1.NotificationOutbox, now time.Time,
) error {
	err := l.recordHistory(item, next.History, outboxes, now)
	if next.Occurrence <= item.Status.Occurrence {
		return err
	}
	if apiutil.IsDigest(item) {
		return err // A digest becomes overdue only to be sent.
	}
	missed := &overdue{DueTime: deadline.CurrentDueTime(item), Occurrence: next.Occurrence}
	entry := line{Overdue: missed, Tickets: listTickets(next, next.Deadline)}
	return errors.Join(err, l.write(item, entry, now, missed))
}

// recordHistory writes the records that next adds to the stored history of an item.
func (l *Log) recordHistory(
	item *v1alpha1.WorkItem, next *v1alpha1.History, outboxes map[string]*v1alpha1.NotificationOutbox, now time.Time,
) error {
	stored := cmp.Or(history.Stored(item), &v1alpha1.History{})
	actions, deliveries := history.Diff(stored, cmp.Or(next, stored))
	var err error
	for _, entry := range listActionLines(item, actions) {
		// The ID omits recordedTime, which changes if the status write is retried. It includes the length of the stored
		// history, so that an equal action at a later time gets another ID.
		content := *entry.Action
		content.RecordedTime = nil
		// The previous release lacks these, and must give the line the same ID during a rollout.
		content.Origin = ""
		content.Undone = v1alpha1.UndoneNothing
		err = errors.Join(err, l.write(item, entry, now, stored.StartTime, history.CountActions(stored), content))
	}
	for _, record := range past.Diff(stored.Deadlines, cmp.Or(next, stored).Deadlines) {
		// As for an action, the ID omits what changes if the status write is retried: the time, and whether that was late.
		identity := []any{stored.StartTime, numberOfEnd(next, record), record.DueTime, record.Outcome.IsFinish(), record.By, record.Note}
		err = errors.Join(err, l.write(item, line{Deadline: record}, now, identity...))
	}
	for _, d := range deliveries {
		entry := line{Delivery: &d}
		if ob := history.FindOutbox(next, item, outboxes, &d); ob != nil {
			entry.Outbox = ob.Name
			entry.Tickets = listOutboxTickets(item, ob)
			if ob.Status.Decision != nil {
				entry.DecidedBy = ob.Status.Decision.By
			}
		}
		err = errors.Join(err, l.write(item, entry, now, d))
	}
	return err
}

// numberOfEnd returns the number of the latest action that can have ended a deadline, or -1. It stays the same if the record is built
// again after a rollback.
func numberOfEnd(h *v1alpha1.History, record *v1alpha1.DeadlineRecord) int {
	for i, action := range slices.Backward(h.Actions) {
		canEnd := action.Type == v1alpha1.ActionRescheduled
		if record.Outcome.IsFinish() {
			canEnd = action.Type == v1alpha1.ActionCompleted || action.Type == v1alpha1.ActionCancelled
		}
		if canEnd && action.DueTime.Equal(record.DueTime) {
			return int(h.DroppedActions) + i
		}
	}
	return -1
}

// listActionLines gives each action a line. A renewal, or the undo of one, shares it with its move.
func listActionLines(item *v1alpha1.WorkItem, actions []v1alpha1.ActionRecord) []line {
	var entries []line
	for i, action := range actions {
		if history.IsImpliedMove(&action) {
			continue
		}
		entry := line{Action: &action, Undone: action.Undone, Tickets: listTickets(&item.Status, item.Status.Deadline)}
		if move := history.FindImpliedMove(actions, i); move != nil {
			entry.NewDueTime = move.NewDueTime
		}
		entries = append(entries, entry)
	}
	return entries
}

// RecordDecision writes a manual decision on an outbox. Call it before the outbox's status is written. item may be nil.
func (l *Log) RecordDecision(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox, requested v1alpha1.Decision, now time.Time) error {
	if ref := ob.Spec.WorkItemRef; item == nil || item.UID != ref.UID {
		// The outbox has outlived its item, for example to resolve an incident.
		item = &v1alpha1.WorkItem{Namespace: ob.Namespace, Name: ref.Name, UID: ref.UID}
	}
	entry := line{
		Decision: &decision{Decision: requested, Transition: ob.Spec.Transition, ProviderName: ob.Spec.ProviderName},
		Outbox:   ob.Name,
		Tickets:  listOutboxTickets(item, ob),
	}
	// The previous decision distinguishes two replays with the same user and reason.
	return l.write(item, entry, now, ob.UID, ob.Status.Decision, requested)
}

// RecordDeletion writes the deletion of an item, after the actions that no status write has recorded.
func (l *Log) RecordDeletion(item *v1alpha1.WorkItem, now time.Time) error {
	last := &deletion{State: deadline.Wanted(item), DueTime: deadline.CurrentDueTime(item), Assignee: item.Spec.Assignee}
	historyErr := l.recordHistory(item, lifecycle.HistoryOf(item, now), nil, now)
	deletionErr := l.write(item, line{Deletion: last, Tickets: listTickets(&item.Status, item.Status.Deadline)}, now)
	return errors.Join(historyErr, deletionErr)
}

// write completes a line and writes it. Its ID depends only on the item's UID and on identity.
func (l *Log) write(item *v1alpha1.WorkItem, entry line, now time.Time, identity ...any) error {
	encoded := message.MustJSON(append(identity, item.UID))
	sum := sha256.Sum256([]byte(encoded))
	entry.Audit = version
	entry.ID = hex.EncodeToString(sum[:16])
	entry.Time = apiutil.Timestamp(now)
	entry.Cluster = l.cluster
	entry.Assignee = item.Spec.Assignee
	entry.Namespace = item.Namespace
	entry.Name = item.Name
	entry.UID = item.UID
	entry.Title = item.Spec.Title
	text := l.redact(message.MustJSON(entry))
	writeMu.Lock()
	defer writeMu.Unlock()
	if _, err := io.WriteString(l.out, text+"\n"); err != nil {
		return fmt.Errorf("writing the audit log: %w", err)
	}
	return nil
}
