// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestUndeliveredDigestIsExplained(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(413), 0).Reconcile()
	wrappers.Digest(s.Item)
	got := fmt.Sprint(explain.Build(&s.Snapshot))
	if !strings.Contains(got, "is a digest") || !strings.Contains(got, "DeadLettered") || strings.Contains(got, "Complete or snooze") {
		t.Errorf("undelivered: %s", got)
	}

	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled }).Reconcile()
	if finding := explain.Build(&s.Snapshot).Findings[0]; !strings.Contains(finding.Why, "is a digest") || finding.Command != "" {
		t.Errorf("cancelled: %+v", finding)
	}
}
