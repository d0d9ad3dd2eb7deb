// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestBoardNamesTheUserOfALink(t *testing.T) {
	t.Parallel()
	const bob = "Bob (unverified, via mail link)"
	item := clitest.MakeAcknowledgedItem("link:mail", func(ack *v1alpha1.Acknowledgement) {
		ack.LinkUser = &v1alpha1.LinkUser{Name: "Bob"}
		ack.Note = "Bob: On it"
	})
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item.DeepCopy()))
	expectTexts(t, get("?view=all"), "<bdi>"+bob, "!link:mail")
	expectTexts(t, get("items/ops/x"), ">"+bob+"</strong>", ">On it</p>", "!Bob: On it")

	_, local := fetchPage(t, newBoard(t, interceptor.Funcs{}, item), http.MethodGet, address+"items/ops/x")
	expectTexts(t, local, ">"+bob+"</dd>")
}

func TestBoardOmitsOnlyItsOwnSignInPrefix(t *testing.T) {
	t.Parallel()
	for recorded, want := range map[string]string{"oidc:eve": "eve", "corp:eve@example.com": "corp:eve@example.com"} {
		item := clitest.MakeAcknowledgedItem(recorded, func(*v1alpha1.Acknowledgement) {})
		reverted := makeContract("reverted", day(3))
		deadline.Complete(reverted, reverted.Spec.DueTime, deadline.Author{By: recorded, Time: day(4)})
		reverted.Spec.State = v1alpha1.StateActive
		get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item, reverted))
		expectTexts(t, get("?view=all"), "<bdi>"+want+"</bdi>", "!oidc:")
		expectTexts(t, get("items/ops/x"), ">"+want+"</strong>", "!oidc:")
		expectTexts(t, get("items/ops/reverted"), "was completed by "+want+",", "!oidc:")
	}
}

func TestOnlyTheOwnerLosesTheUserPrefix(t *testing.T) {
	t.Parallel()
	item := makeContract("lease", day(40))
	item.Spec.Assignee = "oidc:eve"
	item.Labels = map[string]string{v1alpha1.LabelEntry: "oidc:legal"}
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item))
	expectTexts(t, get("items/ops/lease"), ">eve</dd>", ">oidc:legal</dd>")
}
