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
	source, err := os.ReadFile("../outbox/names.go")
	if err != nil {
		t.Fatal(err)
	}
	notices := regexp.MustCompile(`Notice = "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	labels := regexp.MustCompile(`Obstacle = "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	if len(notices) == 0 || len(labels) == 0 {
		t.Fatal("the names of causes were not found")
	}
	for _, notice := range notices {
		if !slices.Contains(noticesBySeverity, Notice(notice[1])) {
			t.Errorf("the notice %s is missing from noticesBySeverity", notice[1])
		}
	}
	for _, label := range labels {
		if !slices.Contains(obstacles, Obstacle(label[1])) {
			t.Errorf("the obstacle %s is missing from obstacles", label[1])
		}
	}
}
