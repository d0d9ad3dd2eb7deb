// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/teams"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

func TestGoldenGroup(t *testing.T) {
	t.Parallel()
	group := providertest.NewSampleGroup()
	group.Entries[0].Recipient, group.Entries[2].Recipient = "ada@example.com", "ada@example.com"
	body, _ := teams.Type{}.RenderGroup(nil, group)
	providertest.CheckGoldenJSON(t, "group.json", body)
	if got := strings.Count(body, `"type":"mention"`); got != 1 {
		t.Errorf("%d entities for one user", got)
	}
}

func TestWorkflowPostsTypicalGroups(t *testing.T) {
	t.Parallel()
	mentioning := providertest.NewTypicalGroup(15, "")
	for i := range mentioning.Entries {
		mentioning.Entries[i].Recipient = fmt.Sprintf("user%d@example.com", i)
	}
	for _, group := range []message.Group{providertest.NewTypicalGroup(20, ""), mentioning} {
		body, fits := teams.Type{}.RenderGroup(nil, group)
		if !fits {
			t.Errorf("%d entries do not fit: %d bytes", len(group.Entries), len(body))
		}
		w := &workflow{state: "Started"}
		got := startWorkflow(t, w, "").Send(t.Context(), delivery.Message{Key: "group:3f9a1c2e", Body: []byte(body)})
		if got.Class != outcome.Accepted || len(w.posted) != 1 || w.posted[0] != group.Headline() {
			t.Errorf("got %+v, and %q was posted", got, w.posted)
		}
	}
}
