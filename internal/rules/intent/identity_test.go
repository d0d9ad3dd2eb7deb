// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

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
			t.Fatalf("%q (%d bytes) is not a valid name: %v", name, len(name), problems)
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
			other.WorkItemName = id.WorkItemName
			if other != id {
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
						if other, exists := names[id.Name()]; exists {
							t.Fatalf("%+v and %+v share the name %s", other, id, id.Name())
						}
						names[id.Name()] = id
						if other, exists := keys[id.Key()]; exists && other.WorkItemUID != id.WorkItemUID {
							t.Fatalf("%+v and %+v share the key %s", other, id, id.Key())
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

// The longest key of a shared provider must fit every header and field that carries it.
func TestLongestKeyOfASharedProvider(t *testing.T) {
	t.Parallel()
	label := "x23456789012345678901234567890123456789012345678901234567890123"
	id := intent.Identity{
		WorkItemUID: "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10", Transition: v1alpha1.TransitionReminder, Detail: "314496000-253402300799",
		Occurrence: 2147483647, Provider: label + "/" + label,
	}
	if n := len(id.Key()); n != 224 {
		t.Errorf("the longest key has %d characters, want 224", n)
	}
}
