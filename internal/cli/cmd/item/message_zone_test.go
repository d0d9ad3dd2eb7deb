// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestActions_PrintADueTimeInTheZoneOfItsItem(t *testing.T) {
	t.Parallel()
	for _, due := range []string{"2027-03-01", "2027-03-01T09:00"} {
		s := clitest.NewShell(t, interceptor.Funcs{})
		for _, command := range []string{
			"create a --time-zone Asia/Tokyo --due " + due, "snooze a --for 1h", "cancel a --yes --due 2027-01-01T00:00:00Z", "complete a",
		} {
			if out, errOut, _ := s.Run(command); !strings.Contains(out+errOut, "2027-03-01T09:00:00+09:00") {
				t.Errorf("%s: want the due time in Tokyo, got:\n%s%s", command, errOut, out)
			}
		}
	}
}
