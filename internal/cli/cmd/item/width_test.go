// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"bytes"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
)

func TestExplainAndTimeline_FitEightyColumns(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	text := strings.Repeat("a long piece of detail ", 9)
	printExplanation(&out, explain.Explanation{Findings: []explain.Finding{{State: "Held", Why: text, Next: text, Do: text}}}, 80)
	facts := []timeline.Fact{{Time: metav1.Time{Time: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)}, What: "Held", Notification: "ops-webhook/overdue-1", Detail: text}}
	if err := printTimeline(&out, timeline.Timeline{Facts: facts}, 80); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(out.String()) {
		line = strings.TrimSuffix(line, "\n")
		if utf8.RuneCountInString(line) > 80 {
			t.Errorf("line is too long: %s", line)
		}
	}
}
