// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// formatTimeAndNote formats the time and note of an acknowledgement or completion as a sentence suffix.
func formatTimeAndNote(at *metav1.Time, note string, now time.Time) string {
	text := ""
	if at != nil {
		text = " " + display.RelativeTime(at, now)
	}
	if note != "" {
		text += " (" + display.Sanitize(note) + ")"
	}
	return text
}

// describeCompletion describes who completed an item, and when.
func describeCompletion(by *v1alpha1.Completion, now time.Time) string {
	return "was completed by " + display.UserName(by.By) + formatTimeAndNote(by.Time, by.Note, now)
}
