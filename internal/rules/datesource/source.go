// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Source is a compiled WorkItemSource. It is safe for concurrent use.
type Source struct {
	name        string
	spec        *v1alpha1.WorkItemSourceSpec
	zone        *time.Location
	objects     labels.Selector
	namespaces  labels.Selector
	date        *expression
	title       *expression
	description *expression
	assignee    *expression
	// dateHash and textHash change when the expressions are edited, and dateHash also when the watch changes.
	dateHash, textHash string
}

// Compile validates a WorkItemSource and compiles its selectors and expressions. An error names the invalid field.
func Compile(src *v1alpha1.WorkItemSource) (*Source, error) {
	spec := src.Spec.DeepCopy()
	dateInputs := []any{spec.Resource, spec.DueTimeExpression}
	if spec.Certificates != nil { // Other sources keep their hash, so that an upgrade does not rewrite their items.
		dateInputs = append(dateInputs, spec.Certificates)
	}
	s := &Source{name: src.Name, spec: spec, dateHash: hashValue(dateInputs)}
	s.textHash = hashValue([]string{spec.TitleExpression, spec.DescriptionExpression, spec.AssigneeExpression})
	var err error
	s.zone, err = time.LoadLocation(spec.TimeZone)
	if err != nil {
		return nil, fmt.Errorf("spec.timeZone: unknown time zone %s; use an IANA name such as Europe/Berlin", spec.TimeZone)
	}
	s.objects, err = compileSelector(spec.Selector)
	if err != nil {
		return nil, fmt.Errorf("spec.selector: %w", err)
	}
	s.namespaces, err = compileSelector(spec.NamespaceSelector)
	if err != nil {
		return nil, fmt.Errorf("spec.namespaceSelector: %w", err)
	}
	s.date, err = compileField(spec, spec.DueTimeExpression, resultDate)
	if err != nil {
		return nil, fmt.Errorf("spec.dueTimeExpression: %w", err)
	}
	s.title, err = compileField(spec, spec.TitleExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.titleExpression: %w", err)
	}
	s.description, err = compileField(spec, spec.DescriptionExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.descriptionExpression: %w", err)
	}
	s.assignee, err = compileField(spec, spec.AssigneeExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.assigneeExpression: %w", err)
	}
	if err := checkCertificates(spec, s.date); err != nil {
		return nil, err
	}
	return s, nil
}

// compileSelector compiles a selector of the spec. One that is not set selects everything.
func compileSelector(selector *v1alpha1.Selector) (labels.Selector, error) {
	if selector == nil {
		return labels.Everything(), nil
	}
	return metav1.LabelSelectorAsSelector(selector.Unbounded())
}

// compileField compiles an expression of the spec. It returns nil for one that is not set.
func compileField(spec *v1alpha1.WorkItemSourceSpec, source string, want resultType) (*expression, error) {
	if source == "" {
		return nil, nil
	}
	e, err := compileExpression(source, want)
	if err != nil {
		return nil, err
	}
	if err := checkKeptFields(spec, e); err != nil {
		return nil, err
	}
	return e, nil
}

// Object is the input of the rules: an unstructured object and its namespace, which are read-only.
type Object struct {
	// Content is the object; nil if it was deleted.
	Content map[string]any
	// Namespace is the object's Namespace, or the object itself if it is a Namespace. It is empty for other
	// cluster-scoped objects.
	Namespace map[string]any
	// Name, UID and Labels come from the object's metadata.
	Name, UID string
	Labels    map[string]string
	// NamespaceLabels are the labels of Namespace.
	NamespaceLabels map[string]string

	// item and otherSources are the variables that SetItems sets.
	item         map[string]any
	otherSources []string
}

// Selects reports whether an object matches the source's selector and namespaceSelector.
func (s *Source) Selects(o *Object) bool {
	return s.objects.Matches(labels.Set(o.Labels)) && s.namespaces.Matches(labels.Set(o.NamespaceLabels))
}

