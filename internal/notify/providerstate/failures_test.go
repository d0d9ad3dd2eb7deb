// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
)

// newFailedOutbox returns an outbox for which the expression of the given generation failed.
func newFailedOutbox(key string, generation int64) *v1alpha1.NotificationOutbox {
	ob := &v1alpha1.NotificationOutbox{CreationTimestamp: metav1.Time{Time: noon}}
	ob.Spec.IdempotencyKey = key
	ob.Spec.Payload.ExpressionError, ob.Spec.Payload.ProviderGeneration = "no such key", generation
	return ob
}

func TestFirstExpressionFailureIsRecorded(t *testing.T) {
	t.Parallel()
	reported := makeProvider().Generation(2).Obj()
	reported.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionExpressionFailed, ObservedGeneration: 2}}
	recreated := makeProvider().Generation(2).Obj()
	recreated.CreationTimestamp = metav1.Time{Time: noon.Add(time.Second)}
	for name, tc := range map[string]struct {
		provider *v1alpha1.NotificationProvider
		outboxes []*v1alpha1.NotificationOutbox
		want     string
		checks   int
	}{
		"the first failure is kept": {makeProvider().Generation(2).Obj(), []*v1alpha1.NotificationOutbox{newFailedOutbox("a", 2), newFailedOutbox("b", 2), newFailedOutbox("a", 2)}, "a", 1},
		"an older generation":       {makeProvider().Generation(2).Obj(), []*v1alpha1.NotificationOutbox{newFailedOutbox("a", 1)}, "", 0},
		"stale provider cache":      {makeProvider().Generation(1).Obj(), []*v1alpha1.NotificationOutbox{newFailedOutbox("a", 1), newFailedOutbox("b", 2)}, "", 2},
		"already in the status":     {reported, []*v1alpha1.NotificationOutbox{newFailedOutbox("a", 2)}, "", 0},
		"none":                      {makeProvider().Generation(2).Obj(), []*v1alpha1.NotificationOutbox{{}}, "", 0},
		"a recreated provider":      {recreated, []*v1alpha1.NotificationOutbox{newFailedOutbox("a", 2)}, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			store := providerstate.NewStore()
			for _, ob := range tc.outboxes {
				store.RecordExpressionFailure(tc.provider, ob)
			}
			var want *providerstate.ExpressionFailure
			if tc.want != "" {
				want = &providerstate.ExpressionFailure{Key: tc.want, Error: "no such key"}
			}
			if diff := cmp.Diff(want, store.ExpressionFailure(tc.provider), cmpopts.IgnoreUnexported(providerstate.ExpressionFailure{})); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if got := len(store.Changes()); got != tc.checks {
				t.Errorf("the provider was enqueued %d times, want %d", got, tc.checks)
			}
			store.Forget(tc.provider.UID)
			if got := store.ExpressionFailure(tc.provider); got != nil {
				t.Errorf("the failure remains after Forget: %+v", got)
			}
		})
	}
}
