// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestResponderRoleAllowsOnlyActions checks which writes the workitem-responder role allows and denies.
func TestResponderRoleAllowsOnlyActions(t *testing.T) {
	env := framework.New(t)
	install(env)
	for _, role := range []string{"responder", "editor"} {
		env.Bind("workitem-"+role, rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: role})
	}
	responder, editor := env.As("responder"), env.As("editor")
	item := env.Item("renew", wrappers.Notify("ops"))
	const actionsOnly, wrongUser = "requires the workitem-editor role", "must be your own user name, responder"
	renamed := patch(item, `{"spec":{"title":"Another"}}`)
	for change, wantError := range map[string]string{`{"title":"x"}`: actionsOnly, `{"completion":{"by":"ada"}}`: wrongUser} {
		env.Eventually("the policies are enforced", framework.Soon, func() error {
			raw := client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`))
			if err := responder.Patch(t.Context(), item.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), wantError) {
				return fmt.Errorf("%s: %w", change, err)
			}
			return nil
		})
	}
	runAttempts(t, []attempt{
		{"snooze", responder, patch(item, `{"spec":{"snoozedUntil":`+inYears(1)+`}}`), ""},
		{"remove the snooze", responder, patch(item, `{"spec":{"snoozedUntil":null}}`), ""},
		{"complete with a note", responder, patch(item, `{"spec":{"state":"Completed","completion":{"by":"responder","note":"Serial 4711"}}}`), ""},
		{"change the completion note", responder, patch(item, `{"spec":{"completion":{"note":"Serial 4712"}}}`), ""},
		{"complete as another user", responder, patch(item, `{"spec":{"completion":{"by":"ada"}}}`), wrongUser},
		{"acknowledge", responder, patch(item, `{"spec":{"acknowledgement":{"by":"responder","occurrence":1,"note":"Waiting"}}}`), ""},
		{"change the acknowledgement note", responder, patch(item, `{"spec":{"acknowledgement":{"occurrence":1,"note":"Still waiting"}}}`), ""},
		{"acknowledge as another user", responder, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), wrongUser},
		{"an editor acknowledges as another user", editor, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), "must be your own user name, editor"},
		{"remove the acknowledgement", responder, patch(item, `{"spec":{"acknowledgement":null}}`), ""},
		{"reopen", responder, patch(item, `{"spec":{"state":"Active","completion":null}}`), ""},
		{"cancel with a note", responder, patch(item, `{"spec":{"state":"Cancelled","lastAction":{"type":"Cancelled","by":"responder"}}}`), ""},
		{"cancel as another user", responder, patch(item, `{"spec":{"lastAction":{"by":"ada"}}}`), wrongUser},
		{"an editor changes another user's note", editor, patch(item, `{"spec":{"lastAction":{"note":"x"}}}`), "must be your own user name, editor"},
		{"change the title", responder, renamed, actionsOnly},
		{"change the due time", responder, patch(item, `{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`), actionsOnly},
		{"remove the due time", responder, patch(item, `{"spec":{"dueTime":null}}`), actionsOnly},
		{"change the providers", responder, patch(item, `{"spec":{"state":"Completed","notify":[]}}`), actionsOnly},
		{"add a label", responder, patch(item, `{"metadata":{"labels":{"team":"sre"}}}`), actionsOnly},
		{"add an annotation", responder, patch(item, `{"metadata":{"annotations":{"team":"sre"}}}`), actionsOnly},
		{"update the item", responder, func(ctx context.Context, c client.Client) error { return c.Update(ctx, item.DeepCopy()) }, "is forbidden: User"},
		{"an editor changes the title", editor, renamed, ""},
	})
}

// TestActionPageMayOnlyWriteActions checks what the ServiceAccount of the answer page could do if the page were
// compromised.
func TestActionPageMayOnlyWriteActions(t *testing.T) {
	env := framework.New(t)
	install(env)
	apply(env, build(t, "config/answers/rbac"))
	page, admin := env.As("system:serviceaccount:"+system+":workitem-operator-answers"), env.As("admin", masters)
	item, done := env.Item("renew", wrappers.Notify("ops")), env.Item("done")
	const actionsOnly, link, forbidden = "requires the workitem-editor role", "the by field must start with link:", "is forbidden: User"
	env.Eventually("the policies are enforced", framework.Soon, func() error {
		for change, wantError := range map[string]string{`{"title":"x"}`: actionsOnly, `{"state":"Cancelled"}`: link} {
			raw := client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`))
			if err := page.Patch(t.Context(), item.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), wantError) {
				return fmt.Errorf("%s: %w", change, err)
			}
		}
		return nil
	})
	read := func(obj client.Object) func(context.Context, client.Client) error {
		return func(ctx context.Context, c client.Client) error {
			return c.Get(ctx, client.ObjectKeyFromObject(item), obj)
		}
	}
	completed := func(by string) string {
		return fmt.Sprintf(`{"spec":{"state":"Completed","completion":{"by":%q,"note":"Ada","dueTime":%q}}}`, by, done.Spec.DueTime.UTC().Format(time.RFC3339))
	}
	runAttempts(t, []attempt{
		{"read the item", page, read(&v1alpha1.WorkItem{}), ""},
		{"acknowledge", page, patch(item, `{"spec":{"acknowledgement":{"by":"link:platform/pager","occurrence":1}}}`), ""},
		{"release", page, patch(item, `{"spec":{"acknowledgement":{"occurrence":1,"until":"2020-01-01T09:00:00Z"}}}`), ""},
		{"snooze", page, patch(item, `{"spec":{"snoozedUntil":`+inYears(1)+`}}`), ""},
		{"attribute a snooze", page, patch(item, `{"spec":{"lastAction":{"type":"Snoozed","by":"link:pager"}}}`), ""},
		{"attribute a snooze to a user", page, patch(item, `{"spec":{"lastAction":{"type":"Snoozed","by":"ada"}}}`), link},
		{"attribute another action", page, patch(item, `{"spec":{"lastAction":{"type":"Assigned","by":"link:pager"}}}`), link},
		{"complete", page, patch(done, completed("link:pager")), ""},
		{"complete an already completed item", page, patch(done, completed("link:chat")), link},
		{"complete without an author", page, patch(item, `{"spec":{"state":"Completed"}}`), link},
		{"complete as a user", page, patch(item, `{"spec":{"state":"Completed","completion":{"by":"ada"}}}`), link},
		{"acknowledge as a user", page, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), link},
		{"remove the acknowledgement", page, patch(item, `{"spec":{"acknowledgement":null}}`), link},
		{"cancel", page, patch(item, `{"spec":{"state":"Cancelled"}}`), link},
		{"reopen", page, patch(done, `{"spec":{"state":"Active"}}`), link},
		{"change the title", page, patch(item, `{"spec":{"title":"Another"}}`), actionsOnly},
		{"change the due time", page, patch(item, `{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`), actionsOnly},
		{"change the providers", page, patch(item, `{"spec":{"notify":[]}}`), actionsOnly},
		{"add an annotation", page, patch(item, `{"metadata":{"annotations":{"team":"sre"}}}`), actionsOnly},
		{"write the status", page, patchStatus(item, `{"status":{"phase":"Open"}}`), forbidden},
		{"update the item", page, func(ctx context.Context, c client.Client) error { return c.Update(ctx, item.DeepCopy()) }, forbidden},
		{"list items", page, func(ctx context.Context, c client.Client) error { return c.List(ctx, &v1alpha1.WorkItemList{}) }, forbidden},
		{"read an outbox", page, read(&v1alpha1.NotificationOutbox{}), forbidden},
		{"read a provider", page, read(&v1alpha1.NotificationProvider{}), forbidden},
		{"read a Secret", page, read(&corev1.Secret{}), forbidden},
		{"delete the item", page, func(ctx context.Context, c client.Client) error { return c.Delete(ctx, item.DeepCopy()) }, forbidden},
		{"a user acknowledges as the page", admin, patch(item, `{"spec":{"acknowledgement":{"by":"link:pager","occurrence":1,"note":"x"}}}`), "must be your own user name, admin"},
	})
}

