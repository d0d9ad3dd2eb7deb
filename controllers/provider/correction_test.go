// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Only a user's change counts as a configuration change. A restart or an upgrade does not.
func TestNextDetectsConfigurationChanges(t *testing.T) {
	t.Parallel()
	seen := v1alpha1.ProviderCorrection{Generation: 3, Secrets: "s@1", RetryNow: "monday"}
	unauthorized := pauseOf(outcome.ReasonUnauthorized, time.Minute)
	unauthorized.Secrets = "s@2"
	for name, tc := range map[string]struct {
		change func(*provider.Facts)
		want   bool
	}{
		"nothing changed":      {func(*provider.Facts) {}, false},
		"spec changed":         {func(f *provider.Facts) { f.Provider.Generation = 4 }, true},
		"Secret changed":       {func(f *provider.Facts) { f.Secrets = "s@2" }, true},
		"Secret already tried": {func(f *provider.Facts) { f.Secrets, f.Pause = "s@2", unauthorized }, false},
		"Secret deleted": {func(f *provider.Facts) {
			f.Secrets, f.Problem = "", &endpoint.Problem{Reason: "SecretNotFound", Message: "x"}
		}, false},
		"retry-now set":                  {func(f *provider.Facts) { setRetryNow(f.Provider, "tuesday") }, true},
		"retry-now removed":              {func(f *provider.Facts) { f.Provider.Annotations = nil }, false},
		"an older version's status":      {func(f *provider.Facts) { f.Provider.Status.Correction = nil }, false},
		"changed under an older version": {func(f *provider.Facts) { f.Provider.Status.Correction, f.Provider.Generation = nil, 4 }, true},
		"a new provider": {func(f *provider.Facts) {
			f.Provider.Status = v1alpha1.NotificationProviderStatus{ObservedGeneration: -1}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := provider.Facts{Provider: wrappers.MakeProvider("hook", "ops").Generation(3).Obj(), Secrets: "s@1", Now: noon}
			f.Provider.Status.ObservedGeneration, f.Provider.Status.Correction = 3, seen.DeepCopy()
			setRetryNow(f.Provider, "monday")
			tc.change(&f)
			got := provider.Next(f)
			if detected := got.Correction.Time != nil; detected != tc.want {
				t.Errorf("change detected: %t, want %t: %+v", detected, tc.want, got.Correction)
			}
			f.Provider.Status = got
			f.Now = noon.Add(time.Hour)
			if !got.Correction.Time.Equal(provider.Next(f).Correction.Time) {
				t.Error("the same change was detected twice")
			}
		})
	}
}

func setRetryNow(p *v1alpha1.NotificationProvider, value string) {
	p.Annotations = map[string]string{v1alpha1.AnnotationRetryNow: value}
}

// A configuration change ends any kind of pause in the same status update.
func TestConfigurationChangeEndsThePause(t *testing.T) {
	t.Parallel()
	for _, reason := range []string{outcome.ReasonForbidden, outcome.ReasonEndpointGone, v1alpha1.ReasonRefusesAll, outcome.ReasonRateLimited} {
		pause := pauseOf(reason, time.Hour)
		pause.Since = &metav1.Time{Time: noon.Add(-time.Minute)}
		p := wrappers.MakeProvider("hook", "ops").Generation(3).Pause(pause).Obj()
		p.Status.Correction = &v1alpha1.ProviderCorrection{Generation: 3, Secrets: "s@1"}
		f := provider.Facts{Provider: p, Pause: pause, Secrets: "s@1", Now: noon}
		if st := provider.Next(f); st.Pause == nil {
			t.Errorf("%s: pause ended without a change", reason)
		}
		setRetryNow(p, "now")
		if st := provider.Next(f); st.Pause != nil || st.Conditions[0].Status != metav1.ConditionTrue {
			t.Errorf("%s: pause did not end: %+v", reason, st)
		}
	}
}
