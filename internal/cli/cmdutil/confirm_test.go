// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"bytes"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
)

func TestAskYesNo_AcceptsOnlyYes(t *testing.T) {
	t.Parallel()
	for input, want := range map[string]bool{
		"y\n": true, "Yes\n": true, " y \r\n": true,
		"\n": false, "n\n": false, "yesterday\n": false, "": false, "y": false, // No newline before EOF.
	} {
		var out bytes.Buffer
		f := NewFactory(genericiooptions.IOStreams{In: strings.NewReader(input), Out: &out, ErrOut: &out})
		if got := askYesNo(f, "Cancel x?"); got != want || !strings.HasPrefix(out.String(), "Cancel x? [y/N] ") {
			t.Errorf("%q: got %t, output %q", input, got, out.String())
		}
	}
}
