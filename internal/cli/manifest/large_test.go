// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"strings"
	"testing"
)

func TestRead_ParsesALargeListItemByItem(t *testing.T) {
	t.Parallel()
	const count = 300
	padding := strings.Repeat(",", maxValues/count)
	for name, c := range map[string]struct{ start, item, end string }{
		"YAML":     {"apiVersion: v1\nitems:\n", "- name: n%d\n  text: '%s'\n", "kind: PodList\n"},
		"indented": {"kind: PodList\r\nitems:\r\n", "  - name: n%d\r\n    text: [ '%s' ]\r\n", "apiVersion: v1\r\n"},
		"JSON":     {"{\"apiVersion\": \"v1\",\n\"items\": [\n", "{\"name\": \"n%d\",\n\"text\": \"%s\"},\n", "null], \"kind\": \"PodList\"}"},
	} {
		var text strings.Builder
		for i := range count {
			fmt.Fprintf(&text, c.item, i, padding)
		}
		documents := readText(c.start + text.String() + c.end)
		if len(documents) != count {
			t.Fatalf("%s: got %d documents, the first with %v", name, len(documents), documents[0].Err)
		}
		for i, d := range documents {
			if line, _ := d.FindLine("text"); d.Object.GetKind() != "Pod" || d.Object.Object["name"] != fmt.Sprint("n", i) || line != 4+2*i {
				t.Fatalf("%s: item %d is %s %v with its text on line %d: %v", name, i, d.Object.GetKind(), d.Object.Object["name"], line, d.Err)
			}
		}
	}
}

func TestRead_DoesNotParseAnotherLargeDocument(t *testing.T) {
	t.Parallel()
	for version, isSkipped := range map[string]bool{"v1": true, "workitem.dev/v1alpha1": false} {
		d := readText("apiVersion: " + version + "\nvalues: [" + strings.Repeat("0,", maxValues) + "]\n")[0]
		if d.Err == nil || (d.SkipReason != "") != isSkipped {
			t.Errorf("%s: got %v and %q", version, d.Err, d.SkipReason)
		}
	}
}
