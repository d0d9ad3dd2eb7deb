// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

func TestPlaceholderInAnArgumentStaysText(t *testing.T) {
	t.Parallel()
	const want = "acknowledged by ada $2 until noon"
	if got := conditions.Template("acknowledged by $1 until $2").With("ada $2", "noon"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
