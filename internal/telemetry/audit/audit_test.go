// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/audit"
)

func TestReopenedLineNamesWhatWasUndone(t *testing.T) {
	now := metav1.Date(2026, time.December, 1, 9, 0, 0, 0, time.UTC)
	actions := []v1alpha1.ActionRecord{
		{Type: v1alpha1.ActionCancelled, Time: &now},
		{Type: v1alpha1.ActionReopened, Time: &now},
		{Type: v1alpha1.ActionAcknowledged, Time: &now},
		{Type: v1alpha1.ActionReopened, Time: &now},
		{Type: v1alpha1.ActionAssigned, Time: &now},
	}
	item := &v1alpha1.WorkItem{Status: v1alpha1.WorkItemStatus{History: &v1alpha1.History{Actions: actions[:3]}}}
	var out strings.Builder
	log := audit.NewLog(&out, "", func(line string) string { return line })
	if err := log.RecordHistory(item, &v1alpha1.History{Actions: actions}, now.Time); err != nil {
		t.Fatal(err)
	}
	reopened, assigned, _ := strings.Cut(out.String(), "\n")
	if !strings.Contains(reopened, `"type":"Reopened"`) || !strings.Contains(reopened, `"undone":"Acknowledgement"`) {
		t.Errorf("want a Reopened action that undid an acknowledgement, got %s", reopened)
	}
	if strings.Contains(assigned, "undone") {
		t.Errorf("want no undone field in %s", assigned)
	}
}
