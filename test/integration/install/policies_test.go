// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	operatorUser = "system:serviceaccount:" + system + ":workitem-operator"
	collector    = "system:serviceaccount:kube-system:generic-garbage-collector"
	masters      = "system:masters"
	// claimSuffix ends the name of an outbox, and so of its claim.
	claimSuffix = "-overdue-1-0a1b2c3d"
)

// attempt is a request by one user and its expected result.
type attempt struct {
	name  string
	actor client.Client
	do    func(ctx context.Context, c client.Client) error
	// wantError is a substring of the expected error, or empty if the request is allowed.
	wantError string
}

// runAttempts runs the attempts in order.
func runAttempts(t *testing.T, attempts []attempt) {
	t.Helper()
	for _, a := range attempts {
		t.Run(a.name, func(t *testing.T) {
			switch err := a.do(t.Context(), a.actor); {
			case a.wantError == "" && err != nil:
				t.Errorf("denied: %v", err)
			case a.wantError != "" && err == nil:
				t.Errorf("allowed, want an error containing %q", a.wantError)
			case a.wantError != "" && !strings.Contains(err.Error(), a.wantError):
				t.Errorf("denied with %v, want %q", err, a.wantError)
			}
		})
	}
}

// newEnvWithPolicies returns an environment whose API server enforces the admission policies.
func newEnvWithPolicies(t *testing.T) *framework.Env {
	t.Helper()
	env := framework.New(t)
	install(env)
	operator := env.As(operatorUser)
	// Each policy takes effect independently, shortly after it is created.
	ob := createOutbox(env)
	env.Eventually("the policies are enforced", framework.Soon, func() error {
		decided := ob.DeepCopy()
		decided.Annotations = map[string]string{v1alpha1.AnnotationDecision: "Replay"}
		for name, err := range map[string]error{
			"leases":    operator.Create(t.Context(), newLease(env.Namespace, "probe"), client.DryRunAll),
			"records":   env.Client.Status().Update(t.Context(), ob.DeepCopy(), client.DryRunAll),
			"decisions": env.Client.Update(t.Context(), decided, client.DryRunAll),
		} {
			if err == nil || !strings.Contains(err.Error(), "workitem-operator-"+name) {
				return fmt.Errorf("the policy %s is not enforced: %w", name, err)
			}
		}
		return nil
	})
	return env
}

// createOutbox creates an item and, as the operator's user, its outbox.
func createOutbox(env *framework.Env) *v1alpha1.NotificationOutbox {
	env.T.Helper()
	ob := newOutbox(env, env.Item("report"))
	if err := env.As(operatorUser).Create(env.T.Context(), ob); err != nil {
		env.T.Fatal("creating an outbox as the operator:", err)
	}
	return ob
}

// newOutbox returns the outbox for an item's first transition.
func newOutbox(env *framework.Env, item *v1alpha1.WorkItem) *v1alpha1.NotificationOutbox {
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "ops",
	}, time.Now())
	return wrappers.Desired(item, &in, env.NewProvider("ops"))
}

func newLease(namespace, name string) *coordinationv1.Lease {
	return &coordinationv1.Lease{Namespace: namespace, Name: name}
}

// newClaim returns the Lease with which the operator claims the outbox of the same name.
func newClaim(namespace, name string) *coordinationv1.Lease {
	ob := &v1alpha1.NotificationOutbox{Namespace: namespace, Name: name, UID: types.UID("b4a1")}
	return claim.New(ob, "a replica", time.Minute, time.Now())
}

func create(obj client.Object) func(context.Context, client.Client) error {
	return func(ctx context.Context, c client.Client) error { return c.Create(ctx, obj) }
}

func patch(obj client.Object, change string) func(context.Context, client.Client) error {
	return func(ctx context.Context, c client.Client) error {
		return c.Patch(ctx, obj.DeepCopyObject().(client.Object), client.RawPatch(types.MergePatchType, []byte(change))) //nolint:forcetypeassert // A copy is of the same type.
	}
}

func patchStatus(obj client.Object, change string) func(context.Context, client.Client) error {
	return func(ctx context.Context, c client.Client) error {
		return c.Status().Patch(ctx, obj.DeepCopyObject().(client.Object), client.RawPatch(types.MergePatchType, []byte(change))) //nolint:forcetypeassert // A copy is of the same type.
	}
}

