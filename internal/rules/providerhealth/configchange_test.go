// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// providerChangedAt returns a provider that was created and last changed at these times; zero means never.
func providerChangedAt(created, changed time.Time) *v1alpha1.NotificationProvider {
	p := wrappers.MakeProvider("hook", "ops").Obj()
	p.CreationTimestamp = metav1.Time{Time: created}
	if !changed.IsZero() {
		p.Status.Correction = &v1alpha1.ProviderCorrection{Time: &metav1.Time{Time: changed}}
	}
	return p
}

// A configuration change is later than the last one even if this replica's clock is behind.
func TestNextConfigChangeIsLater(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		provider *v1alpha1.NotificationProvider
		now      time.Time
		want     time.Time
	}{
		"first change":                   {providerChangedAt(noon, time.Time{}), noon.Add(time.Hour), noon.Add(time.Hour)},
		"rounded up to seconds":          {providerChangedAt(noon, time.Time{}), noon.Add(time.Hour + time.Millisecond), noon.Add(time.Hour + time.Second)},
		"two within a second":            {providerChangedAt(noon, noon.Add(time.Hour)), noon.Add(time.Hour), noon.Add(time.Hour + time.Second)},
		"clock behind the last change":   {providerChangedAt(noon, noon.Add(time.Hour)), noon, noon.Add(time.Hour + time.Second)},
		"clock behind the creation time": {providerChangedAt(noon, time.Time{}), noon.Add(-time.Hour), noon.Add(time.Second)},
		"no creation time":               {providerChangedAt(time.Time{}, time.Time{}), noon, noon},
	} {
		if got := providerhealth.NextConfigChange(tc.provider, tc.now); !got.Time.Equal(tc.want) {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
	}
}

// A configuration change ends earlier pauses, but not one whose request had observed the change.
func TestConfigurationChangeEndsAPause(t *testing.T) {
	t.Parallel()
	before := providerChangedAt(noon.Add(-time.Hour), time.Time{})
	after := providerChangedAt(noon.Add(-time.Hour), noon.Add(time.Second))
	for _, status := range []int{401, 410} {
		pause := wrappers.PauseAfter(httpcall.FromStatus(status), before, "", noon)
		if !providerhealth.IsPauseInForce(pause, before, noon) || providerhealth.IsPauseInForce(pause, after, noon) {
			t.Errorf("%d: a configuration change does not end the pause", status)
		}
		late := wrappers.PauseAfter(httpcall.FromStatus(status), after, "", noon)
		if !providerhealth.IsPauseInForce(late, after, noon) {
			t.Errorf("%d: a pause is ended by a change that its request had observed", status)
		}
		if providerhealth.StrongerPause(pause, late) != late || providerhealth.StrongerPause(late, pause) != late {
			t.Errorf("%d: a response from before the change outweighs a later one", status)
		}
	}
}
