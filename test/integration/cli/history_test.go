// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestHistoryRecordsEachActionAndOutlivesTheOutbox(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	term.Provider("hook", nil)
	due := term.Item("renew", wrappers.Notify("hook")).Spec.DueTime
	term.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	if err := term.Client.DeleteAllOf(t.Context(), &v1alpha1.NotificationOutbox{}, client.InNamespace(term.Namespace)); err != nil {
		t.Fatal(err)
	}
	user, err := cmdutil.CurrentUser(t.Context(), term.Client)
	if err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, step := range []struct{ command, action string }{
		{"ack renew", "Acknowledged"},
		{"snooze renew --for 1d", "Snoozed"},
		{"assign renew --to bob", "Assigned"},
		{"complete renew", "Completed"},
		{"reopen renew --for 2d", "Reopened"},
		{"cancel renew --yes", "Cancelled"},
	} {
		term.expect("kubectl workitem "+step.command+" --note 'note for "+step.action+"'", 0)
		term.awaitObserved("renew")
		want = append(want, fmt.Sprintf("%s by %s: note for %[1]s", step.action, user))
	}
	term.expect("kubectl workitem cancel renew --yes --note again", 0, "the note was not recorded")

	h := term.GetItem("renew").Status.History
	var got []string
	for _, a := range h.Actions {
		got = append(got, fmt.Sprintf("%s by %s: %s", a.Type, a.By, a.Note))
		if !a.DueTime.Equal(due) || a.Time == nil {
			t.Errorf("got %+v, want a time and the deadline %v", a, due)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("actions (-want +got):\n%s", diff)
	}
	if len(h.Deliveries) != 1 || h.Deliveries[0].ProviderName != "hook" || !h.Deliveries[0].DueTime.Equal(due) {
		t.Errorf("got the deliveries %+v, want one to hook", h.Deliveries)
	}
	// The timeline orders the actions of one second by type.
	notes := listTimelineNotes(term, "renew", user)
	slices.Sort(notes)
	wantNotes := []string{"Acknowledged", "Assigned", "Cancelled", "Completed", "Reopened", "Snoozed"}
	if diff := cmp.Diff(wantNotes, notes); diff != "" {
		t.Errorf("notes in the timeline (-want +got):\n%s", diff)
	}
}

// listTimelineNotes returns what follows "note for" in a user's facts.
func listTimelineNotes(term *terminal, name, user string) (notes []string) {
	term.T.Helper()
	output, _ := term.run("kubectl workitem timeline -o json " + name)
	var got timeline.Timeline
	if err := json.Unmarshal([]byte(output), &got); err != nil {
		term.T.Fatalf("%v:\n%s", err, output)
	}
	for _, fact := range got.Facts {
		if _, note, ok := strings.Cut(fact.Detail, "note for "); ok && fact.By == user {
			note, _, _ = strings.Cut(note, ";") // The end of an acknowledgement follows its note while it is in the spec.
			notes = append(notes, note)
		}
	}
	return notes
}
