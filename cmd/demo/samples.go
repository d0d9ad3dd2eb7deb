// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

// namespace holds the demo's objects.
const namespace = "demo"

var (
	// sampleURL matches the URL in the samples, which is replaced with that of the local receiver.
	sampleURL = regexp.MustCompile(`https://hooks\.example\.com`)
	// sampleDue matches a sample's due day or time, which is too far away for the demo.
	sampleDue = regexp.MustCompile(`(?m)^(\s*)due(?:Date|Time):.*$`)
	// sampleAfter matches the delay of an escalation step.
	sampleAfter = regexp.MustCompile(`(?m)^(\s*- after:).*$`)
)

// renderSamples returns the repository's samples with their URL, due time and escalation delays replaced.
func renderSamples(root, receiver string, due time.Time) (string, error) {
	files, err := filepath.Glob(filepath.Join(root, "config", "samples", "*_*.yaml"))
	if err != nil || len(files) == 0 {
		return "", fmt.Errorf("finding the samples: %d files, %w", len(files), err)
	}
	var out strings.Builder
	for _, file := range files {
		raw, err := os.ReadFile(file) //nolint:gosec // A file of this repository.
		if err != nil {
			return "", fmt.Errorf("reading a sample: %w", err)
		}
		text := sampleURL.ReplaceAllString(string(raw), receiver)
		text = sampleDue.ReplaceAllString(text, `${1}dueTime: "`+due.UTC().Format(time.RFC3339)+`"`)
		step := 0
		text = sampleAfter.ReplaceAllStringFunc(text, func(line string) string {
			step++
			return sampleAfter.ReplaceAllString(line, fmt.Sprintf("$1 %ds", 2*step))
		})
		out.WriteString("---\n" + text)
	}
	return out.String(), nil
}

// applySamples creates the namespace and applies the samples and multichannel.yaml.
func (s *environment) applySamples(ctx context.Context, mail *channels.MailServer, due time.Time) error {
	text, err := renderSamples(s.root, s.receiver.URL(), due)
	if err != nil {
		return err
	}
	more, err := renderMultichannel(s.receiver.URL(), mail, due)
	if err != nil {
		return err
	}
	namespaceYAML := "apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}\n"
	return s.applyManifests(ctx, namespace, namespaceYAML+text+"---\n"+more)
}