// TestActionByKubectlReturnsAWarning checks the warning for an action written with a field manager that Flux reverts.
func TestActionByKubectlReturnsAWarning(t *testing.T) {
	env := framework.New(t)
	install(env)
	env.Item("renew")
	patchItem := func(change string, flags ...string) string {
		out, err := env.Kubectl("", append([]string{"patch", "workitems.workitem.dev", "renew", "-n", env.Namespace, "--type=merge", "--dry-run=server", "-p", change}, flags...)...)
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return out
	}
	const warning = "if Flux manages this WorkItem, it will revert this change"
	env.Eventually("the warning", framework.Soon, func() error {
		if out := patchItem(`{"spec":{"state":"Completed"}}`); !strings.Contains(out, warning) {
			return fmt.Errorf("kubectl printed %s", out)
		}
		return nil
	})
	if out := patchItem(`{"spec":{"acknowledgement":{"occurrence":1}}}`); !strings.Contains(out, warning) {
		t.Errorf("no warning for an acknowledgement: %s", out)
	}
	for name, out := range map[string]string{
		"the plugin's field manager": patchItem(`{"spec":{"state":"Completed"}}`, "--field-manager=workitem-cli"),
		"a title change":             patchItem(`{"spec":{"title":"Another"}}`),
	} {
		if strings.Contains(out, warning) {
			t.Errorf("unexpected warning for %s: %s", name, out)
		}
	}
}
