// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	rules "github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// compilePreset returns the sources in a file of config/sources, by name.
func compilePreset(t *testing.T, file string) map[string]*rules.Source {
	t.Helper()
	text, err := os.ReadFile(repository + "/config/sources/" + file + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	sources := map[string]*rules.Source{}
	for document := range strings.SplitSeq(string(text), "\n---\n") {
		var src v1alpha1.WorkItemSource
		if err := yaml.Unmarshal([]byte(document), &src); err != nil {
			t.Fatal(err)
		}
		if src.Kind != v1alpha1.KindWorkItemSource {
			continue
		}
		sources[src.Name], err = rules.Compile(&src)
		if err != nil {
			t.Fatal(err)
		}
	}
	return sources
}

// evaluatePreset returns "SOURCE DUE" for each source in a file of config/sources that yields an item for the object.
func evaluatePreset(t *testing.T, file, fields string) string {
	t.Helper()
	object := &rules.Object{Name: "web"}
	if err := yaml.Unmarshal([]byte("{metadata: {name: web, creationTimestamp: '2027-01-01T00:00:00Z'}, "+fields+"}"), &object.Content); err != nil {
		t.Fatal(err)
	}
	var results []string
	for name, compiled := range compilePreset(t, file) {
		// A preset must return null explicitly, or applying a new version of it could look like a typo.
		switch task, err := compiled.Evaluate(object); {
		case err == nil:
			results = append(results, name+" "+task.Due.Format(time.DateTime))
		case errors.Is(err, rules.ErrMissingField) || !errors.Is(err, rules.ErrNoDate):
			results = append(results, err.Error())
		}
	}
	slices.Sort(results)
	return strings.Join(results, ", ")
}

func TestPresetDueTimes(t *testing.T) {
	t.Parallel()
	issued := func(notAfter, renewal string) string {
		return fmt.Sprintf("spec: {}, status: {notBefore: '2027-01-01T00:00:00Z', notAfter: '%s:00Z', renewalTime: '%s:00Z'}", notAfter, renewal)
	}
	paused := func(reason, strategy string) string {
		return "spec: {strategy: {" + strategy + "}}, status: {currentStepIndex: 1, pauseConditions: [{reason: " + reason + ", startTime: '2027-02-01T00:00:00Z'}]}"
	}
	notReady := func(reason, since string) string {
		return "conditions: [{type: Ready, status: 'False', reason: " + reason + ", lastTransitionTime: '" + since + "T00:00:00Z'}]}"
	}
	const (
		quarterly       = "spec: {}, status: {notBefore: '2027-01-01T00:00:00Z', notAfter: '2027-04-01T00:00:00Z', renewalTime: '2027-03-02T00:00:00Z', "
		atRenewal       = "short-certificates 2027-03-02 02:00:00"
		approval        = "spec: {customRef: {kind: ApprovalTask}"
		pausedCondition = "status: {conditions: [{type: Paused, status: 'True', lastTransitionTime: '2027-02-01T00:00:00Z'}]}"
		aDayAfterPause  = "rollouts 2027-02-02 00:00:00"
	)
	for name, tc := range map[string]struct{ file, fields, want string }{
		"a one-year certificate with renewBefore": {"certificates", issued("2028-01-01T00:00", "2027-12-17T00:00"), "certificates 2027-12-17 02:00:00"},
		"a 100-day certificate":                   {"certificates", issued("2027-04-11T00:00", "2027-03-08T00:00"), "short-certificates 2027-03-08 02:00:00"},
		"a six-day certificate":                   {"certificates", issued("2027-01-07T00:00", "2027-01-05T00:00"), "short-certificates 2027-01-05 02:00:00"},
		"a one-hour certificate":                  {"certificates", issued("2027-01-01T01:00", "2027-01-01T00:40"), "short-certificates 2027-01-01 00:45:00"},
		"a renewal scheduled after expiry":        {"certificates", issued("2027-01-07T00:00", "2027-01-09T00:00"), "short-certificates 2027-01-05 02:00:00"},
		"no renewal scheduled":                    {"certificates", "spec: {}, status: {notBefore: '2027-01-01T00:00:00Z', notAfter: '2027-01-07T00:00:00Z'}", "short-certificates 2027-01-05 02:00:00"},
		"a certificate that is not issued":        {"certificates", "spec: {}", "short-certificates 2027-01-01 02:00:00"},
		"a one-year request that is not issued":   {"certificates", "spec: {duration: 8760h}", "certificates 2027-01-01 02:00:00"},
		"a renewal that has failed for days":      {"certificates", quarterly + "failedIssuanceAttempts: 7, lastFailureTime: '2027-03-05T00:00:00Z'}", atRenewal},
		"an expired certificate":                  {"certificates", quarterly + notReady("Expired", "2027-04-01"), atRenewal},
		"unsatisfiable renewal windows":           {"certificates", quarterly + notReady("WindowError", "2027-01-01"), atRenewal},

		"the default approval timeout": {"approvals", approval + "}", "approvals 2027-01-01 00:30:00"},
		"a short approval timeout":     {"approvals", approval + ", timeout: 10m0s}", "approvals 2027-01-01 00:05:00"},
		"a long approval timeout":      {"approvals", approval + ", timeout: 48h}", "approvals 2027-01-01 01:00:00"},
		"no approval timeout":          {"approvals", approval + ", timeout: 0s}", "approvals 2027-01-01 01:00:00"},
		"an embedded approval":         {"approvals", "spec: {customSpec: {kind: ApprovalTask}}", "approvals 2027-01-01 00:30:00"},
		"a rejected approval":          {"approvals", approval + "}, status: {conditions: [{type: Succeeded, status: 'False'}]}", ""},
		"a cancelled approval":         {"approvals", approval + ", status: RunCancelled}", ""},

		"an indefinite pause step": {"rollouts", paused("CanaryPauseStep", "canary: {steps: [{pause: {duration: 1h}}, {pause: {}}]}"), aDayAfterPause},
		"a timed pause step":       {"rollouts", paused("CanaryPauseStep", "canary: {steps: [{setWeight: 5}, {pause: {duration: 72h}}]}"), ""},
		"an inconclusive analysis": {"rollouts", paused("InconclusiveAnalysisRun", "canary: {steps: [{setWeight: 5}, {pause: {duration: 60}}]}"), aDayAfterPause},
		"a manual promotion":       {"rollouts", paused("BlueGreenPause", "blueGreen: {autoPromotionEnabled: false, autoPromotionSeconds: 60}"), aDayAfterPause},
		"a timed promotion":        {"rollouts", paused("BlueGreenPause", "blueGreen: {autoPromotionSeconds: 200000}"), ""},
		"spec.paused":              {"rollouts", "spec: {paused: true}, " + pausedCondition, aDayAfterPause},
		"a resumed rollout":        {"rollouts", "spec: {}, " + pausedCondition, ""},
		"empty pause conditions":   {"rollouts", "spec: {}, status: {pauseConditions: []}", ""},

		"a worker machine": {"machines", "status: {}", ""},
		"spec.expiresAt":   {"policyexceptions", "spec: {expiresAt: '2027-05-01T00:00:00Z'}", "cel-policyexceptions 2027-04-30 09:00:00"},
	} {
		if got := evaluatePreset(t, tc.file, tc.fields); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
