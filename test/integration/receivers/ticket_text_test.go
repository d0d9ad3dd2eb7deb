// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Issue 1 is the target of the references. Gitea records references and mentions before it responds.
func testUserTextStaysText(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	g.write(t, http.MethodPost, s.issuesPath(), map[string]any{"title": "Unrelated"})
	markup := " @" + bystander + " #1 "
	name := "x" + markup + "`" + markup + "``" + markup + "](x)" + markup + "x"
	address := g.url() + "/acme/" + s.name + "/issues/1"
	line := "x" + markup + "acme/" + s.name + "#1 " + address + " `" + markup + "x"
	text := strings.Join([]string{line, "\n\n", name, "\n```\n", name, "\r\r", name, "\n~~~\n</pre>\n\n[x](", address, ")"}, "")
	author := deadline.Author{By: name, Note: text, Time: time.Now()}
	check := func(what string, transition v1alpha1.Transition) {
		t.Helper()
		s.awaitSent(transition)
		if got := s.listReferences(1); len(got) > 0 {
			t.Fatalf("%s left the references %q, want none; the issues are %+v", what, got, s.listIssues())
		}
		if got := s.listIssuesMentioning(bystander); len(got) > 0 {
			t.Fatalf("%s mentions %s in %+v, want no mention", what, bystander, got)
		}
	}

	s.Item(itemName, remindAndEscalate(tracker), func(it *v1alpha1.WorkItem) {
		it.Spec.Title = line
		it.Spec.Description = text
		it.Spec.Assignee = name
		it.Spec.Links = []v1alpha1.Link{{Title: name, URL: "https://example.com/runbook"}}
	})
	check("the creation", v1alpha1.TransitionReminder)
	s.ChangeItem(itemName, makeOverdue)
	check("the overdue notification", v1alpha1.TransitionOverdue)
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		acknowledge(it)
		it.Spec.Acknowledgement.By = author.By
		it.Spec.Acknowledgement.Note = author.Note
	})
	check("the acknowledgement", v1alpha1.TransitionAcknowledged)
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		deadline.SetSnooze(it, wrappers.DueTime(time.Now().Add(day)))
		deadline.Attribute(it, v1alpha1.ActionSnoozed, author)
	})
	check("the snooze", v1alpha1.TransitionCleared)
	s.ChangeItem(itemName, wrappers.Complete(author))
	check("the completion", v1alpha1.TransitionCleared)
	s.awaitMailAmongOthers(watcher, "#2 Completed")
	if got := s.listMail(bystander); len(got) > 0 {
		t.Errorf("%s got the mail %q, want none", bystander, got)
	}

	// The same text has all three effects when a user posts it.
	g.write(t, http.MethodPost, s.issuePath(2)+"/comments", map[string]any{"body": "Reminder " + text})
	s.awaitMailAmongOthers(bystander, "#2 Reminder")
	if len(s.listReferences(1)) == 0 {
		t.Error("the unescaped text left no reference, want one")
	}
	if len(s.listIssuesMentioning(bystander)) == 0 {
		t.Error("the unescaped text left no mention, want one")
	}
}

// listReferences returns the types of the cross-references to an issue, such as comment_ref.
func (r *repository) listReferences(number int) []string {
	r.T.Helper()
	var timeline []struct{ Type string }
	r.gitea.call(r.T, http.MethodGet, r.issuePath(number)+"/timeline", "", &timeline)
	var types []string
	for _, event := range timeline {
		if strings.HasSuffix(event.Type, "_ref") {
			types = append(types, event.Type)
		}
	}
	return types
}

func (r *repository) listIssuesMentioning(user string) []issue {
	r.T.Helper()
	var found []issue
	r.gitea.call(r.T, http.MethodGet, r.issuesPath()+"?state=all&mentioned_by="+user, "", &found)
	return found
}
