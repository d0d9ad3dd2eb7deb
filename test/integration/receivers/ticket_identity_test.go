// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// openIssue starts a manager and creates an overdue item, which opens issue 1.
func (r *repository) openIssue() *framework.Manager {
	r.T.Helper()
	m := r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker), wrappers.Escalate(time.Hour, tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionOverdue)
	return m
}

// addUnrelatedIssue returns the first issue of an empty repository.
func (r *repository) addUnrelatedIssue() issue {
	r.T.Helper()
	r.gitea.write(r.T, http.MethodPost, r.issuesPath(), map[string]any{"title": "Unrelated"})
	return r.wantIssues("open")[0]
}

// replaceRepository gives the repository's name to a new one, and returns the first issue of that.
func (r *repository) replaceRepository() issue {
	r.T.Helper()
	r.gitea.write(r.T, http.MethodPatch, r.path(), map[string]any{"name": r.name + "-old"})
	r.gitea.write(r.T, http.MethodPost, "/api/v1/user/repos", map[string]any{"name": r.name})
	return r.addUnrelatedIssue()
}

func (r *repository) wantUnchanged(unrelated issue) {
	r.T.Helper()
	if got := r.listIssues()[0]; got != unrelated {
		r.T.Errorf("the unrelated issue is %+v, want %+v", got, unrelated)
	}
}

func (r *repository) awaitDegraded(reason string) (message string) {
	r.T.Helper()
	r.EventuallyItem(itemName, "is degraded with "+reason, framework.Soon, func(it *v1alpha1.WorkItem) bool {
		degraded := meta.FindStatusCondition(it.Status.Conditions, v1alpha1.ConditionDegraded)
		if degraded == nil {
			return false
		}
		message = degraded.Message
		return degraded.Reason == reason
	})
	return message
}

func testNewRepositoryWithTheOldName(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.openIssue()
	unrelated := r.replaceRepository()

	r.ChangeItem(itemName, wrappers.DueIn(-time.Hour/2))
	r.awaitDegraded(outcome.ReasonTicketNotFound)
	r.ChangeItem(itemName, complete)
	r.awaitDegraded(v1alpha1.ConditionIncidentUnresolved)
	r.wantUnchanged(unrelated)
}

// The restore leaves only the item's status to identify the issue.
func testPreviousURLOfAnotherRepository(t *testing.T, g *gitea) {
	t.Helper()
	old := g.newRepository(t, nil)
	old.openIssue().Stop()
	restore(old.Env)
	r := g.createRepository(old.Env, old.name+"-other", nil)
	unrelated := r.addUnrelatedIssue()
	r.ChangeProvider(tracker, func(p *v1alpha1.NotificationProvider) {
		r.setURL(p)
		p.Spec.Ticket.PreviousURLs = []v1alpha1.TicketURL{v1alpha1.TicketURL(old.apiURL())}
	})
	r.StartManager()

	advance(r.Env, escalate, v1alpha1.TransitionEscalated)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("open", "closed")
	r.wantUnchanged(unrelated)
}
