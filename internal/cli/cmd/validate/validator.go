// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/manifest"
	"github.com/workitem-operator/workitem-operator/internal/cli/schema"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// maxSchemaErrors limits the errors that are located and printed for one object.
const maxSchemaErrors = 100

// validator checks each document as it is read, and collects what the checks across documents and the preview need.
type validator struct {
	report
	namespace string
	now       time.Time

	definitions     map[objectID]location
	namespaceLabels map[string]map[string]string
	namespaces      map[string]*inheritance.Namespace
	// classes has nil for a class whose values are unknown, because it is invalid or skipped.
	classes      map[string]*v1alpha1.WorkItemClass
	targetChecks []targetCheck
	providers    providerIndex
	// isProviderListComplete is true if the user has named the providers that exist outside the manifests.
	isProviderListComplete bool
	references             []reference
	// items and schedules are for the preview, so they stay empty unless shouldKeepObjects is set.
	shouldKeepObjects bool
	items             []*v1alpha1.WorkItem
	schedules         []*v1alpha1.WorkItemSchedule
}

func newValidator(namespace string, knownProviders []string, now time.Time) *validator {
	v := &validator{
		Findings:               []finding{},
		namespace:              namespace,
		now:                    now.Truncate(time.Second),
		definitions:            map[objectID]location{},
		namespaceLabels:        map[string]map[string]string{},
		namespaces:             map[string]*inheritance.Namespace{},
		classes:                map[string]*v1alpha1.WorkItemClass{},
		providers:              providerIndex{},
		isProviderListComplete: len(knownProviders) > 0,
	}
	for _, name := range knownProviders {
		v.providers.add(apiutil.ProviderKey("", name), nil)
	}
	return v
}

// object is a document that is being checked.
type object struct {
	*manifest.Document
	id objectID
}

func (o object) locate(path string) location {
	line, _ := o.FindLine(path)
	return location{File: o.File, Line: line, objectID: o.id, Field: path}
}

func (v *validator) checkDocument(d dryRun) {
	if d.Err != nil {
		v.reportUnreadable(d.Document)
		return
	}
	o := object{Document: d.Document, id: objectID{Kind: d.Object.GetKind(), Name: d.Object.GetName()}}
	if !isClusterScoped(o.id.Kind) {
		o.id.Namespace = cmp.Or(d.Object.GetNamespace(), v.namespace)
	}
	for _, duplicate := range d.ListDuplicates() {
		// A missing separator lets the next object overwrite one of ours, whatever its own kind is.
		if duplicate.Field == "kind" || isOperatorObject(&d.Object) {
			v.addError(checkSyntax, location{File: d.File, Line: duplicate.Line, objectID: o.id, Field: duplicate.Field},
				fmt.Sprintf("already set on line %d; remove one of the values, or separate objects with ---", duplicate.FirstLine))
		}
	}
	if !isOperatorObject(&d.Object) {
		v.skipObject(o)
		return
	}
	if _, isEncrypted := d.Object.Object["sops"].(map[string]any); isEncrypted {
		v.Skipped++
		v.addNote(checkSchema, o.locate("sops"),
			"skipped because SOPS has encrypted it; to check it, validate the output of sops --decrypt")
		v.defineName(o)
		return
	}
	v.Objects++
	hasValidType := v.checkType(o)
	if !hasValidType {
		return
	}
	v.checkUniqueName(o)
	isValid := v.checkSchema(o, d.violations)
	v.defineName(o)
	if isValid { // The operator's rules rely on the schema.
		d.stored.SetNamespace(o.id.Namespace)
		v.checkSettings(o, d.stored)
	}
}

func isClusterScoped(kind string) bool {
	return kind == v1alpha1.KindWorkItemSource || kind == v1alpha1.KindWorkItemClass || kind == "Namespace"
}

func (v *validator) reportUnreadable(d *manifest.Document) {
	at := location{File: d.File, Line: d.Line}
	if d.SkipReason == "" {
		v.addError(checkSyntax, at, d.Err.Error())
		return
	}
	v.Skipped++
	v.addNote(checkSyntax, at, "skipped because "+d.SkipReason)
}

// defineName records a provider or a class even if it is invalid or skipped, so that references to it are not reported too.
func (v *validator) defineName(o object) {
	switch o.id.Kind {
	case v1alpha1.KindNotificationProvider:
		v.providers.add(types.NamespacedName{Namespace: o.id.Namespace, Name: o.id.Name}, nil)
	case v1alpha1.KindWorkItemClass:
		v.classes[o.id.Name] = nil
	}
}

// addFieldError reports an error, or only a note if the field's value is replaced before the manifest is applied. An error about the
// whole spec cannot be attributed to one value.
func (v *validator) addFieldError(o object, check string, at location, message string) {
	isNestedField := strings.Contains(at.Field, ".")
	if isNestedField && o.HasPlaceholder(at.Field) {
		v.addNote(check, at, "skipped because the value has a variable; to check the object completely, validate the rendered output")
	} else {
		v.addError(check, at, message)
	}
}

func (v *validator) skipObject(o object) {
	v.Skipped++
	switch apiVersion := o.Object.GetAPIVersion(); {
	case apiVersion == "" || o.id.Kind == "":
		v.addWarning(checkSchema, o.locate(""), "skipped because apiVersion or kind is missing")
	case findKind(o.id.Kind) == o.id.Kind:
		v.addWarning(checkSchema, o.locate("apiVersion"),
			fmt.Sprintf("skipped because %s is another API group; did you mean %s?", apiVersion, v1alpha1.GroupVersion))
	case o.id.Kind == "List":
		v.addWarning(checkSchema, o.locate(""), "skipped because items is missing or is not a list")
	case apiVersion == "v1" && o.id.Kind == "Namespace":
		labels := map[string]string{corev1.LabelMetadataName: o.id.Name}
		maps.Copy(labels, o.Object.GetLabels())
		v.namespaceLabels[o.id.Name] = labels
		v.readAnnotations(o)
	}
}

