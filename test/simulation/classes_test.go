// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

func TestEditsAndDeletionsOfClassesKeepTheGuarantees(t *testing.T) {
	t.Parallel()
	edits, deletions := 0, 0
	generate := func(seed uint64) []step {
		// The tracker is added to the spec of an item.
		return slices.DeleteFunc(generatePlan(seed), func(s step) bool { return s.kind == oracle.AddTracker || s.kind == oracle.AddSilentTracker })
	}
	search(t, max(1, *sequences/shortPerLong), nil, generate, func(_ uint64, plan []step) result {
		return judgeHistory(simulate(t, func(ctx context.Context, w *world) error {
			w.classes = newClasses()
			err := w.run(ctx, plan)
			edits += w.classes.edits
			deletions += w.classes.deletions
			return err
		}))
	})
	t.Logf("%d edits and %d deletions of classes", edits, deletions)
	if *sequences >= sampleSize && (edits == 0 || deletions == 0) {
		t.Error("The sequences must both edit and delete classes")
	}
}
