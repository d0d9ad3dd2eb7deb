// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// maxClassName and validClassName are the rules for the name of a Kubernetes object.
const maxClassName = 253

var validClassName = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`)

// Task holds the values derived from an object for its item.
type Task struct {
	// Date is the date of the object.
	Date Date
	// Due is the item's due time.
	Due time.Time
	// Title, Description and Assignee are the item's fields, sanitized to fit the API's limits.
	Title, Description, Assignee string
	// ClassName is the result of classNameExpression. If it is empty, the template decides.
	ClassName string
	// Replaced describes the object's CA certificates that get no item, because a later one replaces them.
	Replaced []string
	// Hidden describes an expiry that gets no item, because certificateExpiry returns that of an expired certificate.
	Hidden string

	// textErrors has an entry for each text expression of the source, by field path: nil, ErrMissingField or another error.
	textErrors map[string]error
	// certificate names what expires at Date, if that comes from certificateExpiries. others has the tasks of its other dates.
	certificate string
	others      []*Task
	// shiftedExpiries has the results of certificateExpiry, if Date is none of them.
	shiftedExpiries []time.Time
	// validity is nil unless the expression reads item.unextended.
	validity *validityRecord
	// isIncomplete is set if an error hides some of the dates, whose items must then stay as they are.
	isIncomplete bool
	// recheckTime is when the unchanged object may have another date or a hidden one, or zero.
	recheckTime time.Time
}

// ErrNoDate means that an object has no date.
var ErrNoDate = errors.New("no date")

// ErrMissingField is the ErrNoDate of an object that lacks a field which the expression reads. Unlike an
// explicit null, it may be caused by a typo.
var ErrMissingField = fmt.Errorf("%w because of a missing field", ErrNoDate)

// Evaluate runs the source's expressions for an object, and returns the values for the object's item. An object with several
// certificates has a task for each expiry. Evaluate then returns the first task, with the rest in its field others.
//
// If the task is nil, the error is ErrNoDate or the failure of dueTimeExpression. A task can also come with an error, for example
// if one of several certificates is corrupt, or if titleExpression failed. The task is then still usable. Of several errors, only
// the last is returned.
func (s *Source) Evaluate(o *Object) (*Task, error) {
	var validity *validityRecord
	if s.readsUnextended {
		validity = o.trackValidity()
		o = o.withUnextended(validity)
	}
	var dates dateResult
	if o.Series == nil {
		dates = s.evaluateDueTime(o)
	} else {
		o, dates = s.evaluateSeries(o)
	}
	reader := dates.reader
	var lastErr error
	if dates.err != nil {
		lastErr = s.describeDateError(dates.err)
	}
	var tasks []*Task
	for _, task := range dates.tasks {
		task.Due = task.Date.dueTime(s.spec.DueAt, s.zone)
		if task.Due.Year() < 1970 || task.Due.Year() > 9999 { // The API server would reject the item.
			lastErr = fmt.Errorf("dueTimeExpression: the date %s is not between 1970 and 9999", task.Date)
			continue
		}
		if err := s.evaluateTexts(o, o.newReader(reader.Tracked), task); err != nil {
			lastErr = err
		}
		task.validity = validity
		tasks = append(tasks, task)
	}
	if len(tasks) == 0 {
		return nil, lastErr
	}
	first := tasks[0]
	first.others = tasks[1:]
	first.shiftedExpiries = dates.shiftedExpiries()
	first.isIncomplete = dates.err != nil
	hidden, hiddenFrom := reader.HiddenExpiry()
	first.Hidden = sanitizeText(hidden, maxTitle, singleLine)
	first.recheckTime = apiutil.Earlier(reader.RecheckTime, hiddenFrom)
	for _, replaced := range reader.Replaced {
		name := sanitizeText(replaced.Name, maxTitle, singleLine)
		first.Replaced = append(first.Replaced, fmt.Sprintf("%s (expiry %s)", name, replaced.Time.Format(time.DateOnly)))
	}
	return first, lastErr
}

func (s *Source) describeDateError(err error) error {
	if s.series != nil {
		return err // The cause may be the value or a label, and evaluateSeries has named it.
	}
	return fieldError("dueTimeExpression", err)
}

// evaluateTexts sets the title, description, assignee and class of a task. Each field gets the result of its expression. If the
// expression is unset, fails or returns no text, the field gets the template's value. The API requires a title, so a title that is
// still blank gets a default. The error names the expressions that failed.
func (s *Source) evaluateTexts(o *Object, reader *certificate.Reader, task *Task) error {
	task.textErrors = map[string]error{}
	var failures []error
	evaluateField := func(path string, e *expression, limit int, isMultiline bool) string {
		if e == nil {
			return ""
		}
		text, err := e.evaluateText(o, reader, task.certificate)
		task.textErrors[path] = err
		if isFailure(err) {
			expressionName := strings.TrimPrefix(path, "spec/") + "Expression"
			failures = append(failures, fieldError(expressionName, err))
		}
		return sanitizeText(text, limit, isMultiline)
	}
	// The API accepts line breaks in a title and a description, but not in an assignee.
	title := evaluateField(itemfields.Title, s.title, maxTitle, multiline)
	description := evaluateField(itemfields.Description, s.description, maxDescription, multiline)
	assignee := evaluateField(itemfields.Assignee, s.assignee, maxAssignee, singleLine)
	task.ClassName = evaluateField(itemfields.ClassName, s.className, maxClassName, singleLine)
	if task.ClassName != "" && !validClassName.MatchString(task.ClassName) {
		// The API server would reject the whole item, and its date would pass in silence.
		err := fmt.Errorf("%.64q is not the name of a WorkItemClass; use lowercase letters, digits, dots and hyphens", task.ClassName)
		task.textErrors[itemfields.ClassName] = err
		failures = append(failures, fieldError("classNameExpression", err))
		task.ClassName = ""
	}

	template := &s.spec.Template.Spec
	task.Title = cmp.Or(title, template.Title)
	task.Description = cmp.Or(description, template.Description)
	task.Assignee = cmp.Or(assignee, template.Assignee)
	if strings.TrimSpace(task.Title) == "" {
		task.Title = formatDefaultTitle(o, task.certificate)
	}
	return errors.Join(failures...)
}

// formatDefaultTitle returns a title such as "Namespace shop" or "Secret web: certificate shop.example.com".
func formatDefaultTitle(o *Object, certificateName string) string {
	if o.Series != nil {
		return sanitizeText(o.Series.Name, maxTitle, multiline)
	}
	kind, _ := o.Content["kind"].(string)
	title := kind + " " + o.Name
	if certificateName != "" {
		title += ": " + certificateName
	}
	return sanitizeText(title, maxTitle, multiline)
}

// isFailure reports whether a text expression failed. A missing field only means that the template's value applies.
func isFailure(err error) bool { return err != nil && !errors.Is(err, ErrMissingField) }

// fieldError prefixes an error with the name of a spec field. ErrNoDate gets no prefix, because an object without a date is
// normal and does not mean that the field is wrong.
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
		case r == utf8.RuneError: // strings.Map passes U+FFFD for invalid UTF-8. The API rejects a literal U+FFFD too.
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
