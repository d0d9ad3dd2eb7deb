// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package digest implements spec.digest of a WorkItemSchedule: which items a digest lists, and its title and
// description. The planner and the plugin's preview both use it.
//
// Its functions are pure: they take objects and the current time, and never modify their arguments.
package digest

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// defaultWithin is the API server's default for spec.digest.within.
const defaultWithin = "30d"

// Query is the parsed spec.digest of a schedule.
type Query struct {
	// Selector selects the items. It is never nil.
	Selector labels.Selector
	// NamespaceSelector selects the namespaces, or is nil if the digest lists only the schedule's own. The caller
	// applies it, because that requires reading Namespaces.
	NamespaceSelector labels.Selector

	schedule *v1alpha1.WorkItemSchedule
	within   datetime.LeadTime
	zone     *time.Location
}

// NewQuery parses a schedule's spec.digest, which must not be nil. The error is meant for the schedule's author.
func NewQuery(schedule *v1alpha1.WorkItemSchedule) (*Query, error) {
	spec := schedule.Spec.Digest
	q := &Query{Selector: labels.Everything(), schedule: schedule}
	var err error
	q.within, err = datetime.ParseLeadTime(cmp.Or(spec.Within, defaultWithin))
	if err != nil {
		return nil, fmt.Errorf("digest.within is invalid: %w", err)
	}
	q.zone, err = time.LoadLocation(schedule.Spec.TimeZone)
	if err != nil {
		return nil, fmt.Errorf("timeZone %q is unknown: use an IANA name such as Europe/Berlin or UTC", schedule.Spec.TimeZone)
	}
	if spec.Selector != nil {
		q.Selector, err = parseSelector("selector", spec.Selector)
		if err != nil {
			return nil, err
		}
	}
	if spec.NamespaceSelector != nil {
		q.NamespaceSelector, err = parseSelector("namespaceSelector", spec.NamespaceSelector)
		if err != nil {
			return nil, err
		}
	}
	return q, nil
}

func parseSelector(field string, from *v1alpha1.Selector) (labels.Selector, error) {
	// Unbounded converts the API's own selector type, which has size limits, to a metav1.LabelSelector.
	selector, err := metav1.LabelSelectorAsSelector(from.Unbounded())
	if err != nil {
		return nil, fmt.Errorf("digest.%s is not a valid label selector: %w", field, err)
	}
	return selector, nil
}

// Matches reports whether an item belongs in one of the schedule's digests, whoever its assignee is. If the query has a
// NamespaceSelector, the caller must check that too.
func (q *Query) Matches(item *v1alpha1.WorkItem, now time.Time) bool {
	if q.NamespaceSelector == nil && item.Namespace != q.schedule.Namespace {
		return false
	}
	// Compare the due time, not the end of a snooze. Otherwise, a snooze beyond the horizon would hide the item.
	d := deadline.Of(item)
	horizon := deadline.CalendarOf(item).End(q.Horizon(now))
	if d.Due == nil || d.Due.After(horizon) {
		return false
	}
	isOpenTask := d.IsActive() && item.DeletionTimestamp == nil && apiutil.IsTask(item)
	return isOpenTask && q.Selector.Matches(labels.Set(item.Labels))
}

// Horizon returns the latest due time that a digest at now lists.
func (q *Query) Horizon(now time.Time) time.Time { return q.within.After(now.In(q.zone)) }
