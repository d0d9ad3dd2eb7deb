// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package conditions is the catalog of the condition messages that WorkItems and NotificationOutboxes recompute in
// every reconcile.
//
// During a rolling update two versions reconcile the same objects. If each insisted on its own wording, they would
// overwrite each other indefinitely, and every upgrade would rewrite every object. A stored message is therefore kept if
// it matches any supported wording. To reword a message, put the new text first and keep the old one after it.
//
// Messages that are written once, such as the result of an attempt, can be reworded freely. For the other kinds, see
// kube.MessageGuard.
package conditions

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Message is a list of wordings that mean the same: the current one, followed by those of supported earlier versions.
type Message []string

var placeholder = regexp.MustCompile(`\$[1-9]`)

// With replaces the placeholders $1 to $9 with the arguments, in every wording.
func (m Message) With(args ...string) Message {
	findArgument := func(match string) string {
		digit := match[1] // The match is a placeholder such as "$2", which stands for args[1].
		return args[digit-'1']
	}
	out := make(Message, len(m))
	for i, text := range m {
		out[i] = placeholder.ReplaceAllStringFunc(text, findArgument)
	}
	return out
}

// Append returns each wording followed by each wording of suffix.
func (m Message) Append(suffix Message) Message {
	var out Message
	for _, text := range m {
		for _, end := range suffix {
			out = append(out, text+end)
		}
	}
	return out
}

// Truncate shortens the current wording and those of earlier versions to limit bytes. The earlier ones are shortened too,
// so that Choose still recognizes a stored text that was truncated.
func (m Message) Truncate(limit int) Message {
	out := make(Message, len(m))
	for i, text := range m {
		out[i] = apiutil.Truncate(text, limit)
	}
	return out
}

// String returns the current wording.
func (m Message) String() string {
	if len(m) == 0 {
		return ""
	}
	return m[0]
}

// Choose returns the text to write into a condition, which is normally the current wording. If the stored condition has
// another wording of this message, and its reason and generation are unchanged, Choose returns the stored text. An upgrade
// that only rewords a message then causes no write. The stored condition may be nil.
func (m Message) Choose(stored *metav1.Condition, reason string, generation int64) string {
	if stored == nil {
		return m.String()
	}
	isSameState := stored.Reason == reason && stored.ObservedGeneration == generation
	if isSameState && slices.Contains(m, stored.Message) {
		return stored.Message
	}
	return m.String()
}

// NamesMissingProvider reports whether an item's conditions name a provider as missing. A provider in another namespace
// also counts as missing if it is not shared. No status field lists the missing providers, so the name is searched for as
// a word in the condition messages.
func NamesMissingProvider(item *v1alpha1.WorkItem, provider string) bool {
	return slices.ContainsFunc(item.Status.Conditions, func(c metav1.Condition) bool {
		if !isAboutMissingProviders(c) {
			return false
		}
		words := strings.FieldsFunc(c.Message, func(r rune) bool { return strings.ContainsRune(" ,:;", r) })
		return slices.Contains(words, provider)
	})
}

func isAboutMissingProviders(c metav1.Condition) bool {
	if c.Type == v1alpha1.ConditionIncidentUnresolved {
		return false // It repeats the reason of an outbox, which can stay after the provider is back.
	}
	return c.Type == v1alpha1.ConditionProviderMissing || c.Reason == v1alpha1.ReasonProviderNotFound
}

// CutFrom removes this message, in any of its wordings, and everything after it from a stored text.
func (m Message) CutFrom(stored string) string {
	for _, text := range m {
		stored, _, _ = strings.Cut(stored, text)
	}
	return stored
}
