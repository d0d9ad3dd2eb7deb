// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// noon is the default time of a decision in these tests.
var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func stampOf(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }

// genSubdomain generates an object name of up to the maximum length.
func genSubdomain(t *rapid.T, label string) string {
	s := rapid.StringMatching(`[a-z0-9]([-a-z0-9]{0,20}[a-z0-9])?(\.[a-z0-9]([-a-z0-9]{0,20}[a-z0-9])?){0,3}`).Draw(t, label)
	if rapid.IntRange(0, 3).Draw(t, label+" long") == 0 {
		s = strings.Repeat(s+rapid.SampledFrom([]string{"-", ".", ""}).Draw(t, "glue"), 253/len(s)+1)[:253]
		s = strings.TrimRight(s, "-.")
		s = strings.ReplaceAll(strings.ReplaceAll(s, ".-", "-"), "-.", "-")
	}
	return s
}

func genIdentity(t *rapid.T) intent.Identity {
	id := intent.Identity{
		WorkItemName: genSubdomain(t, "name"),
		WorkItemUID:  types.UID(rapid.StringMatching(`[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}`).Draw(t, "uid")),
		Transition:   v1alpha1.TransitionOverdue,
		Occurrence:   rapid.Int32Min(1).Draw(t, "occurrence"),
		Provider:     rapid.StringMatching(`[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?`).Draw(t, "provider"),
	}
	if rapid.Bool().Draw(t, "escalated") {
		id.Transition, id.Level = v1alpha1.TransitionEscalated, rapid.Int32Range(1, 8).Draw(t, "level")
	}
	return id
}

func TestI3_NameAndKeyAreDerived(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		id := genIdentity(t)
		name, key := id.Name(), id.Key()
		if problems := validation.IsDNS1123Subdomain(name); len(problems) > 0 {
			t.Fatalf("%q (%d bytes) is no name: %v", name, len(name), problems)
		}
		if len(key) > 255 {
			t.Fatalf("key of %d bytes", len(key))
		}
		same := id
		if same.Name() != name || same.Key() != key {
			t.Fatal("the same identity has two names")
		}
		other := genIdentity(t)
		if other != id && other.Key() == key && other.WorkItemUID == id.WorkItemUID {
			if other.WorkItemName = id.WorkItemName; other != id {
				t.Fatalf("two identities share the key %s", key)
			}
		}
	})
}

// Each repeat, and each combination of a reminder's lead time and due time, has its own identity.
func TestI3_RemindersAndRepeatsHaveDistinctKeys(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)
	keys, names := map[string]bool{}, map[string]bool{}
	details := []string{"1", "2", "11", intent.ReminderDetail(time.Hour, due), intent.ReminderDetail(2*time.Hour, due), intent.ReminderDetail(time.Hour, due.Add(time.Second))}
	for _, detail := range details {
		id := intent.Identity{WorkItemName: "renew", WorkItemUID: "5d0c3a52", Transition: v1alpha1.TransitionReminder, Detail: detail, Occurrence: 1, Provider: "ops"}
		keys[id.Key()], names[id.Name()] = true, true
	}
	if len(keys) != len(details) || len(names) != len(details) {
		t.Errorf("%d notifications have the keys %v and the names %v", len(details), keys, names)
	}
}

// Every field that distinguishes two notifications changes the key and the name.
func TestI3_NamesAndKeysAreDistinct(t *testing.T) {
	t.Parallel()
	names, keys := map[string]intent.Identity{}, map[string]intent.Identity{}
	long := strings.Repeat("a", 253)
	for _, name := range []string{"a", "a-overdue-1", "a.b", long, long[:252] + "b"} {
		for _, uid := range []types.UID{wrappers.UID("x"), wrappers.UID("y")} {
			for _, provider := range []string{"p", "p-1", "1", strings.Repeat("p", 63)} {
				for level := range int32(9) {
					for _, occurrence := range []int32{1, 2, 11, 2147483647} {
						id := intent.Identity{WorkItemName: name, WorkItemUID: uid + types.UID(name[:1]+name[len(name)-1:]), Transition: v1alpha1.TransitionOverdue, Level: level, Occurrence: occurrence, Provider: provider}
						if level > 0 {
							id.Transition = v1alpha1.TransitionEscalated
						}
						if twin, taken := names[id.Name()]; taken {
							t.Fatalf("%+v and %+v are both called %s", twin, id, id.Name())
						}
						names[id.Name()] = id
						if twin, taken := keys[id.Key()]; taken && twin.WorkItemUID != id.WorkItemUID {
							t.Fatalf("%+v and %+v share the key %s", twin, id, id.Key())
						}
						keys[id.Key()] = id
					}
				}
			}
		}
	}
}

// Dashboards and providers rely on these formats.
func TestI3_KeyFormatIsFixed(t *testing.T) {
	t.Parallel()
	id := intent.Identity{
		WorkItemName: "renew-ingress-certificate", WorkItemUID: "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10",
		Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "ops-webhook",
	}
	if got, want := id.Key(), "work-item:5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10:status:Overdue:1:ops-webhook"; got != want {
		t.Errorf("key %s, want %s", got, want)
	}
	if got := id.Name(); !regexp.MustCompile(`^renew-ingress-certificate-overdue-1-[0-9a-f]{8}$`).MatchString(got) {
		t.Errorf("name %s", got)
	}
	id.Transition, id.Level, id.Occurrence = v1alpha1.TransitionEscalated, 2, 12
	if got, want := id.Key(), "work-item:5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10:status:Escalated-2:12:ops-webhook"; got != want {
		t.Errorf("key %s, want %s", got, want)
	}
	if got := id.Name(); !regexp.MustCompile(`^renew-ingress-certificate-escalated-2-12-[0-9a-f]{8}$`).MatchString(got) {
		t.Errorf("name %s", got)
	}
}