func TestOperatorMayWriteOnlyItsOwnLeases(t *testing.T) {
	env := newEnvWithPolicies(t)
	operator := env.As(operatorUser, masters) // Any denial must come from admission, not RBAC.
	scheduler, foreign := newLease("kube-system", "kube-scheduler"), newLease(env.Namespace, "foreign"+claimSuffix)
	for _, existing := range []*coordinationv1.Lease{scheduler, foreign} {
		env.Create(existing)
	}
	env.Allow("workitem-operator-tools", rbacv1.PolicyRule{APIGroups: []string{"coordination.k8s.io"}, Resources: []string{"leases"}, Verbs: []string{"create"}})
	takeOver := func(l *coordinationv1.Lease) func(context.Context, client.Client) error {
		taken := newClaim(l.Namespace, l.Name)
		taken.ResourceVersion = l.ResourceVersion
		return func(ctx context.Context, c client.Client) error { return c.Update(ctx, taken) }
	}
	misnamed := newClaim(env.Namespace, "this"+claimSuffix)
	misnamed.Name = "that" + claimSuffix
	unlabelled := newClaim(env.Namespace, "unlabelled"+claimSuffix)
	unlabelled.Labels = nil
	mine := newClaim(env.Namespace, "mine"+claimSuffix)
	runAttempts(t, []attempt{
		{"a claim", operator, create(mine), ""},
		{"a renewal", operator, patch(mine, `{"spec":{"holderIdentity":"another replica"}}`), ""},
		{"removing the owner of a claim", operator, patch(mine, `{"metadata":{"ownerReferences":null}}`), "can only write its leader election Lease"},
		{"the election Lease", operator, create(newLease(system, "workitem-operator.workitem.dev")), ""},
		{"a namespaced manager's election Lease", operator, create(newLease(system, "0a1b2c3d.workitem-operator.workitem.dev")), ""},
		{"the election Lease elsewhere", operator, create(newLease(env.Namespace, "workitem-operator.workitem.dev")), "can only write its leader election Lease"},
		{"a Lease without an owner", operator, create(newLease(env.Namespace, "stray")), "can only write its leader election Lease"},
		{"a claim under another name", operator, create(misnamed), "can only write its leader election Lease"},
		{"a claim without the label", operator, create(unlabelled), "can only write its leader election Lease"},
		{"a foreign Lease", operator, takeOver(foreign), "must not take over a Lease"},
		{"a claim in kube-system", operator, create(newClaim("kube-system", "claim"+claimSuffix)), ""},
		{"a claim with a component's name", operator, create(newClaim("kube-system", "kube-controller-manager")), "can only write its leader election Lease"},
		{"a claim with a node's name", operator, create(newClaim("kube-node-lease", "pool-1-0a1b2c3d")), "can only write its leader election Lease"},
		{"a claim with another controller's name", operator, create(newClaim(env.Namespace, "cert-manager-controller")), "can only write its leader election Lease"},
		{"the scheduler's Lease", operator, takeOver(scheduler), "can only write its leader election Lease"},
		{"a Lease by a tenant's account with a similar name", env.As("system:serviceaccount:" + env.Namespace + ":workitem-operator-tools"), create(newLease(env.Namespace, "tools")), ""},
		{"the scheduler's Lease by the scheduler", env.As("system:kube-scheduler", masters), patch(scheduler, `{"spec":{"holderIdentity":"me"}}`), ""},
	})
}

// TestOperatorMayClaimTheOutboxOfEveryTransition takes the transitions from the CRD, so that it fails if the policy lacks
// a new one.
func TestOperatorMayClaimTheOutboxOfEveryTransition(t *testing.T) {
	env := newEnvWithPolicies(t)
	var transitions []v1alpha1.Transition
	for _, crd := range decodeAll[apiextensionsv1.CustomResourceDefinition](t, readInstallManifest(t), "CustomResourceDefinition") {
		for _, value := range crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["transition"].Enum {
			transitions = append(transitions, v1alpha1.Transition(strings.Trim(string(value.Raw), `"`)))
		}
	}
	if len(transitions) == 0 {
		t.Fatal("the CRDs list no transitions")
	}
	operator := env.As(operatorUser)
	for _, transition := range transitions {
		for _, id := range []intent.Identity{
			{WorkItemName: "a"},
			{WorkItemName: "example.com", Level: 8},
			{WorkItemName: strings.Repeat("a", 253), Detail: "12"},
			{WorkItemName: "a", Detail: intent.ReminderDetail(time.Hour, time.Unix(-1, 0))},
			intent.DeletionIdentity("a", "work-item:b4a1:status:Overdue:1:pager", 1, "pager"),
		} {
			id.Transition, id.Occurrence = transition, 10
			if err := operator.Create(t.Context(), newClaim("kube-system", id.Name()), client.DryRunAll); err != nil {
				t.Error(err)
			}
		}
	}
}

