// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// stageOverdue returns a stage with one new outbox for the provider "hook".
func stageOverdue(provider *wrappers.Provider) *stage.Stage {
	return stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").Obj(), provider.Obj()).Reconcile()
}

func TestRepeatedAmbiguousResultsAreCappedWithoutKeys(t *testing.T) {
	t.Parallel()
	const unlimited = 20
	for name, tc := range map[string]struct {
		result outcome.Result
		keyed  bool
		want   int32
	}{
		"unclear response":     {result: outcome.NoResponse(outcome.ReasonUnclearAnswer, ""), want: 3},
		"lost connection":      {result: outcome.NoResponse(outcome.ReasonConnectionLost, ""), want: 5},
		"response timeout":     {result: outcome.NoResponse(outcome.ReasonTimeout, ""), want: 5},
		"conflict":             {result: httpcall.FromStatus(409), want: 5},
		"connect timeout":      {result: outcome.NotSent(outcome.ReasonTimeout, ""), want: unlimited},
		"outage":               {result: httpcall.FromStatus(503), want: unlimited},
		"receiver stores keys": {result: outcome.NoResponse(outcome.ReasonUnclearAnswer, ""), keyed: true, want: unlimited},
	} {
		p := wrappers.MakeProvider("hook", "ops")
		if tc.keyed {
			p.Keyed(time.Hour)
		}
		s := stageOverdue(p)
		st := &s.LastOutboxFor("hook").Status
		for !apiutil.IsFinished(st) && st.Attempts < unlimited {
			s.RunAttempt("a", "hook", tc.result, time.Second)
		}
		if st.Attempts != tc.want {
			t.Errorf("%s: %d attempts, want %d", name, st.Attempts, tc.want)
		}
		if tc.want == unlimited {
			continue
		}
		s.ApplyDecision("hook", v1alpha1.DecisionReplay, "not seen", "ada").RunAttempt("a", "hook", tc.result, time.Second)
		if st.Phase != v1alpha1.OutboxHeld || apiutil.DeliveredCondition(st).Reason != v1alpha1.ReasonDuplicateLimitReached {
			t.Errorf("%s: after a replay the status is %+v", name, st)
		}
	}
}
