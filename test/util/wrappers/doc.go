// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package wrappers builds the objects that tests need. There is no other place that does.
//
// MakeWorkItem, MakeProvider, MakeOutbox and MakeLease begin objects as an API server has them,
// with UID and defaults, for tests without one; a method for each field that matters to a test
// says more. DraftWorkItem and DraftProvider are objects as a person writes them, for a real API
// server, with the changes of changes.go. Nothing here decides anything.
package wrappers

import (
	"time"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// UID is a UID that depends on nothing but the words given, so that tests print
// the same thing every time.
func UID(words string) types.UID {
	return types.UID(uuid.NewSHA1(uuid.NameSpaceURL, []byte(words)).String())
}

func at(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }
