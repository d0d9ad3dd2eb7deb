// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

func TestRestoredCertificateReopensItsCompletedItem(t *testing.T) {
	for _, replacementName := range []string{"shop", "another-name"} {
		t.Run(replacementName, func(t *testing.T) {
			env := framework.New(t)
			old := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "shop", Expiry: day(-1)})
			replacement := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: replacementName, Expiry: day(90)})
			applyTLSSecret(env, "web", old.Certificate, old.Key, nil)
			chat := env.Provider("chat", nil)
			env.StartManager()
			planner := startSources(env)
			applyPreset(env, "tls-secrets")
			name := awaitItems(env, "the certificate has an item", 1, nil)[0].Name
			env.AwaitCalls(chat, 1)
			env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
			env.EventuallyItem(name, "is completed", framework.Soon, hasPhase(v1alpha1.PhaseCompleted))

			applyTLSSecret(env, "web", replacement.Certificate, replacement.Key, nil)
			awaitItems(env, "the replacement has an item", 2, nil)
			planner.Stop()
			applyTLSSecret(env, "web", old.Certificate, old.Key, nil)
			startSources(env)
			awaitItems(env, "only the item of the restored certificate is open", 2, func(item *v1alpha1.WorkItem) bool {
				if item.Name == name {
					return item.Status.Phase == v1alpha1.PhaseOverdue
				}
				return item.Status.Phase == v1alpha1.PhaseCancelled
			})
			env.AwaitCalls(chat, 2)
		})
	}
}

func hasPhase(phase v1alpha1.WorkItemPhase) func(*v1alpha1.WorkItem) bool {
	return func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == phase }
}
