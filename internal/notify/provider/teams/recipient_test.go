// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

type mention struct {
	Type, Text string
	Mentioned  struct{ ID, Name string }
}

func TestOnlyTheRecipientIsMentioned(t *testing.T) {
	t.Parallel()
	w := &workflow{state: "Started"}
	endpoint := deliverytest.StartServer(t, deliverytest.ServerOptions{}).Endpoint(path, deliverytest.None, w.respond)
	sender, err := open(t, endpoint.URL()+"?sig="+signature)
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	// The longest user principal name must fit beside the largest card.
	user := strings.Repeat("a", 64) + "@" + strings.Repeat("b", 48)
	event := overdue()
	event.Data.Title, event.Data.Description = `"msteams":{ "body":[ <at>eve</at>`, strings.Repeat("x", 20000)
	got := sender.Send(t.Context(), delivery.Message{Key: event.ID, Body: []byte(render(event)), Recipient: user})
	if got.Class != outcome.Accepted || len(w.posted) != 1 || w.posted[0] != "Overdue: "+event.Data.Title {
		t.Fatalf("got %+v, and %q was posted", got, w.posted)
	}
	var request struct {
		Attachments []struct {
			Content struct {
				MSTeams struct{ Entities []mention }
				Body    []struct{ Type, Text string }
			}
		}
	}
	if err := json.Unmarshal(endpoint.Calls()[0].Body, &request); err != nil {
		t.Fatal(err)
	}
	card, want := request.Attachments[0].Content, mention{Type: "mention", Text: "<at>" + user + "</at>"}
	want.Mentioned.ID, want.Mentioned.Name = user, user
	if diff := cmp.Diff([]mention{want}, card.MSTeams.Entities); diff != "" {
		t.Errorf("entities (-want +got):\n%s", diff)
	}
	if first := card.Body[0]; first.Type != "TextBlock" || first.Text != want.Text {
		t.Errorf("the first element is %+v", first)
	}
}
