// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDigestsGroupsAndTheAnswerPageLinkToTheBoard(t *testing.T) {
	t.Parallel()
	const board = "https://board.example.com"
	env := framework.New(t)
	inbox := createMailProvider(env)
	m := env.StartManager(framework.Run(options.WorkItem, options.Dispatcher, options.Answers), framework.WithActionPage(env.NewActionPage()),
		framework.WithBoardURL(board))
	// send releases the items together, so that they can be grouped, and reports whether a new message has the link.
	send := func(names []string, changes ...wrappers.ItemChange) bool {
		earlier := len(inbox.Mails())
		env.ChangeProvider("mail", wrappers.Suspended)
		m.AwaitCached(&v1alpha1.NotificationProvider{}, "mail")
		for _, name := range names {
			env.Item(name, append(changes, wrappers.Notify("mail"))...)
			ob := env.OutboxOf(name, "mail")
			env.EventuallyOutbox(ob.Name, "suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
		}
		env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
		for _, name := range names {
			env.AwaitReported(name, v1alpha1.NotificationSent, 1)
		}
		return slices.ContainsFunc(inbox.Mails()[earlier:], func(mail []byte) bool { return strings.Contains(string(mail), "Open the board") })
	}
	if send([]string{"single"}) {
		t.Error("an ordinary message links to the list, want only a link to its item")
	}
	if status, page := requestPage(t, extractLink(t, inbox.Mails()[0]), nil); status != http.StatusOK || !strings.Contains(page, `href="`+board+"/items/"+env.Namespace+`/single"`) {
		t.Errorf("the answer page has the status %d and no link:\n%s", status, page)
	}
	if !send([]string{"digest"}, wrappers.Digest) {
		t.Error("the digest has no link")
	}
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 5 * time.Second}}
	})
	if !send([]string{"a", "b", "c", "d"}) {
		t.Error("the grouped message has no link")
	}
}
