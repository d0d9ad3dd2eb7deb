// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// noon is the default time of a decision in these tests.
var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func metaTime(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }

// newItemAndOutbox returns an item in its second occurrence, with its intent and outbox.
func newItemAndOutbox(provider *v1alpha1.NotificationProvider) (*v1alpha1.WorkItem, *v1alpha1.Intent, *v1alpha1.NotificationOutbox) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-time.Hour)).Notify("hook").
		Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(noon.Add(-time.Hour)).Obj()
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 2, Provider: "hook",
	}, noon)
	item.Status.Notifications = []v1alpha1.Intent{in}
	return item, &in, wrappers.OutboxFrom(wrappers.Desired(item, &in, provider)).Obj()
}

func makeProvider() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops") }

// I3: an object with an outbox's name is accepted only if the operator could have created it.
func TestI3_MatchesIntent(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		change func(*v1alpha1.WorkItem, *v1alpha1.Intent, *v1alpha1.NotificationOutbox)
		want   bool
	}{
		"the outbox of the intent": {func(*v1alpha1.WorkItem, *v1alpha1.Intent, *v1alpha1.NotificationOutbox) {}, true},
		"the item changed later": {func(i *v1alpha1.WorkItem, _ *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) {
			i.Spec.Title, i.Generation = "Another", 9
		}, true},
		"status is ignored": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Status.Phase = v1alpha1.OutboxHeld
		}, true},
		"different item UID": {func(i *v1alpha1.WorkItem, _ *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) {
			i.UID = wrappers.UID("other")
		}, false},
		"different intent": {func(_ *v1alpha1.WorkItem, in *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) {
			in.IdempotencyKey += "x"
		}, false},
		"different name": {func(_ *v1alpha1.WorkItem, in *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) { in.OutboxName += "x" }, false},
		"without an owner": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.OwnerReferences = nil
		}, false},
		"owned, but not controlled": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.OwnerReferences[0].Controller = nil
		}, false},
		"owned by another kind": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.OwnerReferences[0].Kind = "Deployment"
		}, false},
		"owned by another item": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.OwnerReferences[0].UID = wrappers.UID("other")
		}, false},
		"with another key": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.IdempotencyKey = strings.Replace(o.Spec.IdempotencyKey, ":2:", ":3:", 1)
		}, false},
		"with another occurrence": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) { o.Spec.Occurrence = 3 }, false},
		"with another provider": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.ProviderName = "other"
		}, false},
		"with another reference": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.WorkItemRef.UID = wrappers.UID("other")
		}, false},
		"payload does not match its digest": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.Payload.Body += " "
		}, false},
		"empty digest": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.PayloadDigest = ""
		}, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item, in, ob := newItemAndOutbox(makeProvider().Obj())
			tc.change(item, in, ob)
			if got := outbox.MatchesIntent(ob, item, in); got != tc.want {
				t.Errorf("MatchesIntent: %t, want %t", got, tc.want)
			}
		})
	}
}

// The name is set by the client, and all fields that validation requires are present.
func TestNewOutboxHasFixedName(t *testing.T) {
	t.Parallel()
	item, in, ob := newItemAndOutbox(makeProvider().Obj())
	if ob.GenerateName != "" || ob.Name != in.OutboxName || ob.Namespace != item.Namespace {
		t.Errorf("name %q, generateName %q in %q", ob.Name, ob.GenerateName, ob.Namespace)
	}
	if id, want := intent.IdentityOf(ob), intent.IdentityIn(item, in); id != want {
		t.Errorf("outbox identity %+v, intent identity %+v", id, want)
	}
	if !regexp.MustCompile(`^sha256:[0-9a-f]{64}$`).MatchString(ob.Spec.PayloadDigest) {
		t.Errorf("digest %s", ob.Spec.PayloadDigest)
	}
	if ob.Labels[v1alpha1.LabelWorkItemUID] != string(item.UID) || ob.Spec.Payload.Format != v1alpha1.ProviderWebhook {
		t.Errorf("labels %v, format %s", ob.Labels, ob.Spec.Payload.Format)
	}
}

// Earlier versions stored the transition time only in the body.
func TestTransitionTime(t *testing.T) {
	t.Parallel()
	item, in, ob := newItemAndOutbox(makeProvider().Obj())
	old := ob.DeepCopy()
	old.Spec.TransitionTime = nil
	for name, ob := range map[string]*v1alpha1.NotificationOutbox{"in the spec": ob, "in the body": old} {
		if at, ok := outbox.TransitionTime(ob); !ok || !at.Equal(in.TransitionTime.Time) {
			t.Errorf("%s: %s, %t", name, at, ok)
		}
		if !outbox.MatchesIntent(ob, item, in) {
			t.Errorf("%s: the outbox does not match its intent", name)
		}
	}
	mail := ob.DeepCopy()
	mail.Spec.Payload.Body = "no JSON"
	if at, ok := outbox.TransitionTime(mail); !ok || !at.Equal(noon) {
		t.Errorf("with a non-JSON body: %s, %t", at, ok)
	}
	old.Spec.Payload.Body = "no JSON"
	if _, ok := outbox.TransitionTime(old); ok {
		t.Error("got a time although neither the spec nor the body has one")
	}
}
