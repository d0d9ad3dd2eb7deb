// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestUnquotedDaysPassKubectlAndKustomize(t *testing.T) {
	const manifests = `apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: tax}
spec:
  title: Tax
  dueDate: 2028-02-29
  completion:
    dueDate: 2027-02-28
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata: {name: review}
spec:
  recurrence:
    every: 2w
    start: 2027-03-01
    exclude:
    - 2027-05-17
  template: {spec: {title: Review}}
`
	dir := t.TempDir()
	for name, text := range map[string]string{"all.yaml": manifests, "kustomization.yaml": "{resources: [all.yaml], namePrefix: a-}"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s := newShell(t, "unquoted-days")
	for _, source := range []string{"--filename=" + filepath.Join(dir, "all.yaml"), "--kustomize=" + dir} {
		out := s.run(t, "", "apply", "--dry-run=server", "--output=yaml", source)
		if !strings.Contains(out, `dueDate: "2028-02-29`) || !strings.Contains(out, `start: "2027-03-01`) {
			t.Errorf("%s stored\n%s\nwant both days", source, out)
		}
	}
}
