// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"unique"
	"unsafe"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/randfill"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
)

func transform(t *testing.T, obj client.Object) client.Object {
	t.Helper()
	cached, err := transformForCache(obj.DeepCopyObject())
	if err != nil {
		t.Fatal(err)
	}
	return cached.(client.Object)
}

// An object that is not marked as trimmed is written back as it is.
func TestTransformChangesNoValueOfAnUntrimmedObject(t *testing.T) {
	t.Parallel()
	for seed := range int64(200) {
		for _, obj := range []client.Object{&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &coordinationv1.Lease{}} {
			randfill.NewWithSeed(seed).NumElements(0, 2).Fill(obj)
			if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok {
				ob.Status.Phase = v1alpha1.OutboxPending
			}
			obj.SetManagedFields(nil)
			obj.SetAnnotations(map[string]string{v1alpha1.AnnotationDecision: "Replay"})
			if diff := cmp.Diff(obj, transform(t, obj), cmpopts.IgnoreTypes(metav1.TypeMeta{})); diff != "" {
				t.Fatalf("seed %d (-stored +cached):\n%s", seed, diff)
			}
		}
	}
}

func TestTransformSharesTheTimesOfALeaseUntilItIsRenewed(t *testing.T) {
	t.Parallel()
	acquired := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	lease := claim.New(&v1alpha1.NotificationOutbox{}, "replica", time.Minute, acquired)
	cached := transform(t, lease).(*coordinationv1.Lease)
	if cached.Spec.RenewTime != cached.Spec.AcquireTime {
		t.Error("a new Lease has two copies of its time, want one")
	}
	renewed := claim.Renewed(cached, time.Minute, acquired.Add(time.Second))
	if diff := cmp.Diff(renewed, transform(t, renewed)); diff != "" {
		t.Errorf("the transform changes a renewed Lease (-stored +cached):\n%s", diff)
	}
	if diff := cmp.Diff(lease, cached); diff != "" {
		t.Errorf("the renewal changes the cached Lease (-stored +cached):\n%s", diff)
	}
}

func TestTransformSharesTheControllerFieldOfOutboxes(t *testing.T) {
	t.Parallel()
	ob := &v1alpha1.NotificationOutbox{OwnerReferences: []metav1.OwnerReference{{Controller: new(false)}, {Controller: new(true)}}}
	first := transform(t, ob).GetOwnerReferences()
	second := transform(t, ob).GetOwnerReferences()
	if diff := cmp.Diff(ob.OwnerReferences, first); diff != "" {
		t.Errorf("the transform changes the owners (-stored +cached):\n%s", diff)
	}
	if first[1].Controller != second[1].Controller {
		t.Error("two outboxes have two copies of the field, want one")
	}
}

func TestTransformSharesTheRepeatedStringsOfAnItem(t *testing.T) {
	t.Parallel()
	const text = "repeated"
	shared := unique.Make(text)
	defer runtime.KeepAlive(shared) // A garbage collection would otherwise end the sharing.
	item := &v1alpha1.WorkItem{UID: text}
	item.Spec = v1alpha1.WorkItemSpec{Assignee: text, Priority: text, State: text, Notify: []v1alpha1.NotifyTarget{{ProviderName: text}}}
	item.Status = v1alpha1.WorkItemStatus{Assignee: text, Phase: text, Conditions: []metav1.Condition{{Message: text}}}
	item.Status.UID = types.UID(strings.Clone(text))

	cached := transform(t, item).(*v1alpha1.WorkItem)
	for field, value := range map[string]string{
		"spec.assignee":             cached.Spec.Assignee,
		"spec.priority":             string(cached.Spec.Priority),
		"spec.state":                string(cached.Spec.State),
		"spec.notify.providerName":  cached.Spec.Notify[0].ProviderName,
		"status.assignee":           cached.Status.Assignee,
		"status.phase":              string(cached.Status.Phase),
		"status.conditions.message": cached.Status.Conditions[0].Message,
	} {
		if !sharesMemory(value, shared.Value()) {
			t.Errorf("%s has its own copy of the string, want the shared one", field)
		}
	}
	if !sharesMemory(cached.Status.UID, cached.UID) {
		t.Error("the item has two copies of its UID, want one")
	}
}

func sharesMemory[S ~string](a, b S) bool {
	return unsafe.StringData(string(a)) == unsafe.StringData(string(b))
}

func TestTransformDropsAnnotationsThatNoControllerReads(t *testing.T) {
	t.Parallel()
	for _, obj := range []client.Object{
		&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{}, &v1alpha1.WorkItemSchedule{},
		&v1alpha1.WorkItemSource{}, &coordinationv1.Lease{},
	} {
		obj.SetAnnotations(map[string]string{"example.com/note": "large", "workitem.dev/typo": "large", v1alpha1.AnnotationRetryNow: "1"})
		cached := transform(t, obj)
		if got := cached.GetAnnotations(); !kube.IsTrimmed(cached) || len(got) != 2 || got[v1alpha1.AnnotationRetryNow] != "1" {
			t.Errorf("the cached %T has the annotations %v", obj, got)
		}
		if diff := cmp.Diff(cached, transform(t, cached)); diff != "" {
			t.Errorf("a second transform changes the %T:\n%s", obj, diff)
		}
	}
}

// A controller would never see a new annotation that is missing from cachedAnnotations.
func TestEachAnnotationOfTheAPIIsCached(t *testing.T) {
	t.Parallel()
	files, _ := filepath.Glob("../api/v1alpha1/*.go")
	var suffixes []string
	for _, path := range files {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if spec, ok := node.(*ast.ValueSpec); ok && strings.HasPrefix(spec.Names[0].Name, "Annotation") {
				suffixes = append(suffixes, strings.Trim(spec.Values[0].(*ast.BinaryExpr).Y.(*ast.BasicLit).Value, `"`))
			}
		}
	}
	onlyForThePlugin := []string{v1alpha1.AnnotationLastImported}
	onNamespaces := []string{v1alpha1.AnnotationClass, v1alpha1.AnnotationTimeZone} // Their cache keeps all annotations.
	var known []string
	for _, key := range slices.Concat(cachedAnnotations, onlyForThePlugin, onNamespaces) {
		known = append(known, strings.TrimPrefix(key, v1alpha1.GroupName))
	}
	if diff := cmp.Diff(suffixes, known, cmpopts.SortSlices(strings.Compare)); diff != "" {
		t.Errorf("(-API +known):\n%s", diff)
	}
}
