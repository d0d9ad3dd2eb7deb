// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// inYears returns a quoted time that is some years from now.
func inYears(n int) string { return time.Now().UTC().AddDate(n, 0, 0).Format(`"` + time.RFC3339 + `"`) }

func TestPauseWithAMistypedYearIsDenied(t *testing.T) {
	env := framework.New(t)
	install(env)
	env.Bind("workitem-editor", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "editor"})
	editor := env.As("editor")
	ancient := env.Item("ancient", wrappers.Due(time.Now().AddDate(-30, 0, 0)))
	lease := env.Item("lease", wrappers.Due(time.Now().AddDate(30, 0, 0)))
	restored := env.Item("restored", func(item *v1alpha1.WorkItem) {
		item.Spec.SnoozedUntil = wrappers.DueTime(time.Now().AddDate(45, 0, 0))
	})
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
		{"edit an item with a stored snooze", editor, patch(restored, `{"spec":{"title":"Another"}}`), ""},
		{"correct the stored snooze", editor, patch(restored, snooze(1)), ""},
	})
}
