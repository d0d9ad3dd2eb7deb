// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func planFile(content string, options Options) (*Plan, error) {
	im, err := parseFile(content, options)
	if err != nil {
		return nil, err
	}
	plan, errs := im.NewPlan()
	return plan, errors.Join(errs...)
}

// listDoneTasks returns numbered rows, in which Task 0 has the given ID.
func listDoneTasks(firstID, count int) string {
	var rows strings.Builder
	for i := range count {
		fmt.Fprintf(&rows, "%d,Task %d,2026-11-30,done\n", firstID+i, i)
	}
	return rows.String()
}

// The test counts allocations, which do not depend on the machine's load. They cannot be counted in a parallel test.
func TestRefusingAFileTakesLinearWork(t *testing.T) {
	const header = "ID,Title,Due,Status\n"
	for name, tc := range map[string]struct {
		mapping Mapping
		rows    func(count int) string
		want    string
	}{
		"all rows retitled": {
			rows: func(count int) string { return strings.ReplaceAll(listDoneTasks(1, count), "Task", "Step") },
			want: "unclear",
		},
		"title repeated": {
			mapping: Mapping{FieldID: ""},
			rows:    func(count int) string { return strings.Repeat("1,Task 0,2026-11-30,done\n", count) },
			want:    "gives the same item name",
		},
	} {
		t.Run(name, func(t *testing.T) {
			countAllocations := func(count int) float64 {
				options := makeOptions()
				options.Mapping = tc.mapping
				plan, err := planFile(header+listDoneTasks(1, count), options)
				if err != nil {
					t.Fatal(err)
				}
				for _, change := range plan.Changes {
					options.Existing = append(options.Existing, *change.After)
				}
				file := header + tc.rows(count)
				return testing.AllocsPerRun(1, func() {
					if _, err := planFile(file, options); err == nil || !strings.Contains(err.Error(), tc.want) {
						t.Fatalf("got the error %v, want one with %q", err, tc.want)
					}
				})
			}
			small := countAllocations(25)
			medium := countAllocations(75)
			large := countAllocations(225)
			early := (medium - small) / 50
			late := (large - medium) / 150
			if late > 1.1*early {
				t.Errorf("a further row takes %.0f allocations in a long file, want about %.0f as in a short one", late, early)
			}
		})
	}
}