// Task holds the values derived from an object for its item.
type Task struct {
	// Date is the date of the object.
	Date Date
	// Due is the item's due time.
	Due time.Time
	// Title, Description and Assignee are the item's fields, sanitized to fit the API's limits.
	Title, Description, Assignee string

	// texts has the outcome of each text expression, by field: nil, ErrMissingField or another error.
	texts map[string]error
	// certificate names what expires at Date, if that comes from certificateExpiries. others has the tasks of its other dates.
	certificate string
	others      []*Task
	// isIncomplete is set if an error hides some of the dates, whose items must then stay as they are.
	isIncomplete bool
}

// ErrNoDate means that an object has no date.
var ErrNoDate = errors.New("no date")

// ErrMissingField is the ErrNoDate of an object that lacks a field which the expression reads. Unlike an
// explicit null, it may be caused by a typo.
var ErrMissingField = fmt.Errorf("%w because of a missing field", ErrNoDate)

// Evaluate evaluates the source's expressions for an object. If the task is nil, the error is ErrNoDate or the failure of
// dueTimeExpression. A task may be returned together with an error: then a certificate is corrupt, or a text expression
// failed and the template's value is used instead.
func (s *Source) Evaluate(o *Object) (*Task, error) {
	dated, err := s.date.evaluateDates(o, s.zone)
	if err != nil {
		err = fieldError("dueTimeExpression", err)
	}
	isIncomplete := err != nil
	var tasks []*Task
	for _, t := range dated {
		t.Due = t.Date.dueTime(s.spec.DueAt, s.zone)
		if t.Due.Year() < 1970 || t.Due.Year() > 9999 {
			err = fmt.Errorf("dueTimeExpression: the date %s is not between 1970 and 9999", t.Date)
			continue
		}
		if textErr := s.evaluateTexts(o, t); textErr != nil {
			err = textErr
		}
		tasks = append(tasks, t)
	}
	if len(tasks) == 0 {
		return nil, err
	}
	first := tasks[0]
	first.others = tasks[1:]
	first.isIncomplete = isIncomplete
	return first, err
}

// evaluateTexts sets the title, description and assignee of a task.
func (s *Source) evaluateTexts(o *Object, t *Task) error {
	template := &s.spec.Template.Spec
	t.texts = map[string]error{}
	var failed []error
	evaluateField := func(field string, from *expression, fallback string, limit int, isMultiline bool) string {
		if from == nil {
			return fallback
		}
		found, err := from.evaluateText(o, t.certificate)
		t.texts[field] = err
		if isFailure(err) {
			expressionName := strings.TrimPrefix(field, "spec/") + "Expression"
			failed = append(failed, fieldError(expressionName, err))
		}
		return cmp.Or(sanitizeText(found, limit, isMultiline), fallback)
	}
	t.Title = evaluateField(fieldTitle, s.title, template.Title, maxTitle, multiline)
	t.Description = evaluateField(fieldDescription, s.description, template.Description, maxDescription, multiline)
	t.Assignee = evaluateField(fieldAssignee, s.assignee, template.Assignee, maxAssignee, singleLine)
	if strings.TrimSpace(t.Title) == "" {
		kind, _ := o.Content["kind"].(string)
		title := strings.TrimSuffix(kind+" "+o.Name+": "+t.certificate, ": ")
		t.Title = sanitizeText(title, maxTitle, multiline)
	}
	return errors.Join(failed...)
}

// isFailure reports whether a text expression failed. A missing field only means that the template's value applies.
func isFailure(err error) bool { return err != nil && !errors.Is(err, ErrMissingField) }

func fieldError(field string, err error) error {
	if errors.Is(err, ErrNoDate) {
		return err
	}
	return fmt.Errorf("%s: %w", field, err)
}

// Maximum lengths of WorkItem fields, in characters.
const (
	maxTitle       = 256
	maxDescription = 4096
	maxAssignee    = 253
)

// The values of the parameter isMultiline.
const (
	multiline  = true
	singleLine = false
)

// sanitizeText makes text acceptable to the API server: it drops invalid UTF-8, replaces control characters with spaces
// and truncates to limit characters. isMultiline preserves tabs and line breaks.
func sanitizeText(text string, limit int, isMultiline bool) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError:
			return -1
		case isMultiline && strings.ContainsRune("\t\n\r", r):
			return r
		case unicode.IsControl(r):
			return ' '
		}
		return r
	}, text)
	text = strings.TrimSpace(text)
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	kept := []rune(text)[:limit-1]
	return strings.TrimSpace(string(kept)) + "…"
}
