// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
)

// What a provider refused in a row ends with a notification that it accepts, and with a correction.
func TestARowEndsWithWhatIsAcceptedOrCorrected(t *testing.T) {
	t.Parallel()
	p, old := providerstate.NewStore(), hook().Obj()
	row := func(provider *v1alpha1.NotificationProvider, id string) int {
		return len(p.Refused(provider, "Refused 400", &v1alpha1.NotificationOutbox{ObjectMeta: metav1.ObjectMeta{UID: types.UID(id)}}).Notifications)
	}
	if row(old, "a") != 1 || row(old, "b") != 2 {
		t.Error("two refused are no row of two")
	}
	before, after := metav1.Time{Time: noon.Add(-time.Second)}, metav1.Time{Time: noon}
	if p.AcceptedSince(old, &before) {
		t.Error("it accepted something before it did")
	}
	p.Accepted(old, noon)
	if !p.AcceptedSince(old, &before) || p.AcceptedSince(old, &after) {
		t.Error("it is not known since when it accepts")
	}
	if n := row(old, "c"); n != 1 {
		t.Errorf("after one was accepted the row is %d", n)
	}
	corrected := hook().Obj()
	corrected.Status.Correction = &v1alpha1.ProviderCorrection{Time: &metav1.Time{Time: noon.Add(time.Minute)}}
	if n := row(corrected, "d"); n != 1 {
		t.Errorf("after a correction the row is %d", n)
	}
	if n := row(old, "e"); n != 1 || row(corrected, "f") != 2 {
		t.Errorf("a call of before the correction counts: %d", n)
	}
}

// A provider's Secrets are looked at while a notification waits for its next attempt, and no
// longer.
func TestRetrying(t *testing.T) {
	t.Parallel()
	p, provider := providerstate.NewStore(), hook().Signed("s", "whsec").Obj()
	p.AddRetry(provider)
	p.AddRetry(provider)
	if len(p.Changes()) != 1 {
		t.Errorf("the provider reconciler is told %d times, want once", len(p.Changes()))
	}
	p.EndRetry(provider.UID)
	if !p.Retrying(provider.UID) {
		t.Error("one still waits")
	}
	p.EndRetry(provider.UID)
	p.EndRetry(provider.UID)
	if p.Retrying(provider.UID) {
		t.Error("none waits any more")
	}
}
