// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

// NoFalseAlarm is the check of JudgeGuided.
const NoFalseAlarm Check = "with healthy providers and users who follow the guides, no item is ever Degraded"

// JudgeGuided checks a long sequence in which nothing fails, and no user makes a mistake.
func JudgeGuided(journal Journal) Report {
	report := Report{Exercised: map[Check]int{}}
	for _, e := range journal.Entries {
		report.record(NoFalseAlarm, e.At, e.Before.Problem == "", "the wait has caused the problem %s", e.Before.Problem)
		report.record(NoFalseAlarm, e.At, e.After.Problem == "", "the step has caused the problem %s", e.After.Problem)
	}
	return report
}
