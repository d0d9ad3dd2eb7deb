// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

func TestUpgradedTLSPresetAnnouncesOnlyTheHiddenExpiries(t *testing.T) {
	binary, released := buildManager(t, thirdRelease), framework.CheckOut(t, thirdRelease)
	env := framework.New(t) // The test is not parallel, because a planner reconciles the sources of all tests.
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		deleteSource := env.Client.Delete(ctx, &v1alpha1.WorkItemSource{ObjectMeta: metav1.ObjectMeta{Name: "tls-secrets"}})
		if err := errors.Join(deleteSource, env.Client.DeleteAllOf(ctx, &v1alpha1.WorkItem{}, client.InNamespace(env.Namespace))); err != nil {
			t.Error(err)
		}
	})
	issue := func(name string, days int, issuer *pemtest.Issued) *pemtest.Issued {
		return pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: name, IsCA: issuer == nil, Issuer: issuer, Expiry: time.Now().AddDate(0, 0, days)})
	}
	expired, namesake := issue("Old Root", -90, nil), issue("shop", 3000, nil)
	for name, data := range map[string][2]string{
		"expired-root": {issue("shop", 5, expired).Certificate + expired.Certificate},
		"ignored-ca":   {issue("shop", 5, expired).Certificate, expired.Certificate},
		"same-subject": {issue("shop", 5, namesake).Certificate + namesake.Certificate},
	} {
		env.Create(&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: name}, Type: corev1.SecretTypeTLS,
			StringData: map[string]string{"tls.crt": data[0], "ca.crt": data[1], "tls.key": ""},
		})
	}
	syncPreset := func(root, reason string) {
		text, err := os.ReadFile(root + "/config/sources/tls-secrets.yaml")
		if err != nil {
			t.Fatal(err)
		}
		_, source, _ := strings.Cut(string(text), "\n---\n")
		own := strings.NewReplacer("platform/team-chat", "chat", "certificates: {}", "certificates: {namespaces: ["+env.Namespace+"]}")
		flux.Kustomization{Client: env.Client}.Sync(t, own.Replace(source))
		awaitPreset(env, "tls-secrets", func(src *v1alpha1.WorkItemSource) bool {
			ready := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionReady)
			return ready != nil && ready.Reason == reason && ready.ObservedGeneration == src.Generation
		})
	}
	chat := env.Provider("chat", deliverytest.AlwaysStatus(200))
	flags := []string{"--controllers=source", "--watch-namespaces=", "--read-tls-secrets"}
	env.StartManager()
	planner := env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Controllers: 1, Flags: flags})
	syncPreset(released, v1alpha1.ReasonReconciled)
	env.AwaitCalls(chat, 2)
	before := env.Items()
	syncPreset("../..", v1alpha1.ReasonExpressionInvalid)
	planner.Kill()

	env.StartProcessWith(launch.Options{Name: "current", Controllers: 1, Flags: flags})
	env.Eventually("each of five expiries has an item with one notification", framework.Soon, func() error {
		items := env.Items()
		for _, item := range items {
			n := item.Status.Notifications
			isCurrent := item.Annotations[v1alpha1.AnnotationCertificate] != "" && item.Status.ObservedGeneration == item.Generation
			if len(items) != 5 || !isCurrent || len(n) != 1 || n[0].Phase != v1alpha1.NotificationSent {
				return fmt.Errorf("of %d items, %s has the status %+v", len(items), item.Name, item.Status)
			}
		}
		return nil
	})
	for _, old := range before {
		isCorrected := strings.HasPrefix(old.Name, "same-subject")
		if spec := env.GetItem(old.Name).Spec; spec.State != v1alpha1.StateActive || spec.DueTime.Equal(old.Spec.DueTime) == isCorrected {
			t.Errorf("%s was due at %s, and now has the spec %+v", old.Name, old.Spec.DueTime, spec)
		}
	}
}
