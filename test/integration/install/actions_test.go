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

// TestResponderRoleAllowsOnlyActions tries what the role workitem-responder is for, and what
// it is to keep from those who have it.
func TestResponderRoleAllowsOnlyActions(t *testing.T) {
	env := framework.New(t)
	apply(env, readInstallManifest(t))
	for _, role := range []string{"responder", "editor"} {
		env.Bind("workitem-"+role, rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: role})
	}
	responder, editor := env.As("responder"), env.As("editor")
	item := env.Item("renew", wrappers.Notify("ops"))
	const actionsOnly, wrongUser = "you may only answer this WorkItem", "must be your own user name, responder"
	renamed := patch(item, `{"spec":{"title":"Another"}}`)
	for change, wantError := range map[string]string{`{"title":"x"}`: actionsOnly, `{"completion":{"by":"ada"}}`: wrongUser} {
		env.Eventually("the policies are in force", framework.Soon, func() error {
			raw := client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`))
			if err := responder.Patch(t.Context(), item.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), wantError) {
				return fmt.Errorf("%s: %w", change, err)
			}
			return nil
		})
	}
	runAttempts(t, []attempt{
		{"a snooze", responder, patch(item, `{"spec":{"snoozedUntil":"2099-01-01T09:00:00Z"}}`), ""},
		{"no snooze any more", responder, patch(item, `{"spec":{"snoozedUntil":null}}`), ""},
		{"done, with the evidence", responder, patch(item, `{"spec":{"state":"Completed","completion":{"by":"responder","note":"Serial 4711"}}}`), ""},
		{"another note to it", responder, patch(item, `{"spec":{"completion":{"note":"Serial 4712"}}}`), ""},
		{"evidence in another's name", responder, patch(item, `{"spec":{"completion":{"by":"ada"}}}`), wrongUser},
		{"somebody has it", responder, patch(item, `{"spec":{"acknowledgement":{"by":"responder","occurrence":1,"note":"Waiting"}}}`), ""},
		{"another note to that", responder, patch(item, `{"spec":{"acknowledgement":{"occurrence":1,"note":"Still waiting"}}}`), ""},
		{"an answer in another's name", responder, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), wrongUser},
		{"an editor in another's name", editor, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), "must be your own user name, editor"},
		{"nobody has it any more", responder, patch(item, `{"spec":{"acknowledgement":null}}`), ""},
		{"to do again", responder, patch(item, `{"spec":{"state":"Active","completion":null}}`), ""},
		{"another title", responder, renamed, actionsOnly},
		{"another due time", responder, patch(item, `{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`), actionsOnly},
		{"no due time", responder, patch(item, `{"spec":{"dueTime":null}}`), actionsOnly},
		{"somebody else is told", responder, patch(item, `{"spec":{"state":"Completed","notify":[]}}`), actionsOnly},
		{"a label", responder, patch(item, `{"metadata":{"labels":{"team":"sre"}}}`), actionsOnly},
		{"an annotation", responder, patch(item, `{"metadata":{"annotations":{"team":"sre"}}}`), actionsOnly},
		{"the whole item", responder, func(ctx context.Context, c client.Client) error { return c.Update(ctx, item.DeepCopy()) }, "is forbidden: User"},
		{"another title by an editor", editor, renamed, ""},
	})
}

// TestActionPageMayOnlyWriteActions tries everything that the page could do with its rights if it were not the
// operator's own program.
func TestActionPageMayOnlyWriteActions(t *testing.T) {
	env := framework.New(t)
	apply(env, readInstallManifest(t))
	apply(env, build(t, "config/answers/rbac"))
	page, admin := env.As("system:serviceaccount:"+system+":workitem-operator-answers"), env.As("admin", masters)
	item, done := env.Item("renew", wrappers.Notify("ops")), env.Item("done")
	const actionsOnly, link, forbidden = "you may only answer this WorkItem", "by must begin with link:", "is forbidden: User"
	env.Eventually("the policies are in force", framework.Soon, func() error {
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
		{"somebody has it", page, patch(item, `{"spec":{"acknowledgement":{"by":"link:platform/pager","occurrence":1}}}`), ""},
		{"a snooze", page, patch(item, `{"spec":{"snoozedUntil":"2099-01-01T09:00:00Z"}}`), ""},
		{"done", page, patch(done, completed("link:pager")), ""},
		{"done, although somebody said so before", page, patch(done, completed("link:chat")), link},
		{"done, without a word of who", page, patch(item, `{"spec":{"state":"Completed"}}`), link},
		{"done, in the name of a user", page, patch(item, `{"spec":{"state":"Completed","completion":{"by":"ada"}}}`), link},
		{"an answer in the name of a user", page, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), link},
		{"nobody has it any more", page, patch(item, `{"spec":{"acknowledgement":null}}`), link},
		{"cancelled", page, patch(item, `{"spec":{"state":"Cancelled"}}`), link},
		{"to do again", page, patch(done, `{"spec":{"state":"Active"}}`), link},
		{"another title", page, patch(item, `{"spec":{"title":"Another"}}`), actionsOnly},
		{"another due time", page, patch(item, `{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`), actionsOnly},
		{"somebody else is told", page, patch(item, `{"spec":{"notify":[]}}`), actionsOnly},
		{"an annotation", page, patch(item, `{"metadata":{"annotations":{"team":"sre"}}}`), actionsOnly},
		{"the status", page, patchStatus(item, `{"status":{"phase":"Open"}}`), forbidden},
		{"the whole item", page, func(ctx context.Context, c client.Client) error { return c.Update(ctx, item.DeepCopy()) }, forbidden},
		{"all items", page, func(ctx context.Context, c client.Client) error { return c.List(ctx, &v1alpha1.WorkItemList{}) }, forbidden},
		{"an outbox", page, read(&v1alpha1.NotificationOutbox{}), forbidden},
		{"a provider", page, read(&v1alpha1.NotificationProvider{}), forbidden},
		{"a Secret", page, read(&corev1.Secret{}), forbidden},
		{"no item any more", page, func(ctx context.Context, c client.Client) error { return c.Delete(ctx, item.DeepCopy()) }, forbidden},
		{"an answer of the page by a user", admin, patch(item, `{"spec":{"acknowledgement":{"by":"link:pager","occurrence":1,"note":"x"}}}`), "must be your own user name, admin"},
	})
}

// TestActionByKubectlReturnsAWarning looks at what somebody reads who answers in a way that Flux
// undoes.
func TestActionByKubectlReturnsAWarning(t *testing.T) {
	env := framework.New(t)
	apply(env, readInstallManifest(t))
	env.Item("renew")
	patchItem := func(change string, flags ...string) string {
		out, err := env.Kubectl("", append([]string{"patch", "workitems.workitem.dev", "renew", "-n", env.Namespace, "--type=merge", "--dry-run=server", "-p", change}, flags...)...)
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return out
	}
	const warning = "if Flux deploys this WorkItem, it undoes this change"
	env.Eventually("the warning", framework.Soon, func() error {
		if out := patchItem(`{"spec":{"state":"Completed"}}`); !strings.Contains(out, warning) {
			return fmt.Errorf("kubectl writes %s", out)
		}
		return nil
	})
	if out := patchItem(`{"spec":{"acknowledgement":{"occurrence":1}}}`); !strings.Contains(out, warning) {
		t.Errorf("an acknowledgement is not warned of: %s", out)
	}
	for name, out := range map[string]string{
		"the plugin's name": patchItem(`{"spec":{"state":"Completed"}}`, "--field-manager=workitem-cli"),
		"no answer":         patchItem(`{"spec":{"title":"Another"}}`),
	} {
		if strings.Contains(out, warning) {
			t.Errorf("%s is warned of: %s", name, out)
		}
	}
}
