// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"os"
	"regexp"
	"slices"
	"testing"
)

// A name that the rankings lack would hide a notification from list or from the metrics.
func TestTheNamesOfEveryCauseAreRanked(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile("../outbox/cause.go")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`Names\{"(\w*)", "(\w*)"`).FindAllStringSubmatch(string(source), -1)
	if len(rows) == 0 {
		t.Fatal("the table of causes was not found")
	}
	for _, row := range rows {
		if !slices.Contains(noticesBySeverity, Notice(row[1])) || (row[2] != "" && !slices.Contains(obstacles, Obstacle(row[2]))) {
			t.Errorf("unknown notice or obstacle in %s", row[0])
		}
	}
}
