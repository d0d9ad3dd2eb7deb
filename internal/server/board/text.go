// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// describeStaleness reports when the data on a page was last current, and why it cannot be refreshed. The time is in UTC,
// because the page finds only UTC timestamps in a text when it formats them.
func (b *server) describeStaleness(since time.Time, cause error) string {
	return "This page is out of date. It was last updated at " + since.UTC().Format(time.RFC3339) + ". " +
		apiutil.Capitalize(b.describeMirrorFailure(cause)) + "."
}

// describeMirrorFailure returns why a mirror is out of date. The team board leaves the details to its log: they have internal
// addresses, or name an object that the viewer may have no permission to see.
func (b *server) describeMirrorFailure(cause error) string {
	if isLocalBoard := b.hasOutboxes(); isLocalBoard {
		message, _ := apierror.Describe(cause, b.APIServer)
		return message
	}
	if errors.Is(cause, undecodable.ErrObject) {
		return "a stored object cannot be decoded; the board's log names it"
	}
	if kube.IsRejection(cause) {
		return "the cluster rejects the board's requests; the board's log has the reason"
	}
	return "the cluster is not responding; this page keeps trying"
}

// formatName returns the name of an object, with its namespace if the board shows several.
func (b *server) formatName(namespace, name string) string {
	if b.allNamespaces {
		return namespace + "/" + name
	}
	return name
}

// describeAcknowledger names who acknowledged an item, as its history does. The item must have an acknowledgement.
func (b *server) describeAcknowledger(item *v1alpha1.WorkItem) string {
	ack := item.Spec.Acknowledgement
	return display.UserName(apiutil.DescribeUser(b.describeUser(ack.By), ack.LinkUser))
}

// snoozedLabel is shown in place of the phase during a snooze, as on the answer page.
const snoozedLabel = "Snoozed"

// describeWarning returns a deadline's warning as a sentence that fits into a row, or "" if it has none.
func describeWarning(item *v1alpha1.WorkItem) string {
	d := deadline.Of(item)
	switch d.Warning {
	case deadline.DueTimeDropped:
		if !d.HasDroppedDay() {
			return ""
		}
		dropped := deadline.CalendarOf(item).Format(d.Dropped.Time, time.UTC, deadline.Layout{Day: "2 Jan 2006", Time: time.RFC3339})
		return "An update from Git or a spreadsheet replaced the due date " + dropped + ", which a user had set."
	case deadline.NotRenewed:
		if d.Completion != nil && d.Completion.By != "" {
			return "" // A user has chosen to end the renewals.
		}
		return "Completed without a next due date, although it has a renewal interval."
	case deadline.CompletionOutdated:
		return "Still open, because it was completed for an earlier due date."
	case deadline.DueTimeCompleted:
		return "The due date from Git or a spreadsheet is ignored, because it was already completed."
	case deadline.NoWarning:
	}
	return ""
}
