// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package expression evaluates the user-supplied CEL (Common Expression Language) expressions that format
// notifications.
//
// The only variable is event, which has the fields of its JSON form. CEL's string extensions are available. Evaluation
// is deterministic: there is no clock and no randomness. It is also limited to a few milliseconds and a few hundred
// kilobytes, because all namespaces share the process.
package expression

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Result is the type that an expression must return.
type Result int

const (
	// Text is a string.
	Text Result = iota + 1
	// Document is a string, a map or a list. An object, such as event or event.data, counts as a map of its fields.
	Document
)

// Program is a compiled expression. It is safe for concurrent use.
type Program struct {
	program cel.Program
	ast     *cel.Ast
	want    Result
}

// Compile compiles an expression, or returns the cached result. An error gives the location and suggests a fix.
func Compile(source string, want Result) (*Program, error) {
	return programCache.get(source, want)
}

func compileProgram(source string, want Result) (*Program, error) {
	env, err := environment()
	if err != nil {
		return nil, fmt.Errorf("preparing CEL: %w", err)
	}
	ast, issues := env.Compile(source)
	if issues.Err() != nil {
		return nil, newEventCompileError(source, issues.Errors()[0])
	}
	if !want.allowsType(ast.OutputType()) {
		return nil, want.newTypeError(cel.FormatCELType(ast.OutputType()))
	}
	options := append(Limits(maxSize), cel.CostTracking(eventMethodCosts{}))
	program, err := env.Program(ast, options...)
	if err != nil {
		return nil, fmt.Errorf("preparing the expression: %w", err)
	}
	return &Program{program: program, ast: ast, want: want}, nil
}

// allowsType reports whether an expression of type t can return the kind of result r. An expression of type dyn is
// allowed, because its real type is known only at run time, when Evaluate checks it.
func (r Result) allowsType(t *cel.Type) bool {
	switch t.Kind() { //nolint:exhaustive // All other kinds are rejected.
	case types.StringKind, types.DynKind:
		return true
	case types.MapKind, types.ListKind, types.StructKind: // StructKind is CEL's kind for an object.
		return r == Document
	}
	return false
}

func (r Result) newTypeError(actual string) error {
	if r == Text {
		return fmt.Errorf(
			"the expression returns %s, but must return a string; convert a number with string(…), or select one field of a map", actual)
	}
	return fmt.Errorf("the expression returns %s, but must return a map, a list or a string; convert a number with string(…)", actual)
}

// Evaluate evaluates the expression for an event. The result is a non-blank string, or a map or slice that encodes as
// JSON. An error gives the location of the failure.
func (p *Program) Evaluate(event message.Event) (any, error) {
	out, _, err := p.program.Eval(map[string]any{variable: event})
	if err != nil {
		return nil, NewEvalError(p.ast, err)
	}
	if text, ok := out.(types.String); ok {
		if strings.TrimSpace(string(text)) == "" {
			return nil, errors.New("the expression returned an empty string")
		}
		return string(text), nil
	}
	if p.want == Text { // The expression has the type dyn, so Compile could not check its result.
		return nil, p.want.newTypeError(out.Type().TypeName())
	}
	return toDocument(out, p.want)
}

// toDocument converts a CEL map, list or object to a Go map or slice that encodes as JSON. Any other value is an error.
func toDocument(out ref.Val, want Result) (any, error) {
	// structpb.Value is protobuf's type for any JSON value, so converting to it also converts all nested values.
	value, err := out.ConvertToNative(reflect.TypeFor[*structpb.Value]())
	if err != nil {
		return nil, fmt.Errorf("the result cannot be encoded as JSON: %w", err)
	}
	if document, ok := value.(*structpb.Value); ok {
		switch plain := document.AsInterface().(type) {
		case map[string]any, []any:
			return plain, nil
		}
	}
	return nil, want.newTypeError(out.Type().TypeName())
}
