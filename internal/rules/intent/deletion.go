// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// deletionPrefix starts the Identity.Detail of a deletion resolve. Any other Cleared has a number there.
const deletionPrefix = "deletion-"

// IsDeletionKey reports whether an idempotency key is that of a deletion resolve.
func IsDeletionKey(key string) bool {
	return strings.HasPrefix(parseDetail(key, v1alpha1.TransitionCleared), deletionPrefix)
}
