// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/lru"
)

// guardedConditions bounds the memory of a MessageGuard. An evicted condition costs one more write.
const guardedConditions = 4096

// MessageGuard stops replicas of two versions from overwriting each other's wording of a condition. It is for kinds
// whose messages contain free-form errors, which the catalog in rules/conditions cannot list: a replica writes a
// message once, and leaves it alone if another replica rewords it. The zero value is ready for
// concurrent use.
type MessageGuard struct {
	once    sync.Once
	written *lru.Cache
}

type conditionKey struct {
	uid  types.UID
	kind string
}

func (g *MessageGuard) cache() *lru.Cache {
	g.once.Do(func() { g.written = lru.New(guardedConditions) })
	return g.written
}

// Wrote records the conditions of a successful status write.
func (g *MessageGuard) Wrote(uid types.UID, conditions []metav1.Condition) {
	for _, c := range conditions {
		g.cache().Add(conditionKey{uid, c.Type}, c.Message)
	}
}

// KeepRewordings replaces messages in desired with the stored ones, where only the message differs and this process
// has already written its own.
func (g *MessageGuard) KeepRewordings(uid types.UID, stored, desired []metav1.Condition) {
	for i := range desired {
		c, key := &desired[i], conditionKey{uid, desired[i].Type}
		if written, _ := g.cache().Get(key); written != c.Message {
			g.cache().Remove(key) // The facts have changed, so the old message must be written again if it returns.
			continue
		}
		if other := meta.FindStatusCondition(stored, c.Type); other != nil && other.Reason == c.Reason && other.ObservedGeneration == c.ObservedGeneration {
			c.Message = other.Message
		}
	}
}
