// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression_test

import (
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/expression"
)

// The race detector checks this test. Only the first undeclared name in an environment can cause a race.
func TestEnvironmentChecksATypoAndAMacroConcurrently(t *testing.T) {
	t.Parallel()
	for range 20 {
		env, err := expression.NewEnvironment()
		if err != nil {
			t.Fatal(err)
		}
		var checks sync.WaitGroup
		start := make(chan struct{})
		for source, isValid := range map[string]bool{"typo": false, "[1].all(n, n > 0)": true} {
			parsed, issues := env.Parse(source)
			if issues.Err() != nil {
				t.Fatal(issues.Err())
			}
			checks.Go(func() {
				<-start
				if _, issues := env.Check(parsed); (issues.Err() == nil) != isValid {
					t.Errorf("%s: got the error %v, want valid: %t", source, issues.Err(), isValid)
				}
			})
		}
		close(start)
		checks.Wait()
	}
}
