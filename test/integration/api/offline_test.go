// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/validate"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

type offlineFinding struct{ Severity, Check, Field, Message string }

// validateOffline returns the errors that `kubectl workitem validate` reports for a manifest.
func validateOffline(t *testing.T, manifest []byte) []offlineFinding {
	t.Helper()
	var out bytes.Buffer
	streams := genericiooptions.IOStreams{In: bytes.NewReader(manifest), Out: &out, ErrOut: io.Discard}
	// Building the plugin's other commands for each of thousands of manifests would take longer than the validation.
	cmd := validate.NewCommand(cmdutil.NewFactory(streams))
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs([]string{"-f", "-", "--preview", "-o", "json"})
	failure := cmd.ExecuteContext(t.Context())
	var report struct{ Findings []offlineFinding }
	if err := json.Unmarshal(out.Bytes(), &report); err != nil {
		t.Fatalf("validate returned %v and printed %q: %v", failure, out.String(), err)
	}
	errs := slices.DeleteFunc(report.Findings, func(found offlineFinding) bool { return found.Severity != "error" })
	if len(errs) > 0 && failure == nil {
		t.Errorf("validate succeeded after reporting %+v", errs)
	}
	return errs
}

// checkOfflineResult compares the offline validation of a manifest with the API server's response to its creation.
func checkOfflineResult(t *testing.T, manifest []byte, createErr error) {
	t.Helper()
	// The other checks report settings that the API server cannot detect.
	errs := slices.DeleteFunc(validateOffline(t, manifest), func(found offlineFinding) bool {
		return found.Check != "schema" && found.Check != "syntax"
	})
	switch isRejected := apierrors.IsInvalid(createErr) || apierrors.IsBadRequest(createErr); {
	case isRejected && len(errs) == 0:
		t.Errorf("validate accepts %.500s, but the API server rejects it: %v", manifest, createErr)
	case createErr == nil && len(errs) > 0:
		t.Errorf("the API server accepts %.500s, but validate reports %+v", manifest, errs)
	}
}
