// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// formatTimeAndNote formats the time and note of an acknowledgement or completion as a sentence suffix.
func formatTimeAndNote(at *metav1.Time, note string, now time.Time) string {
	text := ""
	if at != nil {
		text = " " + printers.RelativeTime(at, now)
	}
	if note != "" {
		text += " (" + term.Sanitize(note) + ")"
	}
	return text
}

func displayName(name string) string {
	return term.Sanitize(cmp.Or(name, "an unknown user"))
}

// describeCompletion describes who completed an item, and when.
func describeCompletion(by *v1alpha1.Completion, now time.Time) string {
	return "was completed by " + displayName(by.By) + formatTimeAndNote(by.Time, by.Note, now)
}
