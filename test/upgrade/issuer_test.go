// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"fmt"
	"maps"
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

const managedSecretsPreset = "cert-manager-secrets"

func TestPresetForManagedSecretsKeepsItsItemsThroughUpgradeAndRollback(t *testing.T) {
	binary, released := buildManager(t, previousRelease), framework.CheckOut(t, previousRelease)
	env := framework.New(t) // The test is not parallel, because a planner reconciles the sources of all tests.
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		deleteSource := env.Client.Delete(ctx, &v1alpha1.WorkItemSource{ObjectMeta: metav1.ObjectMeta{Name: managedSecretsPreset}})
		if err := errors.Join(deleteSource, env.Client.DeleteAllOf(ctx, &v1alpha1.WorkItem{}, client.InNamespace(env.Namespace))); err != nil {
			t.Error(err)
		}
	})
	now := time.Now()
	root := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Expiry: now.Add(900 * day)})
	oldRoot := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "old root", IsCA: true, Expiry: now.Add(-day)})
	issue := func(lifetime, left time.Duration, issuer *pemtest.Issued) string {
		request := pemtest.Request{CommonName: "web", Start: now.Add(left - lifetime), Expiry: now.Add(left), Issuer: issuer}
		return pemtest.IssueWithOpenSSL(t, request).Certificate
	}
	abandoned := issue(90*day, 5*day, root)
	selfSigned := issue(90*day, 5*day, nil)
	overdue := map[string]map[string]string{
		"no-ca":       {"tls.crt": abandoned},
		"invalid-ca":  {"tls.crt": abandoned, "ca.crt": "text"},
		"old-root":    {"tls.crt": abandoned, "ca.crt": oldRoot.Certificate + root.Certificate},
		"self-signed": {"tls.crt": selfSigned, "ca.crt": selfSigned},
	}
	for name, data := range overdue {
		createManagedSecret(env, name, data)
	}
	createManagedSecret(env, "short-lived", map[string]string{"tls.crt": issue(day, 8*time.Hour, root), "ca.crt": root.Certificate})
	objects := len(overdue) + 1
	env.Provider("chat", deliverytest.AlwaysStatus(200))
	flags := []string{"--controllers=source", "--watch-namespaces=", "--read-tls-secrets"}
	env.StartManager()
	planner := env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Controllers: 1, Flags: flags})
	syncManagedSecretsPreset(env, released, objects)
	for name := range overdue {
		env.AwaitReported(awaitPlannedItem(env, name), v1alpha1.NotificationSent, 1)
	}
	awaitPlannedItem(env, "short-lived")
	want := describeDeadlines(env)

	for _, next := range []launch.Options{
		{Name: "current", Controllers: 1, Flags: flags},
		{Name: "rolled-back", Binary: binary, Controllers: 1, Flags: flags},
	} {
		planner.Kill()
		createManagedSecret(env, next.Name, map[string]string{"tls.crt": ""}) // Its count shows that the next planner has run.
		objects++
		planner = env.StartProcessWith(next)
		syncManagedSecretsPreset(env, "../..", objects)
		if got := describeDeadlines(env); !maps.Equal(got, want) {
			t.Errorf("with the %s planner the items are %v, want %v", next.Name, got, want)
		}
	}
}

func createManagedSecret(env *framework.Env, name string, data map[string]string) {
	env.T.Helper()
	annotations := map[string]string{"cert-manager.io/certificate-name": name}
	env.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: name, Annotations: annotations},
		Type:       corev1.SecretTypeTLS, StringData: data, Data: map[string][]byte{"tls.key": {}},
	})
}

// syncManagedSecretsPreset applies the preset of a checkout, and waits until it has evaluated a number of objects without an error.
func syncManagedSecretsPreset(env *framework.Env, root string, objects int) {
	env.T.Helper()
	text, err := os.ReadFile(fmt.Sprintf("%s/config/sources/%s.yaml", root, managedSecretsPreset))
	if err != nil {
		env.T.Fatal(err)
	}
	_, source, _ := strings.Cut(string(text), "\n---\n")
	own := strings.NewReplacer("platform/team-chat", "chat", "certificates: {}", "certificates: {namespaces: ["+env.Namespace+"]}")
	flux.Kustomization{Client: env.Client}.Sync(env.T, own.Replace(source))
	awaitPreset(env, managedSecretsPreset, func(src *v1alpha1.WorkItemSource) bool {
		ready := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionReady)
		isReconciled := ready != nil && ready.Reason == v1alpha1.ReasonReconciled && ready.ObservedGeneration == src.Generation
		return isReconciled && int(src.Status.Objects) == objects && src.Status.Failed == 0
	})
}
