// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestAmbiguousSettingsAreDenied(t *testing.T) {
	env := newEnvWithPolicies(t)
	user, operator := env.Client, env.As(operatorUser, masters)
	item := func(fields string) string {
		return `{"kind":"WorkItem","metadata":{"name":"new"},"spec":{"title":"New",` + fields + `}}`
	}
	schedule := func(recurrence, template string) string {
		return `{"kind":"WorkItemSchedule","metadata":{"name":"new"},"spec":{"recurrence":{"cron":"0 9 1 */3 *"` + recurrence +
			`},"template":{"spec":{"title":"New"` + template + `}}}}`
	}
	withLabel := func(manifest, key string) string {
		return strings.Replace(manifest, `"name":"new"`, fmt.Sprintf(`"name":"new","labels":{%q:"true"}`, key), 1)
	}
	remind := func(before string) string { return fmt.Sprintf(`"reminders":[{"before":%q}]`, before) }
	const day, instant = `"dueDate":"2090-03-01",`, `"dueTime":"2090-03-01T09:00:00Z",`
	const weekend = `,"exclude":["SAT-SUN"]`
	const months, onExcluded = "write 3mo for months", "NextWorkingDay or PreviousWorkingDay"
	env.Eventually("the policy is enforced", framework.Soon, func() error {
		if err := tryCreation(env, item(day+remind("3m")))(t.Context(), user); err == nil || !strings.Contains(err.Error(), months) {
			return fmt.Errorf("creating an item with the reminder 3m: %w", err)
		}
		return nil
	})

	restored := map[string]string{v1alpha1.LabelRestoreName: "nightly"}
	storedItem := env.Item("stored", func(it *v1alpha1.WorkItem) {
		it.Labels = restored
		it.Spec = v1alpha1.WorkItemSpec{Title: "Stored", DueDate: "2090-03-01", Reminders: []v1alpha1.Reminder{{Before: "3m"}}}
	})
	storedSchedule := &v1alpha1.WorkItemSchedule{Name: "stored", Namespace: env.Namespace, Labels: restored}
	storedSchedule.Spec.Template.Spec.Title = "Stored"
	storedSchedule.Spec.Recurrence = &v1alpha1.Recurrence{Cron: "0 9 * * *", Exclude: []v1alpha1.ExcludedDate{"SAT-SUN", "01-01"}}
	if err := user.Create(t.Context(), storedSchedule); err != nil {
		t.Fatal(err)
	}
	exclude := func(fields string) string { return `{"spec":{"recurrence":{` + fields + `}}}` }
	runAttempts(t, []attempt{
		{"minutes with allDay", user, tryCreation(env, item(instant+`"allDay":true,`+remind("3m"))), months},
		{"minutes in a template", user, tryCreation(env, schedule("", `,"allDay":true,`+remind("3m"))), months},
		{"minutes in a class", user, tryCreation(env, `{"kind":"WorkItemClass","metadata":{"name":"new"},"spec":{`+remind("3m")+`}}`), months},
		{"a class without a spec", user, tryCreation(env, `{"kind":"WorkItemClass","metadata":{"name":"new"}}`), ""},
		{"minutes before a time", user, tryCreation(env, item(instant+remind("3m"))), ""},
		{"confirmed minutes", user, tryCreation(env, item(day+remind("0h3m"))), ""},
		{"half an hour", user, tryCreation(env, item(day+remind("30m"))), ""},
		{"months", user, tryCreation(env, item(day+remind("3mo"))), ""},
		{"the item of a stored template", operator, tryCreation(env, item(day+remind("3m"))), ""},
		{"running a stored template", user, tryCreation(env, withLabel(item(day+remind("3m")), v1alpha1.LabelSchedule)), ""},
		{"a team's stored settings", user, tryCreation(env, withLabel(item(day+remind("3m")), boarditem.Label)), ""},
		{"another date for stored minutes", user, patch(storedItem, `{"spec":{"dueDate":"2091-03-01"}}`), ""},
		{"other minutes", user, patch(storedItem, `{"spec":{`+remind("6m")+`}}`), "write 6mo for months"},
		{"an exclusion", user, tryCreation(env, schedule(weekend, "")), onExcluded},
		{"an exclusion that skips", user, tryCreation(env, schedule(weekend+`,"onExcluded":"Skip"`, "")), ""},
		{"another edit of a stored exclusion", user, patch(storedSchedule, exclude(`"cron":"0 8 * * *"`)), ""},
		{"one day less", user, patch(storedSchedule, exclude(`"exclude":["SAT-SUN"]`)), ""},
		{"one day more", user, patch(storedSchedule, exclude(`"exclude":["SAT-SUN","12-25"]`)), onExcluded},
		{"a choice", user, patch(storedSchedule, exclude(`"onExcluded":"NextWorkingDay"`)), ""},
		{"removing the choice", user, patch(storedSchedule, exclude(`"onExcluded":null`)), onExcluded},
	})
}