// The key contains no transition time, and no user input except the provider's name.
func TestKeyHasNoTime(t *testing.T) {
	t.Parallel()
	format := regexp.MustCompile(`^work-item:[-0-9a-f]{36}:status:(Overdue|Escalated-[1-8]):[1-9][0-9]{0,9}:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`)
	rapid.Check(t, func(t *rapid.T) {
		id := genIdentity(t)
		if !format.MatchString(id.Key()) {
			t.Fatalf("key %q", id.Key())
		}
		early, late := intent.New(id, noon), intent.New(id, noon.Add(time.Duration(rapid.Int64Range(1, 1e18).Draw(t, "later"))))
		if early.IdempotencyKey != late.IdempotencyKey || early.OutboxName != late.OutboxName {
			t.Fatalf("the key depends on the time: %s, %s", early.IdempotencyKey, late.IdempotencyKey)
		}
	})
}

// pair returns an item in its second occurrence, with its intent and outbox.
func pair(provider *v1alpha1.NotificationProvider) (*v1alpha1.WorkItem, *v1alpha1.Intent, *v1alpha1.NotificationOutbox) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-time.Hour)).Notify("hook").
		Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(noon.Add(-time.Hour)).Obj()
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 2, Provider: "hook",
	}, noon)
	item.Status.Notifications = []v1alpha1.Intent{in}
	return item, &in, wrappers.OutboxFrom(wrappers.Desired(item, &in, provider)).Obj()
}

func hook() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops") }

// I3: an object with an outbox's name is accepted only if the operator could have created it.
func TestI3_MatchesIntent(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		change func(*v1alpha1.WorkItem, *v1alpha1.Intent, *v1alpha1.NotificationOutbox)
		want   bool
	}{
		"the outbox of the intent": {func(*v1alpha1.WorkItem, *v1alpha1.Intent, *v1alpha1.NotificationOutbox) {}, true},
		"the item has changed since": {func(i *v1alpha1.WorkItem, _ *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) {
			i.Spec.Title, i.Generation = "Another", 9
		}, true},
		"a status makes no difference": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Status.Phase = v1alpha1.OutboxHeld
		}, true},
		"of an item of another UID": {func(i *v1alpha1.WorkItem, _ *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) {
			i.UID = wrappers.UID("other")
		}, false},
		"of another intent": {func(_ *v1alpha1.WorkItem, in *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) {
			in.IdempotencyKey += "x"
		}, false},
		"under another name": {func(_ *v1alpha1.WorkItem, in *v1alpha1.Intent, _ *v1alpha1.NotificationOutbox) { in.OutboxName += "x" }, false},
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
		"with bytes that do not match their digest": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.Payload.Body += " "
		}, false},
		"with a digest of nothing": {func(_ *v1alpha1.WorkItem, _ *v1alpha1.Intent, o *v1alpha1.NotificationOutbox) {
			o.Spec.PayloadDigest = ""
		}, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item, in, ob := pair(hook().Obj())
			tc.change(item, in, ob)
			if got := outbox.MatchesIntent(ob, item, in); got != tc.want {
				t.Errorf("genuine: %t, want %t", got, tc.want)
			}
		})
	}
}

// The name is set by the client, and all fields that validation requires are present.
func TestNewOutboxHasFixedName(t *testing.T) {
	t.Parallel()
	item, in, ob := pair(hook().Obj())
	if ob.GenerateName != "" || ob.Name != in.OutboxName || ob.Namespace != item.Namespace {
		t.Errorf("name %q, generateName %q in %q", ob.Name, ob.GenerateName, ob.Namespace)
	}
	if id, want := intent.IdentityOf(ob), wrappers.IdentityOf(item, in); id != want {
		t.Errorf("the outbox is of %+v, its intent of %+v", id, want)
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
	item, in, ob := pair(hook().Obj())
	old := ob.DeepCopy()
	old.Spec.TransitionTime = nil
	for name, ob := range map[string]*v1alpha1.NotificationOutbox{"in the spec": ob, "in the body": old} {
		if at, ok := outbox.TransitionTime(ob); !ok || !at.Equal(in.TransitionTime.Time) {
			t.Errorf("%s: %s, %t", name, at, ok)
		}
		if !outbox.MatchesIntent(ob, item, in) {
			t.Errorf("%s: the outbox looks foreign", name)
		}
	}
	mail := ob.DeepCopy()
	mail.Spec.Payload.Body = "no JSON"
	if at, ok := outbox.TransitionTime(mail); !ok || !at.Equal(noon) {
		t.Errorf("with a body of another form: %s, %t", at, ok)
	}
	old.Spec.Payload.Body = "no JSON"
	if _, ok := outbox.TransitionTime(old); ok {
		t.Error("a time is known from nowhere")
	}
}
