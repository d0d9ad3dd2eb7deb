// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestFailingWatchDelaysWithdrawalsOnlyInItsNamespace(t *testing.T) {
	t.Parallel()
	state := &sourceState{namespaces: &feed{}, objects: []*feed{
		{namespace: "denied", failure: watchFailure{reason: v1alpha1.ReasonKindForbidden}},
		{namespace: "healthy"},
	}}
	for namespace, want := range map[string]bool{"denied": true, "healthy": false} {
		if got := state.mayBeStale(namespace); got != want {
			t.Errorf("%s may be stale: got %t, want %t", namespace, got, want)
		}
	}
}
