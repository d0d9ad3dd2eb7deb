// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// deletions holds the names of deleted items until the status of their schedule reports them. They come from the
// watch, because only an item's last state shows whether its deletion loses a deadline: a missing item may also have
// been completed early and then expired.
type deletions struct {
	mu    sync.Mutex
	names map[types.NamespacedName][]string
}

// isAwaitingDueTime reports whether an item is an open task that has not become overdue yet.
func isAwaitingDueTime(item *v1alpha1.WorkItem) bool {
	return lifecycle.IsActive(item) && item.Status.Phase != v1alpha1.PhaseOverdue && !apiutil.IsDigest(item)
}

func (d *deletions) add(schedule types.NamespacedName, names ...string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.names == nil {
		d.names = map[types.NamespacedName][]string{}
	}
	for _, name := range names {
		d.names[schedule] = append(d.names[schedule], name)
	}
}

// take removes and returns the names of a schedule.
func (d *deletions) take(schedule types.NamespacedName) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	names := d.names[schedule]
	delete(d.names, schedule)
	return names
}

// describeDeletedItems describes the deleted items whose deadline is lost, or returns "" if there are none.
func (p *reconciliation) describeDeletedItems() string {
	names := slices.DeleteFunc(slices.Clone(p.deleted), func(name string) bool {
		// "schedule run-now" creates an item before the planner does.
		isCreatedLater := !p.decision.Next.IsZero() && !recurrence.ParseDueTime(name).Before(p.decision.Next)
		return isCreatedLater || p.items[name] != nil
	})
	if len(names) == 0 {
		return ""
	}
	subject := "WorkItem " + slices.Min(names) + " was"
	if len(names) > 1 {
		subject = fmt.Sprintf("WorkItem %s and %d more were", slices.Min(names), len(names)-1)
	}
	return subject + " deleted before becoming overdue, so no notification is sent. " +
		"Deleted items are not recreated; create a WorkItem if the task is still needed"
}
