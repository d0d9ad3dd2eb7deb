// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package wrappers is the single place for test object builders.
//
// MakeWorkItem, MakeProvider, MakeOutbox and MakeLease build objects as the API server would return them, with a UID
// and defaults, for tests without an API server. Chained methods set further fields. DraftWorkItem and DraftProvider
// build objects as a user would submit them to a real API server, and take the change functions in changes.go. The
// package contains no business logic.
package wrappers

import (
	"time"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// UID derives a UID from a string, so that test output is deterministic.
func UID(seed string) types.UID {
	return types.UID(uuid.NewSHA1(uuid.NameSpaceURL, []byte(seed)).String())
}

func toTime(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }
