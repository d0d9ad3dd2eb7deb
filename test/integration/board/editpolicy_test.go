// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	retitle = `{"spec":{"title":"Changed"}}`
	relink  = `{"spec":{"links":[{"url":"https://example.com"}]}}`
)

func markAsAdded(item *v1alpha1.WorkItem) {
	item.Labels = map[string]string{boarditem.Label: "true"}
	item.Annotations = map[string]string{boarditem.AnnotationAddedBy: "oidc:eve"}
}

func (s *site) asBoard() client.Client {
	return s.As("system:serviceaccount:" + system + ":" + account)
}

func (s *site) runKubectl(stdin string, args ...string) string {
	s.T.Helper()
	out, err := s.Kubectl(stdin, args...)
	if err != nil {
		s.T.Fatalf("%v: %s", err, out)
	}
	return out
}

// setEditing installs or removes the role for editing.
func (s *site) setEditing(isEnabled bool) {
	s.T.Helper()
	if isEnabled {
		s.runKubectl("", "apply", "-k", root+"/config/board-editing")
		s.T.Cleanup(s.unbindEditingRole)
	} else {
		s.runKubectl("", "delete", "--ignore-not-found", "-k", root+"/config/board-editing")
	}
	board := s.asBoard()
	s.Eventually("the change of the role is in effect", framework.Soon, func() error {
		err := board.Create(s.T.Context(), s.NewItem("probe", markAsAdded), client.DryRunAll)
		if isAllowed := err == nil; isAllowed != isEnabled {
			return fmt.Errorf("creating an item: %w", err)
		}
		return nil
	})
}

// unbindEditingRole keeps the cluster-wide role from affecting later tests.
func (s *site) unbindEditingRole() {
	ctx, stop := framework.CleanupContext()
	defer stop()
	binding := &rbacv1.ClusterRoleBinding{Name: account + "-editing"}
	if err := s.Client.Delete(ctx, binding); client.IgnoreNotFound(err) != nil {
		s.T.Error(err)
	}
}

func (s *site) tryPatch(c client.Client, name, patch string) error {
	return c.Patch(s.T.Context(), s.GetItem(name), client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll)
}

// expectDenial fails unless a policy has denied a request. An expression that cannot be evaluated does not count.
func (s *site) expectDenial(request string, err error) {
	s.T.Helper()
	if err == nil || !strings.Contains(err.Error(), "denied request") || strings.Contains(err.Error(), "resulted in error") {
		s.T.Errorf("%s: got %v, want a denial by a policy", request, err)
	}
}

func TestBoardAccountCreatesOnlyWhatTheFormDoes(t *testing.T) {
	s := newSite(t)
	s.setEditing(true)
	board := s.asBoard()
	for name, change := range map[string]wrappers.ItemChange{
		"a class": func(item *v1alpha1.WorkItem) { item.Spec.ClassName = "contracts" },
		"a day": func(item *v1alpha1.WorkItem) {
			item.Spec.DueTime = nil
			item.Spec.DueDate = "2099-03-01"
		},
		"a day of the previous release": func(item *v1alpha1.WorkItem) {
			item.Spec.AllDay = true
			item.Spec.TimeZone = "Asia/Tokyo"
		},
	} {
		if err := board.Create(t.Context(), s.NewItem("new", markAsAdded, change), client.DryRunAll); err != nil {
			t.Errorf("%s: got %v, want it to be allowed", name, err)
		}
	}
	for name, change := range map[string]wrappers.ItemChange{
		"completion":         func(item *v1alpha1.WorkItem) { item.Spec.Completion = &v1alpha1.Completion{By: "oidc:eve"} },
		"state":              func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted },
		"snooze":             func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = wrappers.DueTime(time.Now()) },
		"no mark":            func(item *v1alpha1.WorkItem) { item.Labels = nil },
		"another label":      func(item *v1alpha1.WorkItem) { item.Labels["team"] = "a" },
		"no user":            func(item *v1alpha1.WorkItem) { item.Annotations = nil },
		"unprefixed user":    func(item *v1alpha1.WorkItem) { item.Annotations[boarditem.AnnotationAddedBy] = "admin" },
		"another annotation": func(item *v1alpha1.WorkItem) { item.Annotations["note"] = "" },
		"finalizer":          func(item *v1alpha1.WorkItem) { item.Finalizers = []string{"example.com/a"} },
		"owner": func(item *v1alpha1.WorkItem) {
			item.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: "a", UID: "a"}}
		},
	} {
		s.expectDenial(name, board.Create(t.Context(), s.NewItem("new", markAsAdded, change), client.DryRunAll))
	}
}

func TestBoardAccountEditsOnlyItsOwnItems(t *testing.T) {
	s := newSite(t)
	s.Item("own", markAsAdded)
	s.Item("other")
	board := s.asBoard()
	s.setEditing(false)
	s.expectDenial("without the role", s.tryPatch(board, "own", retitle))

	s.setEditing(true)
	if err := s.tryPatch(board, "own", retitle); err != nil {
		t.Error(err)
	}
	s.bind("responder", "User", "ada")
	s.expectDenial("responder", s.tryPatch(s.As("oidc:ada"), "own", retitle))
	for name, patches := range map[string][]string{
		"own": {
			`{"spec":{"notify":[{"providerName":"other"}]}}`,
			`{"spec":{"reminders":[{"before":"3mo","notify":[{"providerName":"other"}]}]}}`,
			`{"spec":{"allDay":true,"timeZone":"Pacific/Pago_Pago"}}`,
			`{"spec":{"className":"other"}}`,
			`{"spec":{"dueTime":null,"dueDate":"2099-03-01"}}`,
			`{"metadata":{"labels":null}}`,
			`{"metadata":{"annotations":{"workitem.dev/added-by":"oidc:bob"}}}`,
			`{"metadata":{"annotations":{"workitem.dev/edited-by":"admin"}}}`,
		},
		"other": {
			retitle,
			relink,
			`{"metadata":{"labels":{"workitem.dev/board":"true"}}}`,
			`{"metadata":{"annotations":{"workitem.dev/edited-by":"oidc:bob"}}}`,
		},
	} {
		for _, patch := range patches {
			s.expectDenial(name+" "+patch, s.tryPatch(board, name, patch))
		}
	}
}
