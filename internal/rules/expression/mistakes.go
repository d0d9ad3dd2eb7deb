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

const openQuote = `a text ends with the quote that it begins with, on the same line; write \n for a line break`

// Advice says what to write instead, by what CEL says of a mistake.
type Advice struct {
	// Says is a part of CEL's words.
	Says string
	// Write is the advice; empty if CEL has one of its own.
	Write string
}

// advice is for all expressions. The first that fits counts.
var advice = []Advice{
	{"did you mean", ""}, // CEL has an advice of its own.
	{"undeclared reference", "the only variable is event, and a text stands in quotes, as in 'Due: ' + event.data.title"},
	{"token recognition error at: ''", openQuote},
	{"token recognition error at: '\"", openQuote},
	{"Syntax error", "a text stands in quotes, as in 'Due: ' + event.data.title"},
	{"'_+_'", "join texts with texts, and put string(…) around a number"},
	{"'_?_:_'", "both values must have the same type; if they are to differ, put dyn(…) around the first"},
	{"'_[_]'", "write event.data.title, with dots"},
	{"index out of bounds", "ask for size() first, as in parts.size() > 1 ? parts[1] : ''"},
	{"index out of range", "ask for size() first, as in text.size() > 80 ? text.substring(0, 80) : text"},
	{"no such key", "ask with 'key' in map first"},
	{"limit exceeded", "it takes too long or makes too long a text; make it simpler"},
}

// mistake is the error for an expression that does not compile.
func mistake(source string, found *common.Error) error {
	if says := wordsOf(found); strings.HasPrefix(says, "undefined field") {
		return at(found.Location, says+"; "+fieldsAt(source, found.Location))
	}
	return Mistake(found)
}

// Mistake is the error for an expression that does not compile. own is the advice that variables other
// than event need.
func Mistake(found *common.Error, own ...Advice) error {
	return at(found.Location, advised(wordsOf(found), append(own, advice...)))
}

func wordsOf(found *common.Error) string {
	says, _, _ := strings.Cut(found.Message, " expecting {") // What follows is a list of all that CEL knows.
	return strings.Join(strings.Fields(says), " ")
}

// Failure is the error for an expression that compiled, and could not be evaluated.
func Failure(ast *cel.Ast, err error) error {
	var where common.Location = common.NoLocation
	if known, ok := errors.AsType[*types.Err](err); ok && known.NodeID() != 0 {
		where = ast.NativeRep().SourceInfo().GetStartLocation(known.NodeID())
	}
	return at(where, advised(err.Error(), advice))
}

// at puts the place before the words, as people count: from 1.
func at(where common.Location, words string) error {
	if where == common.NoLocation || where.Line() < 1 {
		return errors.New(words)
	}
	return fmt.Errorf("line %d, column %d: %s", where.Line(), where.Column()+1, words)
}

func advised(says string, by []Advice) string {
	for _, known := range by {
		if !strings.Contains(says, known.Says) {
			continue
		}
		if known.Write == "" {
			return says
		}
		return says + "; " + known.Write
	}
	return says
}

// fieldsAt names the fields that there are at a place of the source.
func fieldsAt(source string, where common.Location) string {
	line := strings.Split(source, "\n")[where.Line()-1]
	before := string([]rune(line)[:where.Column()])
	switch {
	case strings.HasSuffix(before, variable+".data"):
		return "event.data has " + fieldsOf(reflect.TypeFor[message.Data]())
	case strings.HasSuffix(before, variable):
		return "event has " + fieldsOf(reflect.TypeFor[message.Event]())
	}
	return "a link has " + fieldsOf(reflect.TypeFor[message.Link]())
}

func fieldsOf(t reflect.Type) string {
	var names []string
	for _, field := range reflect.VisibleFields(t) {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "-" {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}
