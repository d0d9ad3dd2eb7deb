// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestWrap_BreaksBetweenWords(t *testing.T) {
	t.Parallel()
	for width, want := range map[int]string{0: "one two three-and-more", 12: "one two\n  three-and-more", 100: "one two three-and-more"} {
		if got := Wrap("one two three-and-more", width, "  "); got != want {
			t.Errorf("%d: got %q", width, got)
		}
	}
}

func TestWrapMessage_KeepsCommandsCopyable(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a line that fits\n": "a line that fits\n",
		"error: see more of it with \"kubectl get x -o y\", soon":                                  "error: see more of it with\n  \"kubectl get x -o y\", soon",
		"error: you lack a permission; check it with: kubectl auth can-i list \"all things\" -A\n": "error: you lack a\n  permission; check it with:\n  kubectl auth can-i list \\\n    \"all things\" -A\n",
		"Cancel in namespace ops: one, two, three? [y/N] ":                                         "Cancel in namespace ops:\n  one, two, three? [y/N] ",
		"  a list of things that does not fit":                                                     "  a list of things that does\n    not fit",
	} {
		if diff := cmp.Diff(want, wrapMessage(text, 30)); diff != "" {
			t.Errorf("%q (-want +got)\n%s", text, diff)
		}
		if got := wrapMessage(text, 0); got != text {
			t.Errorf("with unlimited width, %q was changed to %q", text, got)
		}
	}
}
