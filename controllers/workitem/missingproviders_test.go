// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Otherwise the replica that noticed last would keep removing the other one's condition.
func TestGracePeriodEndsWhenAnotherReplicaReportsTheProvider(t *testing.T) {
	t.Parallel()
	var tracker missingProviders
	item, missing, now := types.NamespacedName{Name: "renew"}, []string{"mail"}, time.Unix(1000, 0)
	if expired, _ := tracker.update(item, missing, false, now); len(expired) > 0 {
		t.Errorf("%v got no grace period", expired)
	}
	if expired, _ := tracker.update(item, missing, true, now.Add(time.Second)); !slices.Equal(expired, missing) {
		t.Errorf("expired = %v, want %v", expired, missing)
	}
}
