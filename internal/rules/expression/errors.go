// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common"
	"cel.dev/cel-go/common/types"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const unclosedQuoteHint = `close the string with a matching quote on the same line; use \n for a line break`

// DurationHint is the fix for a string that CEL cannot convert to a duration.
const DurationHint = "the largest unit of a duration is h, so write 365 days as duration('8760h')"

// Hint maps a CEL error message to a suggested fix.
type Hint struct {
	// Substring is a substring of the CEL error message.
	Substring string
	// Suggestion is the suggested fix. It is empty if CEL's message already has one.
	Suggestion string
}

// commonHints apply to all expressions. The first match wins.
var commonHints = []Hint{
	{"did you mean", ""}, // CEL already suggests a fix.
	{"undeclared reference", "the only variable is event, and strings must be quoted, as in 'Due: ' + event.data.title"},
	{"token recognition error at: ''", unclosedQuoteHint},
	{"token recognition error at: '\"", unclosedQuoteHint},
	{"Syntax error", "strings must be quoted, as in 'Due: ' + event.data.title"},
	{"'_+_'", "both operands must have the same type; convert a number with string(…)"},
	{"'_?_:_'", "both values must have the same type; to mix types, wrap the first in dyn(…)"},
	{"'_[_]'", "use dot notation, as in event.data.title"},
	{"index out of bounds", "check size() first, as in parts.size() > 1 ? parts[1] : ''"},
	{"index out of range", "check size() first, as in text.size() > 80 ? text.substring(0, 80) : text"},
	{"no such key", "check for the key first, as in 'key' in map"},
	{"from 'string' to 'duration'", DurationHint},
	{"invalid RFC 3339 timestamp", "for a date such as 2027-03-01, append the time, as in timestamp(date + 'T00:00:00Z')"},
	{"limit exceeded", "the expression is too expensive or its result is too long; simplify it"},
}

// newEventCompileError is like NewCompileError, but lists the event's available fields if the issue is an undefined field.
func newEventCompileError(source string, issue *common.Error) error {
	if text := simplifyMessage(issue); strings.HasPrefix(text, "undefined field") {
		return newLocatedError(issue.Location, text+"; "+describeFieldsAt(source, issue.Location))
	}
	return NewCompileError(issue)
}

// NewCompileError converts a compile issue to an error with its location and a suggested fix. The common hints assume that
// the only variable is event. A caller with other variables passes extraHints, which take precedence.
func NewCompileError(issue *common.Error, extraHints ...Hint) error {
	text := appendHint(simplifyMessage(issue), append(extraHints, commonHints...))
	return newLocatedError(issue.Location, text)
}

func simplifyMessage(issue *common.Error) string {
	text, _, _ := strings.Cut(issue.Message, " expecting {") // Drop the long list of expected tokens.
	return strings.Join(strings.Fields(text), " ")
}

// NewEvalError converts an evaluation error to an error with its location and a suggested fix.
func NewEvalError(ast *cel.Ast, err error) error {
	var location common.Location = common.NoLocation
	// An evaluation error has no location of its own, only the ID of the syntax node that failed. The ID is 0 if unknown.
	if celErr, ok := errors.AsType[*types.Err](err); ok && celErr.NodeID() != 0 {
		location = ast.NativeRep().SourceInfo().GetStartLocation(celErr.NodeID())
	}
	text := strings.ReplaceAll(err.Error(), "'google.protobuf.Duration'", "'duration'")
	return newLocatedError(location, appendHint(text, commonHints))
}

// newLocatedError prefixes text with the one-based line and column, if known.
func newLocatedError(location common.Location, text string) error {
	if location == common.NoLocation || location.Line() < 1 {
		return errors.New(text)
	}
	return fmt.Errorf("line %d, column %d: %s", location.Line(), location.Column()+1, text)
}

// appendHint adds the suggestion of the first hint that matches an error message.
func appendHint(text string, hints []Hint) string {
	for _, hint := range hints {
		if !strings.Contains(text, hint.Substring) {
			continue
		}
		if hint.Suggestion == "" {
			return text
		}
		return text + "; " + hint.Suggestion
	}
	return text
}

// describeFieldsAt lists the valid fields for an "undefined field" error at location. The text before the location names
// the object, such as "event.data" in "event.data.titel". Any object other than event and event.data must be a link.
func describeFieldsAt(source string, location common.Location) string {
	line := strings.Split(source, "\n")[location.Line()-1]
	before := string([]rune(line)[:location.Column()])
	switch {
	case strings.HasSuffix(before, variable+".data"):
		return "event.data has the fields " + listJSONFields(reflect.TypeFor[message.Data]())
	case strings.HasSuffix(before, variable):
		return "event has the fields " + listJSONFields(reflect.TypeFor[message.Event]()) +
			", and the functions ticketTitle(), ticketDescription() and ticketComment()"
	}
	return "a link has the fields " + listJSONFields(reflect.TypeFor[message.Link]())
}

func listJSONFields(t reflect.Type) string {
	var names []string
	for _, field := range reflect.VisibleFields(t) {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "-" && field.IsExported() {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}
