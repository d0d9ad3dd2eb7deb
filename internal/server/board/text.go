// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// describeStaleness reports when the data on a page was last current, and why it cannot be refreshed. The time is in UTC,
// because the page finds only UTC timestamps in a text when it converts them to the user's time zone.
func (b *server) describeStaleness(since time.Time, cause error) string {
	at := &metav1.Time{Time: since}
	message, _ := apierror.Describe(cause, b.APIServer)
	return "This page is out of date. It was last updated at " + since.UTC().Format(time.RFC3339) + ", " +
		display.RelativeTime(at, b.Clock.Now()) + ". " + apiutil.Capitalize(message) + "."
}

// formatName returns the name of an object, with its namespace if the board shows several.
func (b *server) formatName(namespace, name string) string {
	if b.allNamespaces {
		return namespace + "/" + name
	}
	return name
}

// describeState returns the status label of an item: "Snoozed" during a snooze, and otherwise the phase. The answer page and the
// report show "Snoozed" too.
func describeState(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase, now time.Time) string {
	if apiutil.IsSnoozedAt(item, now) {
		return "Snoozed"
	}
	return string(phase)
}