func TestOnlyOperatorMayWriteStatusAndCreateOutboxes(t *testing.T) {
	env := newEnvWithPolicies(t)
	admin, operator := env.As("root", masters), env.As(operatorUser)
	provider := env.NewProvider("ops")
	env.Create(provider)
	item, other := env.GetItem("report"), env.Item("other")
	ob := newOutbox(env, item)
	recorded := env.GetOutbox(ob.Name)
	const operatorOnly = "only the WorkItem operator can write the status"
	runAttempts(t, []attempt{
		{"an item's status by the operator", operator, func(ctx context.Context, c client.Client) error {
			item.Status.ObservedGeneration = item.Generation
			return c.Status().Update(ctx, item)
		}, ""},
		{"an item's status", admin, patchStatus(item, `{"status":{"phase":"Completed"}}`), operatorOnly},
		{"an outbox's status", admin, patchStatus(ob, `{"status":{"phase":"Sent"}}`), operatorOnly},
		{"a provider's status", admin, patchStatus(provider, `{"status":{"guarantee":"AtLeastOnce"}}`), operatorOnly},
		{"an outbox", admin, create(newOutbox(env, other)), "only the WorkItem operator can create a NotificationOutbox"},
		{"an item's spec", admin, patch(item, `{"spec":{"state":"Completed"}}`), ""},
		{"a provider's spec", admin, patch(provider, `{"spec":{"suspend":true}}`), ""},
		{"deleting an outbox", admin, func(ctx context.Context, c client.Client) error { return c.Delete(ctx, ob, client.DryRunAll) }, ""},
		{"an outbox by the operator", operator, create(newOutbox(env, other)), ""},
		{"an outbox's status by the operator", operator, func(ctx context.Context, c client.Client) error { return c.Status().Update(ctx, recorded) }, ""},
		{"deletion by the garbage collector", env.As(collector, masters), func(ctx context.Context, c client.Client) error { return c.Delete(ctx, ob) }, ""},
	})
}

func TestDecisionMustNameItsReasonAndAuthor(t *testing.T) {
	env := newEnvWithPolicies(t)
	ob := newOutbox(env, env.GetItem("report"))
	env.Bind("workitem-editor", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: "editors"})
	anna, ben, admin, operator := env.As("anna", "editors"), env.As("ben", "editors"), env.As("root", masters), env.As(operatorUser)
	decide := func(reason, by string) func(context.Context, client.Client) error {
		return patch(ob, fmt.Sprintf(`{"metadata":{"annotations":{%q:"Replay",%q:%q,%q:%q}}}`,
			v1alpha1.AnnotationDecision, v1alpha1.AnnotationDecisionReason, reason, v1alpha1.AnnotationDecisionBy, by))
	}
	const immutable = "must not be changed"
	runAttempts(t, []attempt{
		{"without a reason", anna, decide(" ", "anna"), "a decision requires a reason"},
		{"as another user", anna, decide("lost", "ben"), "must be your own user name, anna"},
		{"without an author", admin, patch(ob, `{"metadata":{"annotations":{"workitem.dev/decision":"Replay","workitem.dev/decision-reason":"lost"}}}`), "must be your own user name, root"},
		{"with a reason and a name", anna, decide("lost", "anna"), ""},
		{"another reason for anna's decision", ben, patch(ob, `{"metadata":{"annotations":{"workitem.dev/decision-reason":"late"}}}`), "must be your own user name, ben"},
		{"a note beside anna's decision", ben, patch(ob, `{"metadata":{"annotations":{"example.com/note":"seen"}}}`), ""},
		{"removal by the operator", operator, patch(ob, `{"metadata":{"annotations":{"workitem.dev/decision":null,"workitem.dev/decision-reason":null,"workitem.dev/decision-by":null}}}`), ""},
		{"owner removal", anna, patch(ob, `{"metadata":{"ownerReferences":null}}`), immutable},
		{"a finalizer", anna, patch(ob, `{"metadata":{"finalizers":["example.com/mine"]}}`), immutable},
		{"another item's label", anna, patch(ob, `{"metadata":{"labels":{"workitem.dev/workitem-uid":"other"}}}`), immutable},
		{"owner removal by the garbage collector", env.As(collector, masters), patch(ob, `{"metadata":{"ownerReferences":null}}`), ""},
	})
}

// TestEditorCannotReadSecretsOrChangeProviders checks the limits of the user-facing roles.
func TestEditorCannotReadSecretsOrChangeProviders(t *testing.T) {
	env := newEnvWithPolicies(t)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "hook"})
	for _, role := range []string{"viewer", "editor", "admin"} {
		env.Bind("workitem-"+role, rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: role})
	}
	viewer, editor, admin := env.As("viewer"), env.As("editor"), env.As("admin")
	secret := func(ctx context.Context, c client.Client) error {
		return c.Get(ctx, client.ObjectKey{Namespace: env.Namespace, Name: "hook"}, &corev1.Secret{})
	}
	provider, recorded := env.NewProvider("ops"), newOutbox(env, env.GetItem("report"))
	env.Create(provider)
	moved := patch(provider, `{"spec":{"webhook":{"url":"https://elsewhere.example.com"}}}`)
	const forbidden = "is forbidden: User"
	runAttempts(t, []attempt{
		{"a viewer reads a Secret", viewer, secret, forbidden},
		{"an editor reads a Secret", editor, secret, forbidden},
		{"an admin reads a Secret", admin, secret, forbidden},
		{"a viewer writes an item", viewer, create(env.NewItem("a")), forbidden},
		{"an editor writes an item", editor, create(env.NewItem("b")), ""},
		{"an editor creates a provider", editor, create(env.NewProvider("c")), forbidden},
		{"an editor changes a provider's URL", editor, moved, forbidden},
		{"an admin changes a provider's URL", admin, moved, ""},
		{"an editor deletes an outbox", editor, func(ctx context.Context, c client.Client) error { return c.Delete(ctx, recorded) }, forbidden},
	})
}
