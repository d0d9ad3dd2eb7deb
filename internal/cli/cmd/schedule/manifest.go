// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"encoding/json"
	"fmt"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/manifest"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// readManifest returns the only schedule in a file, or in standard input if filename is "-". It skips other kinds. The
// schedule may be a draft that the API server would reject, such as one without a name.
func readManifest(f *cmdutil.Factory, filename string) (*v1alpha1.WorkItemSchedule, error) {
	s, count := &v1alpha1.WorkItemSchedule{}, 0
	for d := range manifest.Read([]string{filename}, false, f.In) {
		err := d.Err
		if d.Object.GetKind() == v1alpha1.KindWorkItemSchedule {
			count++
			err = decodeSchedule(d, s)
		}
		if err != nil {
			return nil, cmdutil.UsageErrorf("%s", term.Sanitize(manifest.FormatPosition(d.File, d.Line)+": "+err.Error()))
		}
	}
	if count != 1 {
		return nil, cmdutil.UsageErrorf("the manifest must contain one WorkItemSchedule, but contains %d", count)
	}
	var err error
	if s.Namespace == "" {
		s.Namespace, err = f.Namespace()
	}
	return s, err
}

func decodeSchedule(d *manifest.Document, s *v1alpha1.WorkItemSchedule) error {
	if duplicates := d.ListDuplicates(); len(duplicates) > 0 {
		return fmt.Errorf("%s is set more than once; remove one of the values", duplicates[0].Field)
	}
	raw, err := json.Marshal(d.Object.Object)
	if err == nil {
		err = yaml.UnmarshalStrict(raw, s) // Unlike a JSON decoder, it accepts a number for a string.
	}
	if err != nil {
		return fmt.Errorf("parsing the WorkItemSchedule: %w", err)
	}
	return nil
}
