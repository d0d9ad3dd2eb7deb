// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// The second release ignores spec.certificates, so it sees no data in Secrets. It must stall instead of withdrawing the items.
func TestRollbackKeepsTheItemsOfCertificates(t *testing.T) {
	binary := buildManager(t, secondRelease)
	env := framework.New(t) // The test is not parallel, because a planner reconciles the sources of all tests.
	certificate, key := pemtest.NewCertificate(t, "shop", time.Now().Add(40*day))
	env.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: "web"}, Type: corev1.SecretTypeTLS,
		StringData: map[string]string{"tls.crt": certificate, "tls.key": key},
	})
	src := &v1alpha1.WorkItemSource{ObjectMeta: metav1.ObjectMeta{Name: "tls-secrets"}, Spec: v1alpha1.WorkItemSourceSpec{
		Resource:          v1alpha1.SourceResource{Version: "v1", Resource: "secrets"},
		Certificates:      &v1alpha1.SourceCertificates{Namespaces: []v1alpha1.NamespaceName{v1alpha1.NamespaceName(env.Namespace)}},
		DueTimeExpression: "certificateExpiry(object.data['tls.crt'])",
	}}
	if err := env.Client.Create(t.Context(), src); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		deleteItems := env.Client.DeleteAllOf(ctx, &v1alpha1.WorkItem{}, client.InNamespace(env.Namespace))
		if err := errors.Join(deleteItems, env.Client.Delete(ctx, src)); err != nil {
			t.Error(err)
		}
	})
	var before *v1alpha1.WorkItem
	for _, step := range []struct{ binary, reason string }{
		{"", v1alpha1.ReasonReconciled}, {binary, v1alpha1.ReasonExpressionInvalid}, {"", v1alpha1.ReasonReconciled},
	} {
		flags := []string{"--controllers=source", "--watch-namespaces="}
		if step.binary == "" {
			flags = append(flags, "--read-tls-secrets")
		}
		planner := env.StartProcessWith(launch.Options{Binary: step.binary, Controllers: 1, Flags: flags})
		env.Eventually("the source reports "+step.reason, framework.Soon, func() error {
			if err := env.Client.Get(t.Context(), client.ObjectKeyFromObject(src), src); err != nil {
				return err
			}
			if ready := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionReady); ready == nil || ready.Reason != step.reason {
				return fmt.Errorf("its status is %+v", src.Status)
			}
			return nil
		})
		planner.Kill()
		item := env.GetItem(awaitPlannedItem(env, "web"))
		if before != nil && item.ResourceVersion != before.ResourceVersion {
			t.Errorf("%s has changed the item to %+v", planner.Name(), item.Spec)
		}
		before = item
	}
}
