// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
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
			notes = append(notes, note)
		}
	}
	return notes
}

// denyLastAction stands in for the policy of release 2, which lets responders change only the fields that it knows.
const denyLastAction = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: older}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [workitem.dev], apiVersions: [v1alpha1], operations: [UPDATE], resources: [workitems]}]
  validations: [{expression: "!has(object.spec.lastAction)"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: older}
spec: {policyName: older, validationActions: [Deny]}
`

func TestActionsWorkIfTheClusterRejectsLastAction(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	term := openWithConfig(t, plane.New(t), plane.Plane.Config())
	const warning = "does not record your user name and note"
	item := term.Item("renew")
	if output, err := term.Kubectl(denyLastAction, "apply", "-f", "-"); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	term.Eventually("the policy is enforced", framework.Soon, func() error {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"lastAction":{"type":"Snoozed"}}}`))
		if err := term.Client.Patch(t.Context(), item.DeepCopy(), patch, client.DryRunAll); !apierrors.IsInvalid(err) {
			return errors.Join(errors.New("it is not"), err)
		}
		return nil
	})
	term.expect("kubectl workitem snooze renew --for 1h", 0, warning)

	term.RemoveSpecFields(v1alpha1.KindWorkItem, "lastAction")
	term.expect("kubectl workitem cancel renew --yes", 0, warning)
	if spec := term.GetItem("renew").Spec; spec.SnoozedUntil == nil || spec.State != v1alpha1.StateCancelled {
		t.Errorf("got %+v, want a snoozed and cancelled item", spec)
	}
}
