// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDeniedClaimGetsTheAdviceForItsCause(t *testing.T) {
	t.Parallel()
	const policy = `leases.coordination.k8s.io "x" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p' denied request: `
	for cause, tc := range map[string]struct{ denial, wantDo, wantCommand string }{
		"a quota":                 {`leases.coordination.k8s.io "x" is forbidden: exceeded quota: objects`, "ResourceQuota", "kubectl -n ops describe resourcequota"},
		"RBAC":                    {`leases.coordination.k8s.io is forbidden: User "u" cannot create resource "leases"`, "RBAC", ""},
		"a policy":                {policy + "no", "admission policy", ""},
		"a webhook":               {`admission webhook "validate.kyverno.svc" denied the request`, "admission policy", ""},
		"an unrelated Lease":      {policy + "the WorkItem operator must not take over a Lease that is not a claim", "unrelated Lease", "kubectl -n ops get lease renew-overdue-1-"},
		"a terminating namespace": {"unable to create new content in namespace ops because it is being terminated", "namespace is being deleted", ""},
	} {
		for situation, provider := range map[string]string{"own provider": "hook", "shared provider": "platform/hook", "completed item": "hook"} {
			t.Run(cause+", "+situation, func(t *testing.T) {
				t.Parallel()
				item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify(provider).Obj()
				s := stage.New(noon, item, makeWebhookProvider().Obj(), wrappers.MakeProvider("hook", "platform").Obj()).Reconcile()
				ob := s.LastOutboxFor(provider)
				ob.Status = outbox.RecordBlocked(ob, makeWebhookProvider().Obj(), outbox.Decision{
					Action: outbox.Wait, Cause: outbox.CauseClaimRefused, Message: conditions.ClaimDenied.With(tc.denial),
				}, noon)
				if situation == "completed item" {
					s.Item.Spec.State = v1alpha1.StateCompleted
				}
				got := getFinding(t, explain.Build(&s.Snapshot), provider+"/overdue-1")
				if got.State != explain.State(v1alpha1.ReasonClaimRefused) || !strings.Contains(got.Do, tc.wantDo) || !strings.HasPrefix(got.Command, tc.wantCommand) {
					t.Errorf("got %+v, want advice about %q and the command %q", got, tc.wantDo, tc.wantCommand)
				}
			})
		}
	}
}
