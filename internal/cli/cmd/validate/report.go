// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/manifest"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// The values of finding.Severity.
const (
	severityError   = "error"
	severityWarning = "warning"
	severityNote    = "note"
)

// The values of finding.Check.
const (
	checkSyntax    = "syntax"
	checkSchema    = "schema"
	checkSettings  = "settings"
	checkReference = "reference"
	checkDuplicate = "duplicate"
	// checkAdvisory marks the warnings that --strict ignores, because the setting may be intended.
	checkAdvisory = "advisory"
)

// report is the result of the command, in the format of -o json.
type report struct {
	IsValid bool `json:"valid"`
	// Objects counts the objects that were validated, and Skipped the other documents.
	Objects  int       `json:"objects"`
	Skipped  int       `json:"skipped"`
	Errors   int       `json:"errors"`
	Warnings int       `json:"warnings"`
	Findings []finding `json:"findings"`
	Preview  *preview  `json:"preview,omitempty"`

	// advisories is the number of Warnings with checkAdvisory.
	advisories int
}

// objectID identifies an object. Namespace is empty if neither the manifest nor -n sets it.
type objectID struct {
	Kind      string `json:"kind,omitempty"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
}

// String returns the kind and the qualified name.
func (id objectID) String() string {
	return strings.TrimSpace(id.Kind + " " + qualifyName(id.Namespace, id.Name))
}

func qualifyName(namespace, name string) string {
	if namespace == "" || name == "" {
		return name
	}
	return namespace + "/" + name
}

// location is a field of an object in a file.
type location struct {
	File string `json:"file"`
	Line int    `json:"line,omitempty"`
	objectID
	Field string `json:"field,omitempty"`
}

type finding struct {
	Severity string `json:"severity"`
	Check    string `json:"check"`
	location
	Message string `json:"message"`
}

func (r *report) addError(check string, at location, message string) {
	r.Errors++
	r.addFinding(finding{severityError, check, at, message})
}

func (r *report) addWarning(check string, at location, message string) {
	r.Warnings++
	r.addFinding(finding{severityWarning, check, at, message})
}

func (r *report) addAdvisory(at location, message string) {
	r.advisories++
	r.addWarning(checkAdvisory, at, message)
}

func (r *report) addNote(check string, at location, message string) {
	r.addFinding(finding{severityNote, check, at, message})
}

// maxFindings bounds the memory that a file of many small documents takes. The counts include the omitted findings.
const maxFindings = 10_000

func (r *report) addFinding(f finding) {
	// Errors have a limit of their own, so that warnings and notes cannot displace them.
	hasRoom := len(r.Findings) < maxFindings
	isAmongFirstErrors := f.Severity == severityError && r.Errors <= maxFindings
	if hasRoom || isAmongFirstErrors {
		r.Findings = append(r.Findings, f)
	}
}

// sortFindings also makes the order reproducible, which that of the schema's errors is not.
func (r *report) sortFindings() {
	slices.SortStableFunc(r.Findings, func(a, b finding) int {
		return cmp.Or(
			cmp.Compare(a.File, b.File),
			cmp.Compare(a.Line, b.Line),
			cmp.Compare(a.Field, b.Field),
			cmp.Compare(a.Message, b.Message),
		)
	})
}

func (r *report) printText(f *cmdutil.Factory) error {
	out := f.ResultWriter()
	for _, found := range r.Findings {
		parts := []string{manifest.FormatPosition(found.File, found.Line), found.Severity, found.String(), found.Field, found.Message}
		parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
		fmt.Fprintln(out, display.Sanitize(strings.Join(parts, ": ")))
	}
	summary := "Checked " + apiutil.Pluralize(r.Objects, "object", "objects")
	if r.Skipped > 0 {
		summary += " and skipped " + apiutil.Pluralize(r.Skipped, "other document", "other documents")
	}
	summary += ": " + apiutil.Pluralize(r.Errors, "error", "errors") + ", " + apiutil.Pluralize(r.Warnings, "warning", "warnings")
	if r.advisories > 0 {
		summary += fmt.Sprintf(" (%d advisory)", r.advisories)
	}
	fmt.Fprintln(out, summary)
	if r.Preview == nil {
		return nil
	}
	return r.Preview.printText(f)
}
