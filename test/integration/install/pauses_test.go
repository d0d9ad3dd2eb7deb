// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// inYears returns a quoted time that is some years from now.
func inYears(n int) string { return time.Now().UTC().AddDate(n, 0, 0).Format(`"` + time.RFC3339 + `"`) }

// tryCreation creates an object in a dry run. Its JSON needs no apiVersion and no namespace.
func tryCreation(env *framework.Env, manifest string) func(context.Context, client.Client) error {
	return func(ctx context.Context, c client.Client) error {
		obj := &unstructured.Unstructured{}
		if err := json.Unmarshal([]byte(manifest), &obj.Object); err != nil {
			return err
		}
		obj.SetAPIVersion(v1alpha1.GroupVersion.String())
		obj.SetNamespace(env.Namespace)
		return c.Create(ctx, obj, client.DryRunAll)
	}
}

func TestPauseWithAMistypedYearIsDenied(t *testing.T) {
	env := framework.New(t)
	install(env)
	env.Bind("workitem-editor", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "editor"})
	editor := env.As("editor")
	ancient := env.Item("ancient", wrappers.Due(time.Now().AddDate(-30, 0, 0)))
	lease := env.Item("lease", wrappers.Due(time.Now().AddDate(30, 0, 0)))
	restored := env.Item("restored", func(item *v1alpha1.WorkItem) {
		item.Labels = map[string]string{v1alpha1.LabelRestoreName: "nightly"}
		item.Spec.SnoozedUntil = wrappers.DueTime(time.Now().AddDate(45, 0, 0))
	})
	const item = `{"kind":"WorkItem","metadata":{"name":"new"},"spec":{"title":"New",%s}}`
	farDay := time.Now().AddDate(40, 0, 0).Format(`"dueDate":"` + time.DateOnly + `",`)
	snooze := func(years int) string { return `{"spec":{"snoozedUntil":` + inYears(years) + `}}` }
	acknowledge := func(years int) string {
		return fmt.Sprintf(`{"spec":{"acknowledgement":{"occurrence":1,"until":%s}}}`, inYears(years))
	}
	const tooLong = "check the year"
	env.Eventually("the policy is enforced", framework.Soon, func() error {
		raw := client.RawPatch(types.MergePatchType, []byte(snooze(45)))
		if err := editor.Patch(t.Context(), ancient.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), tooLong) {
			return fmt.Errorf("snoozing for 45 years: %w", err)
		}
		return nil
	})
	runAttempts(t, []attempt{
		{"snooze for 11 years", editor, patch(ancient, snooze(11)), tooLong},
		{"snooze for 10 years", editor, patch(ancient, snooze(10)), ""},
		{"acknowledge for 45 years", editor, patch(ancient, acknowledge(45)), tooLong},
		{"acknowledge for a year", editor, patch(ancient, acknowledge(1)), ""},
		{"snooze until a distant due time", editor, patch(lease, snooze(30)), ""},
		{"snooze long past it", editor, patch(lease, snooze(45)), tooLong},
		{"create a long snooze", editor, tryCreation(env, fmt.Sprintf(item, `"snoozedUntil":`+inYears(45))), tooLong},
		{"create a short snooze", editor, tryCreation(env, fmt.Sprintf(item, `"snoozedUntil":`+inYears(1))), ""},
		{"create a snooze until a distant day", editor, tryCreation(env, fmt.Sprintf(item, farDay+`"snoozedUntil":`+inYears(45))), ""},
		{"create a long acknowledgement", editor, tryCreation(env, fmt.Sprintf(item, `"acknowledgement":{"occurrence":1,"until":`+inYears(45)+`}`)), tooLong},
		{"edit an item with a stored snooze", editor, patch(restored, `{"spec":{"title":"Another"}}`), ""},
		{"correct the stored snooze", editor, patch(restored, snooze(1)), ""},
	})
}
