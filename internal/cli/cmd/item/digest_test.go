// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestDigest_IsNotTreatedAsOverdue(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, append(clitest.SampleItems(), clitest.UnsentDigest())...)
	if out, _, _ := s.Run("list"); !regexp.MustCompile(`\nc-late +Overdue .*\nweekly +Digest `).MatchString(out) {
		t.Errorf("want the digest after the overdue items:\n%s", out)
	}
	if out, errOut, _ := s.Run("snooze --overdue --for 1h"); !strings.Contains(out, "c-late") || strings.Contains(out, "weekly") {
		t.Errorf("want only the overdue items to be snoozed:\n%s%s", out, errOut)
	}
}
