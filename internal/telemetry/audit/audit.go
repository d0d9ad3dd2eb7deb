// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package audit writes the history records and the deletions of WorkItems as JSON lines, which outlast the items.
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
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// version identifies the format of a line. Fields may be added within a version.
const version = "workitem.dev/v1"

// line is one entry of the log. It has one of Action, Delivery and Deletion.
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

	Action   *v1alpha1.ActionRecord   `json:"action,omitempty"`
	Delivery *v1alpha1.DeliveryRecord `json:"delivery,omitempty"`
	Deletion *deletion                `json:"deletion,omitempty"`

	// Undone is what a Reopened action undid, if the history shows that.
	Undone history.Undone `json:"undone,omitempty"`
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

	mu  sync.Mutex
	out io.Writer
}

// NewLog returns a Log that passes each line to out in one write. redact removes secrets from a line, such as an answer
// link that a user has pasted into a note.
func NewLog(out io.Writer, cluster string, redact func(string) string) *Log {
	return &Log{out: out, cluster: cluster, redact: redact}
}

// RecordHistory writes the records that next adds to the stored history of an item. Call it before the status is written,
// so that a crash repeats a line instead of losing it.
func (l *Log) RecordHistory(item *v1alpha1.WorkItem, next *v1alpha1.History, now time.Time) error {
	stored := cmp.Or(item.Status.History, &v1alpha1.History{})
	actions, deliveries := history.Diff(stored, cmp.Or(next, stored))
	var err error
	for _, a := range actions {
		// The ID omits recordedTime, which changes if the status write is retried. It includes the length of the stored
		// history, so that an equal action at a later time gets another ID.
		content := a
		content.RecordedTime = nil
		entry := line{Action: &a}
		if a.Type == v1alpha1.ActionReopened {
			entry.Undone = findLastUndone(next.Actions) // One update adds at most one such action.
		}
		err = errors.Join(err, l.write(item, entry, now, stored.StartTime, history.CountActions(stored), content))
	}
	for _, d := range deliveries {
		err = errors.Join(err, l.write(item, line{Delivery: &d}, now, d))
	}
	return err
}

// findLastUndone returns what the last Reopened action undid.
func findLastUndone(actions []v1alpha1.ActionRecord) history.Undone {
	for i, a := range slices.Backward(actions) {
		if a.Type == v1alpha1.ActionReopened {
			return history.FindUndone(actions, i)
		}
	}
	return history.UndoneUnknown
}

// RecordDeletion writes the deletion of an item, after the actions that no status write has recorded.
func (l *Log) RecordDeletion(item *v1alpha1.WorkItem, now time.Time) error {
	last := &deletion{State: item.Wanted(), DueTime: item.CurrentDueTime(), Assignee: item.Spec.Assignee}
	historyErr := l.RecordHistory(item, history.Of(item, now), now)
	deletionErr := l.write(item, line{Deletion: last}, now)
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
	entry.Namespace = item.Namespace
	entry.Name = item.Name
	entry.UID = item.UID
	entry.Title = item.Spec.Title
	text := l.redact(message.MustJSON(entry))
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, err := io.WriteString(l.out, text+"\n"); err != nil {
		return fmt.Errorf("writing the audit log: %w", err)
	}
	return nil
}
