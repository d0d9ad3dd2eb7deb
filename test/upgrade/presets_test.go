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

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/certmanager"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const certificateCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: certificates.cert-manager.io}
spec:
  group: cert-manager.io
  scope: Namespaced
  names: {kind: Certificate, plural: certificates}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`

// The planner and the presets can be upgraded in either order.
func TestUpgradedPresetsNotifyNoOneAgain(t *testing.T) {
	binary, released := buildManager(t, thirdRelease), framework.CheckOut(t, thirdRelease)
	env := framework.New(t) // The test is not parallel, because a planner reconciles the sources of all tests.
	flux.Kustomization{Client: env.Client}.Sync(t, certificateCRD)
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		deleteSources := env.Client.DeleteAllOf(ctx, &v1alpha1.WorkItemSource{}, client.HasLabels{"kustomize.toolkit.fluxcd.io/name"})
		if err := errors.Join(deleteSources, env.Client.DeleteAllOf(ctx, &v1alpha1.WorkItem{}, client.InNamespace(env.Namespace))); err != nil {
			t.Error(err)
		}
	})
	chat := env.Provider("chat", deliverytest.AlwaysStatus(200))
	certificates := map[string]*certmanager.Certificate{
		"short": newFailingCertificate(90 * day), "long": newFailingCertificate(360 * day), "completed": newFailingCertificate(90 * day),
		"disabled": newIssuedCertificate(90*day, 70*day), "healthy": newIssuedCertificate(90*day, day),
		"never-issued": certmanager.NewCertificate(time.Now().Add(-day), 90*day),
	}
	certificates["disabled"].DisableRenewal()
	certificates["never-issued"].Sync()
	for name, c := range certificates {
		createCertificate(env, name, c)
		writeCertificateStatus(env, name, c)
	}
	startReleased := func(name string) *framework.Process {
		return env.StartProcessWith(launch.Options{
			Name: name, Binary: binary, Controllers: 1, Flags: []string{"--controllers=source", "--watch-namespaces="},
		})
	}
	startCurrent := func() *framework.Manager {
		return env.StartManager(framework.Run(options.Source), framework.WatchAllNamespaces)
	}
	env.StartManager()
	planner := startReleased("released")
	syncCertificatePresets(env, released, v1alpha1.ReasonReconciled)
	for _, name := range []string{"short", "long", "completed", "disabled"} {
		env.AwaitReported(awaitPlannedItem(env, name), v1alpha1.NotificationSent, 1)
	}
	env.ChangeItem(awaitPlannedItem(env, "completed"), func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	want := describeDeadlines(env)
	planner.Kill()

	current := startCurrent()
	createCertificate(env, "unseen", certmanager.NewCertificate(time.Now(), 90*day)) // Its count shows that this planner has run.
	for _, name := range []string{"certificates", "short-certificates"} {
		awaitPreset(env, name, func(src *v1alpha1.WorkItemSource) bool { return int(src.Status.Objects) == len(certificates)+1 })
	}
	current.Stop()
	planner = startReleased("rolled-back")
	syncCertificatePresets(env, "../..", v1alpha1.ReasonExpressionInvalid)
	planner.Kill()
	if got := describeDeadlines(env); !maps.Equal(got, want) {
		t.Fatalf("with mixed versions the items are %v, want %v", got, want)
	}

	startCurrent()
	syncCertificatePresets(env, "../..", v1alpha1.ReasonReconciled)
	neverIssued := awaitPlannedItem(env, "never-issued")
	env.AwaitReported(neverIssued, v1alpha1.NotificationSent, 1)
	for _, name := range []string{"completed", "short", "long"} {
		certificates[name].DeleteSecret()
		writeCertificateStatus(env, name, certificates[name])
	}
	for _, name := range []string{"short", "long"} {
		env.EventuallyItem(awaitPlannedItem(env, name), "reports the missing certificate", framework.Soon, func(item *v1alpha1.WorkItem) bool {
			return strings.Contains(item.Spec.Title, "missing")
		})
	}
	got := describeDeadlines(env)
	delete(got, neverIssued)
	delete(got, awaitPlannedItem(env, "unseen"))
	if !maps.Equal(got, want) {
		t.Errorf("after the upgrade the items are %v, want %v", got, want)
	}
	var overdue int
	for _, call := range chat.Calls() {
		if call.NthForKey == 1 && strings.Contains(string(call.Body), "dev.workitem.overdue.v1") {
			overdue++
		}
	}
	if overdue != 5 {
		t.Errorf("got %d Overdue notifications, want one for each of 5 Certificates", overdue)
	}
}

func newIssuedCertificate(lifetime, age time.Duration) *certmanager.Certificate {
	c := certmanager.NewCertificate(time.Now().Add(-age), lifetime)
	c.Sync()
	c.Issue()
	return c
}

// newFailingCertificate returns a Certificate whose renewal began 7 hours ago, and whose fourth attempt has just failed.
func newFailingCertificate(lifetime time.Duration) *certmanager.Certificate {
	c := newIssuedCertificate(lifetime, lifetime*2/3+7*time.Hour)
	for _, backoff := range []time.Duration{lifetime * 2 / 3, time.Hour, 2 * time.Hour, 4 * time.Hour} {
		c.Advance(backoff)
		c.Sync()
		c.Fail()
	}
	return c
}

func createCertificate(env *framework.Env, name string, c *certmanager.Certificate) {
	env.T.Helper()
	object := c.Object()
	object.Object["metadata"] = map[string]any{"namespace": env.Namespace, "name": name}
	env.Eventually("the new CRD accepts "+name, framework.Soon, func() error { return env.Client.Create(env.T.Context(), object) })
}

func writeCertificateStatus(env *framework.Env, name string, c *certmanager.Certificate) {
	env.T.Helper()
	framework.ChangeStatus(env, c.Object(), name, func(stored *unstructured.Unstructured) { stored.Object["status"] = c.Object().Object["status"] })
}

// syncCertificatePresets applies the certificate presets of a checkout, and waits for the reason of their Ready condition.
func syncCertificatePresets(env *framework.Env, root, reason string) {
	env.T.Helper()
	text, err := os.ReadFile(root + "/config/sources/certificates.yaml")
	if err != nil {
		env.T.Fatal(err)
	}
	_, sources, _ := strings.Cut(string(text), "\n---\n") // The planners of this test need no ClusterRole.
	flux.Kustomization{Client: env.Client}.Sync(env.T, strings.ReplaceAll(sources, "platform/team-chat", "chat"))
	for _, name := range []string{"certificates", "short-certificates"} {
		awaitPreset(env, name, func(src *v1alpha1.WorkItemSource) bool {
			ready := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionReady)
			return ready != nil && ready.Reason == reason && ready.ObservedGeneration == src.Generation
		})
	}
}

func awaitPreset(env *framework.Env, name string, isDone func(*v1alpha1.WorkItemSource) bool) {
	env.T.Helper()
	env.Eventually("the source "+name+" is reconciled", framework.Later, func() error {
		src := &v1alpha1.WorkItemSource{}
		if err := env.Client.Get(env.T.Context(), client.ObjectKey{Name: name}, src); err != nil {
			return err
		}
		if !isDone(src) {
			return fmt.Errorf("its status is %+v", src.Status)
		}
		return nil
	})
}

// describeDeadlines returns what decides whether each item notifies, by its name.
func describeDeadlines(env *framework.Env) map[string]string {
	env.T.Helper()
	items := map[string]string{}
	for _, item := range env.Items() {
		items[item.Name] = fmt.Sprint(item.UID, " ", item.Wanted(), " ", item.Spec.DueTime.UTC(), " ", item.Status.Occurrence)
	}
	return items
}
