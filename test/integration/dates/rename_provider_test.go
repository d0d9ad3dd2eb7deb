// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// renameProvider replaces "pager" with "chat", and expects that the overdue item notifies it. editTemplate must make a template name it.
func renameProvider(env *framework.Env, isNewFirst bool, item string, editTemplate func()) {
	env.T.Helper()
	env.AwaitReported(item, v1alpha1.NotificationSent, 1)
	receiver := env.Provider("chat", nil)
	if isNewFirst {
		editTemplate()
	}
	env.Await("deleting the old provider", env.Client.Delete(env.T.Context(), env.NewProvider("pager")))
	if !isNewFirst {
		env.EventuallyItem(item, "lacks its provider", framework.Soon, func(item *v1alpha1.WorkItem) bool {
			return framework.Condition(item, v1alpha1.ConditionProviderMissing).Status == "True"
		})
		editTemplate()
	}
	env.AwaitCalls(receiver, 1)
	if got := env.GetItem(item).Spec.Description; got != "" {
		env.T.Errorf("got the description %q, want only the providers to change", got)
	}
}

func useChat(template *v1alpha1.WorkItemTemplate) {
	template.Spec.Notify, template.Spec.Description = wrappers.Targets([]string{"chat"}), "new"
}

func TestSchedule_ItemFollowsARenamedProvider(t *testing.T) {
	t.Parallel()
	for order, isNewFirst := range renameOrders {
		t.Run(order, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			env.Provider("pager", nil)
			s := newSchedule(env, "review", yearlyAhead())
			s.Spec.Template.Spec.Notify = wrappers.Targets([]string{"pager"})
			item := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, time.Now().Add(-time.Hour))
			env.Create(item)
			edited := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, time.Now().Add(time.Hour))
			edited.Spec.Notify = wrappers.Targets([]string{"chosen-by-a-user"})
			env.Create(edited)
			env.Create(s)
			env.StartManager()
			env.StartManager(framework.Run(options.Schedule), asPlanner(env))
			renameProvider(env, isNewFirst, item.Name, func() {
				editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) { useChat(&s.Template) })
			})
			if got := env.GetItem(edited.Name).Spec.Notify[0].ProviderName; got != "chosen-by-a-user" {
				t.Errorf("the edited item notifies %s, want the user's provider", got)
			}
		})
	}
}

func TestItemOfASourceFollowsARenamedProvider(t *testing.T) {
	for order, isNewFirst := range renameOrders {
		t.Run(order, func(t *testing.T) {
			env := framework.New(t)
			env.Provider("pager", nil)
			createAuditedNamespace(env, "shop")
			env.StartManager()
			startSourcesAsPlanner(env)
			src := createSource(env, "audit", auditSpec(env))
			renameProvider(env, isNewFirst, awaitItems(env, "the item is created", 1, nil)[0].Name, func() {
				editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { useChat(&s.Template) })
				awaitReason(env, src.Name, v1alpha1.ReasonReconciled)
			})
		})
	}
}
