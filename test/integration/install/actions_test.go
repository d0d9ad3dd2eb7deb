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
	apply(env, released(t))
	for _, role := range []string{"responder", "editor"} {
		env.Bind("workitem-"+role, rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: role})
	}
	responder, editor := env.As("responder"), env.As("editor")
	item := env.Item("renew", wrappers.Notify("ops"))
	const only, othersName = "you may only answer this WorkItem", "must be your own user name, responder"
	renamed := patch(item, `{"spec":{"title":"Another"}}`)
	for change, refusal := range map[string]string{`{"title":"x"}`: only, `{"completion":{"by":"ada"}}`: othersName} {
		env.Eventually("the policies are in force", framework.Soon, func() error {
			raw := client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`))
			if err := responder.Patch(t.Context(), item.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), refusal) {
				return fmt.Errorf("%s: %w", change, err)
			}
			return nil
		})
	}
	try(t, []attempt{
		{"a snooze", responder, patch(item, `{"spec":{"snoozedUntil":"2099-01-01T09:00:00Z"}}`), ""},
		{"no snooze any more", responder, patch(item, `{"spec":{"snoozedUntil":null}}`), ""},
		{"done, with the evidence", responder, patch(item, `{"spec":{"state":"Completed","completion":{"by":"responder","note":"Serial 4711"}}}`), ""},
		{"another note to it", responder, patch(item, `{"spec":{"completion":{"note":"Serial 4712"}}}`), ""},
		{"evidence in another's name", responder, patch(item, `{"spec":{"completion":{"by":"ada"}}}`), othersName},
		{"somebody has it", responder, patch(item, `{"spec":{"acknowledgement":{"by":"responder","occurrence":1,"note":"Waiting"}}}`), ""},
		{"another note to that", responder, patch(item, `{"spec":{"acknowledgement":{"occurrence":1,"note":"Still waiting"}}}`), ""},
		{"an answer in another's name", responder, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), othersName},
		{"an editor in another's name", editor, patch(item, `{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`), "must be your own user name, editor"},
		{"nobody has it any more", responder, patch(item, `{"spec":{"acknowledgement":null}}`), ""},
		{"to do again", responder, patch(item, `{"spec":{"state":"Active","completion":null}}`), ""},
		{"another title", responder, renamed, only},
		{"another due time", responder, patch(item, `{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`), only},
		{"no due time", responder, patch(item, `{"spec":{"dueTime":null}}`), only},
		{"somebody else is told", responder, patch(item, `{"spec":{"state":"Completed","notify":[]}}`), only},
		{"a label", responder, patch(item, `{"metadata":{"labels":{"team":"sre"}}}`), only},
		{"an annotation", responder, patch(item, `{"metadata":{"annotations":{"team":"sre"}}}`), only},
		{"the whole item", responder, func(ctx context.Context, c client.Client) error { return c.Update(ctx, item.DeepCopy()) }, "is forbidden: User"},
		{"another title by an editor", editor, renamed, ""},
	})
}

// TestActionPageMayOnlyWriteActions tries everything that the page could do with its rights if it were not the
// operator's own program.
func TestActionPageMayOnlyWriteActions(t *testing.T) {
	env := framework.New(t)
	apply(env, released(t))
	apply(env, build(t, "config/answers/rbac"))
	page, admin := env.As("system:serviceaccount:"+system+":workitem-operator-answers"), env.As("admin", masters)
	item, done := env.Item("renew", wrappers.Notify("ops")), env.Item("done")
	const only, link, forbidden = "you may only answer this WorkItem", "by must begin with link:", "is forbidden: User"
	env.Eventually("the policies are in force", framework.Soon, func() error {
		for change, refusal := range map[string]string{`{"title":"x"}`: only, `{"state":"Cancelled"}`: link} {
			raw := client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`))
			if err := page.Patch(t.Context(), item.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), refusal) {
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
	try(t, []attempt{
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
		{"another title", page, patch(item, `{"spec":{"title":"Another"}}`), only},
		{"another due time", page, patch(item, `{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`), only},
		{"somebody else is told", page, patch(item, `{"spec":{"notify":[]}}`), only},
		{"an annotation", page, patch(item, `{"metadata":{"annotations":{"team":"sre"}}}`), only},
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
	apply(env, released(t))
	env.Item("renew")
	answer := func(change string, flags ...string) string {
		out, err := env.Kubectl("", append([]string{"patch", "workitems.workitem.dev", "renew", "-n", env.Namespace, "--type=merge", "--dry-run=server", "-p", change}, flags...)...)
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return out
	}
	const warning = "if Flux deploys this WorkItem, it undoes this change"
	env.Eventually("the warning", framework.Soon, func() error {
		if out := answer(`{"spec":{"state":"Completed"}}`); !strings.Contains(out, warning) {
			return fmt.Errorf("kubectl writes %s", out)
		}
		return nil
	})
	if out := answer(`{"spec":{"acknowledgement":{"occurrence":1}}}`); !strings.Contains(out, warning) {
		t.Errorf("an acknowledgement is not warned of: %s", out)
	}
	for name, out := range map[string]string{
		"the plugin's name": answer(`{"spec":{"state":"Completed"}}`, "--field-manager=workitem-cli"),
		"no answer":         answer(`{"spec":{"title":"Another"}}`),
	} {
		if strings.Contains(out, warning) {
			t.Errorf("%s is warned of: %s", name, out)
		}
	}
}
