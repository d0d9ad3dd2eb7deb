// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Text from a web form or from Windows contains carriage returns.
func TestCarriageReturnsArePreserved(t *testing.T) {
	response, err := workItem.create(t, encode(t, workItem.withPatch(t, `spec: {title: "a\r\nb", description: "c\r\nd", completion: {note: "e\r\n"}}`)), dryRun)
	if err != nil {
		t.Fatal("rejected:", err)
	}
	var item v1alpha1.WorkItem
	if err := yaml.Unmarshal(response, &item); err != nil {
		t.Fatal(err)
	}
	if item.Spec.Title != "a\r\nb" || item.Spec.Description != "c\r\nd" || item.Spec.Completion.Note != "e\r\n" {
		t.Errorf("the text was changed: %+v", item.Spec)
	}
}

func TestEachTimeFormatErrorHasItsOwnMessage(t *testing.T) {
	for patch, wantMessage := range map[string]string{
		`spec: {dueTime: 2027-03-01}`:                 "dueTime is missing the time of day; for a whole day, use dueDate: 2027-03-01",
		`spec: {dueTime: "2027-01-04 09:00"}`:         "dueTime has a space between the date and the time",
		`spec: {dueTime: "2027-01-04T09:00:00+0100"}`: "dueTime is missing the colon in its UTC offset; use 2027-01-04T09:00:00+01:00",
		`spec: {dueTime: "2027-02-30T09:00:00Z"}`:     "dueTime is not a valid calendar date: 2027-02-30",
		`spec: {snoozedUntil: 2027-03-01}`:            "snoozedUntil is missing the time of day; use 2027-03-01T09:00:00Z",
	} {
		_, err := workItem.create(t, encode(t, workItem.withPatch(t, patch)), dryRun)
		if err == nil || !strings.Contains(err.Error(), wantMessage) || strings.Contains(err.Error(), "evaluating rule") {
			t.Errorf("%s: got %v, want %q", patch, err, wantMessage)
		}
	}
}

func TestLeapDayIsAccepted(t *testing.T) {
	for _, at := range []string{"2028-02-29T09:00:00Z", "2000-02-29T09:00:00Z", "2027-12-31T23:59:59+14:00", "2027-04-30T00:00:00.000Z"} {
		if _, err := workItem.create(t, encode(t, workItem.withPatch(t, `spec: {dueTime: "`+at+`"}`)), dryRun); err != nil {
			t.Errorf("%s: %v", at, err)
		}
	}
}

// A file that is not saved as UTF-8 arrives with replacement characters.
func TestTitleInAnotherEncodingIsRejected(t *testing.T) {
	checkRejected(t, workItem, invalidCase{`spec: {title: "Zertifikat verl\ufffdngern"}`, "spec.title", "save the file as UTF-8"})
}