// checkUniqueName reports an object that would overwrite an earlier one. Separate directories may be for separate
// clusters or namespaces.
func (v *validator) checkUniqueName(o object) {
	at := o.locate("metadata.name")
	first, isDefined := v.definitions[o.id]
	v.definitions[o.id] = at
	if !isDefined || o.id.Name == "" {
		return
	}
	position := manifest.FormatPosition(first.File, first.Line)
	message := "also defined at " + position + ", and applying both keeps only one; rename one of them"
	if filepath.Dir(first.File) == filepath.Dir(o.File) {
		v.addFieldError(o, checkDuplicate, at, message)
	} else {
		v.addWarning(checkDuplicate, at, message)
	}
}

// checkSchema reports the errors of the API server. Unknown fields and time zones are errors, but leave
// isValid true, because the other checks can run without them.
func (v *validator) checkSchema(o object, errs field.ErrorList) (isValid bool) {
	isValid = !slices.ContainsFunc(errs, func(err *field.Error) bool {
		return err.Detail != schema.UnknownField && o.findUnknownZone(err.Field) == ""
	})
	if len(errs) > maxSchemaErrors {
		v.addError(checkSchema, o.locate(""), fmt.Sprintf("only %d of the object's %d errors are shown", maxSchemaErrors, len(errs)))
		errs = errs[:maxSchemaErrors]
	}
	for _, err := range errs {
		if err.Detail == schema.UnknownField { // No variable can fix that.
			v.addError(checkSchema, o.locate(err.Field), describeFieldError(*err, o.id.Kind))
			continue
		}
		if name := o.findUnknownZone(err.Field); name != "" {
			v.addFieldError(o, checkSchema, o.locate(err.Field), fmt.Sprintf("unknown time zone %.64q; use %s", name, datetime.SuggestZone(name)))
			continue
		}
		path := strings.TrimPrefix(err.Field, "<nil>") // That is the path of the whole object.
		v.addFieldError(o, checkSchema, o.locate(path), describeFieldError(*err, o.id.Kind))
	}
	return isValid
}

// findUnknownZone returns the value of a field if it is an unknown time zone, and otherwise "".
func (o object) findUnknownZone(path string) string {
	name, _, _ := unstructured.NestedString(o.Object.Object, strings.Split(path, ".")...)
	if _, isKnown := v1alpha1.LoadZone(name); isKnown || !strings.HasSuffix(path, ".timeZone") {
		return ""
	}
	return name
}

// describeFieldError returns the API server's message for err, without a value that is long or may be a credential.
func describeFieldError(err field.Error, kind string) string {
	const maxValueBytes = 100
	if err.Detail == schema.UnknownField {
		message := "unknown field; check its spelling and indentation"
		if names := schema.ListSiblings(kind, err.Field); len(names) > 0 {
			message += ". The fields here are " + strings.Join(names, ", ")
		}
		return message
	}
	value, _ := json.Marshal(err.BadValue)
	if kind == v1alpha1.KindNotificationProvider || len(value) > maxValueBytes {
		err.BadValue = field.OmitValueType{}
	}
	err.Detail = strings.TrimPrefix(err.Detail, err.Field+" in body ")
	if form := schema.DescribeForm(kind, err.Field); err.Type == field.ErrorTypeTypeInvalid && form != "" {
		err.Detail += "; use the form " + form
	}
	if requirement := schema.DescribeText(kind, err.Field); err.Type == field.ErrorTypeTypeInvalid && requirement != "" {
		err.Detail += "; " + requirement
	}
	return err.ErrorBody()
}

// isOperatorObject reports whether obj is meant to be one of the operator's objects, even if its type is misspelled.
func isOperatorObject(obj *unstructured.Unstructured) bool {
	group, _, _ := strings.Cut(strings.ToLower(obj.GetAPIVersion()), "/")
	if group == v1alpha1.GroupName {
		return true
	}
	// The group of another project's CRD must contain a dot.
	isMisspelledGroup := !strings.Contains(group, ".") || strings.Contains(group, "workitem") ||
		snapshot.FindSimilar(group, []string{v1alpha1.GroupName}) != ""
	return isMisspelledGroup && findKind(obj.GetKind()) != ""
}

// findKind returns the operator's kind that text is or resembles, or "".
func findKind(text string) string {
	kinds := schema.Kinds()
	for _, kind := range kinds {
		if strings.EqualFold(kind, text) || strings.EqualFold(kind+"s", text) || strings.EqualFold(kind+"es", text) {
			return kind
		}
	}
	return snapshot.FindSimilar(text, kinds)
}

// checkType reports whether the apiVersion and the kind of one of the operator's objects are spelled correctly.
func (v *validator) checkType(o object) bool {
	errorsBefore := v.Errors
	if got, want := o.Object.GetAPIVersion(), v1alpha1.GroupVersion.String(); got != want {
		v.addError(checkSchema, o.locate("apiVersion"), fmt.Sprintf("must be %s, not %q", want, got))
	}
	switch kind := findKind(o.id.Kind); {
	case kind == "":
		v.addError(checkSchema, o.locate("kind"), "must be one of "+strings.Join(schema.Kinds(), ", "))
	case kind != o.id.Kind:
		v.addError(checkSchema, o.locate("kind"), "unknown kind; did you mean "+kind+"?")
	}
	return v.Errors == errorsBefore
}
