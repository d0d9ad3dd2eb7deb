// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package expression evaluates what users write in CEL, the Common Expression Language, to say
// how an event is told.
//
// The only variable is event, with the fields that its JSON has, and strings have the functions
// of CEL's extension for them. There is no clock and no chance: the same event always gives the
// same value. Whatever somebody writes, an evaluation ends within some milliseconds and within
// some hundred kilobytes, because all namespaces share the process.
package expression

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common/types"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Result is what an expression has to give.
type Result int

const (
	// Text is a string.
	Text Result = iota + 1
	// Document is a string, a map or a list.
	Document
)

// Program is a compiled expression. It is safe for concurrent use.
type Program struct {
	program cel.Program
	ast     *cel.Ast
	want    Result
}

// Compile compiles an expression, or returns what it made of it before. The error says where the
// expression is wrong, and what to write instead.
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
	program, err := env.Program(ast, Bounds(maxSize)...)
	if err != nil {
		return nil, fmt.Errorf("preparing the expression: %w", err)
	}
	return &Program{program: program, ast: ast, want: want}, nil
}

// allowsType tells whether an expression of a type may give the result. For some, that shows only
// when they are evaluated.
func (r Result) allowsType(t *cel.Type) bool {
	switch t.Kind() { //nolint:exhaustive // The other kinds are for neither.
	case types.StringKind, types.DynKind:
		return true
	case types.MapKind, types.ListKind, types.StructKind:
		return r == Document
	}
	return false
}

func (r Result) newTypeError(actual string) error {
	if r == Text {
		return fmt.Errorf("it gives %s and must give a string: put string(…) around a number, and take one field of a map", actual)
	}
	return fmt.Errorf("it gives %s and must give a map, a list or a string: put string(…) around a number", actual)
}

// Evaluate gives the value of the expression for an event: a string that is not blank, or what
// encoding/json makes a JSON object or array of. The error says where the evaluation failed.
func (p *Program) Evaluate(event message.Event) (any, error) {
	out, _, err := p.program.Eval(map[string]any{variable: event})
	if err != nil {
		return nil, Failure(p.ast, err)
	}
	if text, ok := out.(types.String); ok {
		if strings.TrimSpace(string(text)) == "" {
			return nil, errors.New("it gives an empty text")
		}
		return string(text), nil
	}
	if p.want == Text {
		return nil, p.want.newTypeError(out.Type().TypeName())
	}
	value, err := out.ConvertToNative(reflect.TypeFor[*structpb.Value]())
	if err != nil {
		return nil, fmt.Errorf("its value cannot be written as JSON: %w", err)
	}
	if document, ok := value.(*structpb.Value); ok {
		switch plain := document.AsInterface().(type) {
		case map[string]any, []any:
			return plain, nil
		}
	}
	return nil, p.want.newTypeError(out.Type().TypeName())
}
