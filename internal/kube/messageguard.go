// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
)

// rewordingTTL limits how long a message can stay wrong if it was mistaken for a rewording.
const rewordingTTL = 10 * time.Minute

// MessageGuard stops replicas of two versions from overwriting each other's wording of a condition. It is for kinds
// whose messages contain free-form errors, which the catalog in rules/conditions cannot list. If this process has
// replaced a message and the same text returns although the facts are unchanged, it is another version's wording and
// is left alone. The zero value is ready for concurrent use.
type MessageGuard struct {
	once         sync.Once
	replacements *cache.Expiring
}

type conditionKey struct {
	uid  types.UID
	kind string
}

// replacement is a change of only a condition's message.
type replacement struct{ from, to string }

func (g *MessageGuard) getReplacements() *cache.Expiring {
	g.once.Do(func() { g.replacements = cache.NewExpiring() })
	return g.replacements
}

// RecordWrite records the conditions before and after a successful status write.
func (g *MessageGuard) RecordWrite(uid types.UID, before, after []metav1.Condition) {
	for _, c := range after {
		if change, ok := findReplacement(before, c); ok {
			g.getReplacements().Set(conditionKey{uid, c.Type}, change, rewordingTTL)
		}
	}
}

// KeepRewordings copies those messages from stored to desired that this process has already replaced once.
func (g *MessageGuard) KeepRewordings(uid types.UID, stored, desired []metav1.Condition) {
	for i, c := range desired {
		key := conditionKey{uid, c.Type}
		value, _ := g.getReplacements().Get(key)
		last, _ := value.(replacement)
		if change, ok := findReplacement(stored, c); ok && change == last {
			desired[i].Message = change.from // Another version has restored its wording.
		} else if c.Message != last.to {
			g.getReplacements().Delete(key) // The facts have changed.
		}
	}
}

// findReplacement reports whether c has the reason and the generation of its stored condition, but another message.
func findReplacement(stored []metav1.Condition, c metav1.Condition) (replacement, bool) {
	old := meta.FindStatusCondition(stored, c.Type)
	if old == nil || old.Reason != c.Reason || old.ObservedGeneration != c.ObservedGeneration {
		return replacement{}, false
	}
	return replacement{from: old.Message, to: c.Message}, old.Message != c.Message
}
