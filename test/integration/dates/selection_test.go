// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

var unselectedBundles = flag.Int("unselected-bundles", 80, "number of CA bundles of 220 kB that no source selects")

var trackedSelector = &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tracked": "true"}}

func createBundle(env *framework.Env, name, bundle string, labels map[string]string) {
	env.T.Helper()
	object := &corev1.ConfigMap{
		Namespace: env.Namespace, Name: name, Labels: labels,
		Data: map[string]string{"ca.crt": bundle},
	}
	createUntilTestEnds(env, object)
	object.Data = nil // The cleanup keeps the object on the heap.
}

func liveHeapMiB() float64 {
	runtime.GC()
	runtime.GC() // A sync.Pool keeps its buffers for one more cycle.
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc) / (1 << 20)
}

func TestMemoryFollowsTheSelectedObjects(t *testing.T) {
	env := framework.New(t)
	certificate, _ := pemtest.NewCertificate(t, "root", day(200))
	bundle := strings.Repeat(certificate, 220_000/len(certificate)+1)
	selected := map[string]string{"workitem.dev/ca-bundle": "ca.crt"}
	createBundle(env, "first", bundle, selected)
	planner := startSources(env)
	preset := applyPreset(env, "ca-bundles")
	awaitItems(env, "the bundle has an item", 1, nil)
	baseline := liveHeapMiB()
	checkHeap := func(when string) {
		t.Helper()
		growth := liveHeapMiB() - baseline
		t.Logf("%s: the live heap has grown by %.1f MiB from %.1f MiB", when, growth, baseline)
		if growth > 10 {
			t.Errorf("%s: want a growth of at most 10 MiB for %d unselected bundles", when, *unselectedBundles)
		}
	}

	for i := range *unselectedBundles {
		createBundle(env, fmt.Sprint("unselected-", i), bundle, nil)
	}
	createBundle(env, "last", bundle, selected)
	awaitItems(env, "the watch has delivered all bundles", 2, nil)
	checkHeap("after a watch")

	planner.Stop()
	editSource(env, preset, func(s *v1alpha1.WorkItemSourceSpec) {
		s.Selector = nil
		s.NamespaceSelector = trackedSelector
	})
	startSources(env)
	// The namespace is not tracked, which the source reports once it has listed all objects.
	if _, err := env.Kubectl("", "wait", "workitemsource", preset, "--for=condition=Stalled", "--timeout=10m"); err != nil {
		t.Fatal(err)
	}
	checkHeap("after a list with a namespaceSelector")
}

func TestObjectThatIsSelectedAgainKeepsItsItem(t *testing.T) {
	labelObject := func(env *framework.Env, value string) {
		framework.Change(env, &corev1.Secret{}, "web", func(s *corev1.Secret) { metav1.SetMetaDataLabel(&s.ObjectMeta, "tracked", value) })
	}
	labelNamespace := func(env *framework.Env, value string) {
		framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) { ns.Labels["tracked"] = value })
	}
	for name, setLabel := range map[string]func(*framework.Env, string){"object": labelObject, "namespace": labelNamespace} {
		t.Run(name, func(t *testing.T) {
			env := framework.New(t)
			certificate, key := pemtest.NewCertificate(t, "shop", day(20))
			applyTLSSecret(env, "web", certificate, key, nil)
			labelObject(env, "true")
			labelNamespace(env, "true")
			defer labelNamespace(env, "false")
			env.StartManager()
			startSources(env)
			createSource(env, "tls", func(s *v1alpha1.WorkItemSourceSpec) {
				tlsSecretSpec(env.Namespace)(s)
				s.Selector = trackedSelector
				s.NamespaceSelector = trackedSelector
				s.DescriptionExpression = "'%s'.format([object.data])" // This shows what is in the cache.
			})
			before := awaitItems(env, "the item is created", 1, nil)[0]
			snoozeEnd := &metav1.Time{Time: day(25)}
			env.ChangeItem(before.Name, func(item *v1alpha1.WorkItem) {
				item.Spec.Assignee = "ada"
				item.Spec.SnoozedUntil = snoozeEnd
			})

			setLabel(env, "false")
			if withdrawn := awaitItems(env, "the item is withdrawn", 1, isCancelled)[0]; hasDeletedObject(&withdrawn) {
				t.Error("the object counts as deleted, want it to count as unselected")
			}
			setLabel(env, "true")
			after := awaitItems(env, "the item reopens", 1, func(item *v1alpha1.WorkItem) bool { return !isCancelled(item) })[0]
			hasActions := after.Spec.Assignee == "ada" && after.Spec.SnoozedUntil.Equal(snoozeEnd)
			if after.UID != before.UID || !hasActions || after.Spec.Description != before.Spec.Description {
				t.Errorf("got %+v, want the same item with the user's actions", after)
			}
		})
	}
}

func TestLaterSourceReadsObjectsThatNoneHadSelected(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	env.Create(&corev1.Secret{
		Namespace: env.Namespace, Name: "token", Annotations: map[string]string{"expires": formatDay(10)},
	})
	startSources(env)
	for _, resource := range []string{"configmaps", "secrets"} {
		for i, selector := range []*v1alpha1.Selector{trackedSelector, nil} {
			src := createSource(env, fmt.Sprint(resource, i), func(s *v1alpha1.WorkItemSourceSpec) {
				configMapSpec(s)
				s.Resource.Resource = resource
				s.Selector = selector
			})
			awaitReason(env, src.Name, v1alpha1.ReasonReconciled)
		}
	}
	awaitItems(env, "both objects have an item", 2, isDueAt(day(10)))
}
