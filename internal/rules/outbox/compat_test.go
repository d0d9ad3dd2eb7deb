// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSecretInvalidFromAWebhookOnlyVersionDoesNotBlockDelivery(t *testing.T) {
	t.Parallel()
	s := stageOverdue(wrappers.MakeProvider("hook", "ops").Type(v1alpha1.ProviderPagerDuty).Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretInvalid, "invalid"))
	f := outbox.Facts{Outbox: s.LastOutboxFor("hook"), Item: s.Item, Provider: s.Provider("hook"), Now: s.Now}
	if d := outbox.Decide(f); d.Action != outbox.Attempt {
		t.Errorf("with the status of the old version: got %+v", d)
	}
	f.Provider.Status.Correction = &v1alpha1.ProviderCorrection{}
	if d := outbox.Decide(f); !d.Cause.IsBlocking() {
		t.Errorf("with the status of this version: got %+v", d)
	}
}
