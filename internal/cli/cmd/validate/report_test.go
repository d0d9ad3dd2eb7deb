// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import "testing"

func TestFindingsAreLimitedAndWarningsDisplaceNoErrors(t *testing.T) {
	t.Parallel()
	r := &report{}
	for range maxFindings + 1 {
		r.addWarning(checkSettings, location{}, "a warning")
	}
	for range maxFindings + 1 {
		r.addError(checkSchema, location{}, "an error")
	}
	kept := map[string]int{}
	for _, found := range r.Findings {
		kept[found.Severity]++
	}
	if kept[severityWarning] != maxFindings || kept[severityError] != maxFindings {
		t.Errorf("got the findings %v, want %d warnings and as many errors", kept, maxFindings)
	}
}
