// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// readManifest returns the only schedule in a file, or in standard input if filename is "-". It skips other kinds.
func readManifest(f *cmdutil.Factory, filename string) (*v1alpha1.WorkItemSchedule, error) {
	var raw []byte
	var err error
	if filename == "-" {
		raw, err = io.ReadAll(f.In)
	} else {
		raw, err = os.ReadFile(filename) //nolint:gosec // The user names the file.
	}
	if err != nil {
		return nil, cmdutil.UsageErrorf("reading the manifest: %w", err)
	}
	schedules, err := decodeSchedules(raw)
	if err != nil {
		return nil, cmdutil.UsageErrorf("the manifest is invalid: %s", term.Sanitize(err.Error()))
	}
	if len(schedules) != 1 {
		return nil, cmdutil.UsageErrorf("the manifest must contain one WorkItemSchedule, but contains %d", len(schedules))
	}
	s := schedules[0]
	if s.Namespace == "" {
		s.Namespace, err = f.Namespace()
	}
	return s, err
}

func decodeSchedules(raw []byte) (schedules []*v1alpha1.WorkItemSchedule, err error) {
	documents := yaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(raw)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return schedules, nil
		}
		var kind metav1.TypeMeta
		if err = errors.Join(err, yaml.Unmarshal(document, &kind)); err != nil {
			return nil, fmt.Errorf("parsing YAML: %w", err)
		}
		if kind.Kind != v1alpha1.KindWorkItemSchedule {
			continue
		}
		s := &v1alpha1.WorkItemSchedule{}
		if err := yaml.UnmarshalStrict(document, s); err != nil {
			return nil, fmt.Errorf("parsing the WorkItemSchedule: %w", err)
		}
		schedules = append(schedules, s)
	}
}
