// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// A group would drop a member that only the API server shows to be due, and the member would join again at once.
func TestOutboxIsSentIndividuallyWhileTheItemCacheLags(t *testing.T) {
	t.Parallel()
	w := newFakeCluster(t)
	r := w.newReplica("a")
	f := w.facts(t, r)
	f.Provider.Spec.Type, f.Provider.Spec.Grouping = v1alpha1.ProviderSlack, &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: time.Minute}}
	f.Outbox.Spec.Payload.Entry = &v1alpha1.GroupEntry{Headline: "Overdue: Report"}
	if r.findGroup(f) == noGroup {
		t.Error("an outbox with a cached item has no group")
	}
	f.IsItemLive = true
	if key := r.findGroup(f); key != noGroup {
		t.Errorf("the outbox joins the group %+v", key)
	}
}
