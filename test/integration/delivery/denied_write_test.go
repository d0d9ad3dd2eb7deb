// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"strings"
	"testing"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// denialMessage is the message of the admission policy.
const denialMessage = "exceeded quota: team-quota, requested: count=1, used: count=10, limited: count=10"

// denyCreation makes the API server deny the creation of some objects in the test's namespace, as a quota would. It
// returns once the policy is in effect.
func denyCreation(env *framework.Env, group, resource, expression string, probe client.Object) {
	env.T.Helper()
	name := "deny-" + env.Namespace
	fail := admissionregistrationv1.Fail
	policy := &admissionregistrationv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionregistrationv1.ValidatingAdmissionPolicySpec{
			FailurePolicy: &fail,
			MatchConstraints: &admissionregistrationv1.MatchResources{
				ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{{
					Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
					APIGroups:  []string{group}, APIVersions: []string{"*"}, Resources: []string{resource},
				}},
			},
			Validations: []admissionregistrationv1.Validation{{Expression: expression, Message: denialMessage}},
		},
	}
	env.Create(policy)
	binding := &admissionregistrationv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionregistrationv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName:        name,
			ValidationActions: []admissionregistrationv1.ValidationAction{admissionregistrationv1.Deny},
			MatchResources: &admissionregistrationv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"kubernetes.io/metadata.name": env.Namespace}},
			},
		},
	}
	env.Create(binding)
	env.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		for _, obj := range []client.Object{binding, policy} {
			if err := env.Client.Delete(ctx, obj); err != nil {
				env.T.Error("removing the admission policy:", err)
			}
		}
	})
	env.Eventually("the API server denies the request", framework.Later, func() error {
		err := env.Client.Create(env.T.Context(), probe.DeepCopyObject().(client.Object), client.DryRunAll)
		if err == nil {
			return errors.New("it is still allowed")
		}
		if !strings.Contains(err.Error(), denialMessage) {
			return err
		}
		return nil
	})
}

func TestDeniedOutboxCreationIsReportedAsACondition(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	probe := newProbeOutbox(env, "denied-probe")
	denyCreation(env, v1alpha1.GroupVersion.Group, "notificationoutboxes", "!object.spec.workItemRef.name.startsWith('denied')", probe)
	m := env.StartManager()
	env.Item("denied", wrappers.Notify("ops"))
	item := env.EventuallyItem("denied", "Stalled", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, v1alpha1.ConditionStalled).Reason == v1alpha1.ReasonOutboxRefused
	})
	if c := framework.Condition(item, v1alpha1.ConditionReady); c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, denialMessage) {
		t.Errorf("the condition Ready is %+v, want the API server's message", c)
	}
	if item.Status.Phase != v1alpha1.PhaseOverdue || item.Status.Notifications[0].Phase != v1alpha1.NotificationRecorded {
		t.Errorf("the item is %+v", item.Status)
	}
	if ev := env.EventuallyEvent(v1alpha1.KindWorkItem, "denied", v1alpha1.ReasonOutboxRefused); ev.Type != "Warning" {
		t.Errorf("the Event is %s", ev.Type)
	}
	env.Item("accepted", wrappers.Notify("ops"))
	env.AwaitReported("accepted", v1alpha1.NotificationSent, 1)
	if n := len(m.Wire.Requests(createOutbox.And(wire.BodyHas(`"name":"denied"`)))); n > 2 {
		t.Errorf("the create was tried %d times within seconds, want a slow retry", n)
	}
	if lines := m.ErrorLog(); len(lines) != 0 {
		t.Errorf("a denial was logged as an error: %v", lines)
	}
	wantCalls(t, provider, 1, 1)
}

// newProbeOutbox returns an outbox that passes schema validation.
func newProbeOutbox(env *framework.Env, item string) *v1alpha1.NotificationOutbox {
	it := env.NewItem(item)
	it.UID = "11111111-2222-3333-4444-555555555555"
	return desiredOutbox(env, it, 1)
}

func TestDeniedClaimIsReportedAsAConditionAndAWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	m := env.StartManager()
	denied := m.Wire.Inject(createLease, 0, wire.FailWith(403))
	env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	env.EventuallyOutbox(ob.Name, "the claim is denied", framework.Soon, framework.HasReason(v1alpha1.ReasonClaimRefused))
	for kind, name := range map[string]string{v1alpha1.KindNotificationOutbox: ob.Name, v1alpha1.KindWorkItem: "report"} {
		if ev := env.EventuallyEvent(kind, name, v1alpha1.ReasonClaimRefused); ev.Type != "Warning" || !strings.Contains(ev.Note, "denied the Lease") {
			t.Errorf("the Event on the %s is %s: %s", kind, ev.Type, ev.Note)
		}
	}
	env.EventuallyItem("report", "is Degraded", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return framework.Condition(item, v1alpha1.ConditionDegraded).Reason == v1alpha1.ReasonClaimRefused
	})
	env.Consistently("the retry is slow", 5*time.Second, func() error {
		if n := denied.Hits(); n > 2 {
			return errors.New("the claim is retried too often")
		}
		return nil
	})
	wantCalls(t, provider, 0, 0)
	denied.Remove()
	env.Skip(30 * time.Second) // The delay after a denial.
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	ob = env.GetOutbox(ob.Name)
	if ob.Status.Attempts != 1 {
		t.Errorf("a denied claim was counted: %d attempts", ob.Status.Attempts)
	}
	wantCalls(t, provider, 1, 1)
}
