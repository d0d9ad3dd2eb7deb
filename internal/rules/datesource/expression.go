// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"

	celrules "github.com/workitem-operator/workitem-operator/internal/rules/expression"
)

// resultType is the type that an expression must return.
type resultType int

const (
	resultDate resultType = iota + 1
	resultText
)

// expression is a compiled CEL expression.
type expression struct {
	program cel.Program
	ast     *cel.Ast
}

// namespaceVariable replaces the variable namespace, which is a reserved word in CEL. It has the same length, so
// positions in error messages stay correct.
const namespaceVariable = "nameSpace"

// tokenPattern matches identifiers. It matches string literals, comments and field selections first, so that their
// contents are not mistaken for identifiers.
var tokenPattern = regexp.MustCompile(`(?s)` +
	`[rR]""".*?"""|[rR]'''.*?'''|[rR]"[^"]*"|[rR]'[^']*'|` + // Raw strings
	`"""(?:\\.|[^\\])*?"""|'''(?:\\.|[^\\])*?'''|` + // Multiline strings
	`"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|` + // Other strings
	`//[^\n]*|` + // Comments
	`\.\s*\??\s*\w+|` + // Field selections
	`\w+`)

func rewriteNamespaceVariable(source string) string {
	return tokenPattern.ReplaceAllStringFunc(source, func(token string) string {
		if token == "namespace" {
			return namespaceVariable
		}
		return token
	})
}

var compileHints = []celrules.Hint{
	{Substring: "undeclared reference", Suggestion: "the variables are object and namespace, plus item, otherSources and " +
		"certificate, and strings must be quoted, as in 'Renew ' + object.metadata.name"},
	{Substring: "token recognition error", Suggestion: "strings must be quoted and end on the same line"},
	{Substring: "Syntax error", Suggestion: "strings must be quoted, as in 'Renew ' + object.metadata.name"},
}

func compileExpression(source string, want resultType) (*expression, error) {
	env, err := environment()
	if err != nil {
		return nil, fmt.Errorf("preparing CEL: %w", err)
	}
	source = rewriteNamespaceVariable(source)
	ast, issues := env.Compile(source)
	if issues.Err() != nil {
		return nil, celrules.NewCompileError(issues.Errors()[0], compileHints...)
	}
	t := ast.OutputType()
	if t.TypeName() == types.OptionalType.TypeName() {
		t = t.Parameters()[0]
	}
	isDate := want == resultDate && t.Kind() == types.TimestampKind
	mayBeTextOrNull := slices.Contains([]types.Kind{types.DynKind, types.StringKind, types.NullTypeKind}, t.Kind())
	if !isDate && !mayBeTextOrNull {
		return nil, newTypeError(want, cel.FormatCELType(t))
	}
	// The checked AST is only good for validation. The checker gives an index into a dyn value a free type
	// variable, which then binds to the first overload of the enclosing call: timestamp(object.data['t']) would
	// accept only a timestamp. An unchecked AST selects overloads by the values at run time.
	ast, _ = env.Parse(source)
	options := append(celrules.Limits(maxValueBytes), cel.CostTracking(expiryCost{}))
	program, err := env.Program(ast, options...)
	if err != nil {
		return nil, fmt.Errorf("preparing the expression: %w", err)
	}
	return &expression{program: program, ast: ast}, nil
}

func newTypeError(want resultType, actual string) error {
	if want == resultDate {
		return fmt.Errorf(
			"the expression returns %s, but must return a timestamp, a string such as 2027-03-01T09:00:00Z or 2027-03-01, or null", actual)
	}
	return fmt.Errorf("the expression returns %s, but must return a string; convert it with string(…)", actual)
}

// evaluate evaluates the expression for an object. It returns ErrMissingField if a field does not exist.
func (e *expression) evaluate(o *Object, certificate string) (ref.Val, error) {
	var name ref.Val = types.String(certificate)
	if certificate == "" {
		name = types.NewErr("the variable certificate is set only if dueTimeExpression returns the result of certificateExpiries")
	}
	out, _, err := e.program.Eval(map[string]any{
		"object": o.Content, namespaceVariable: o.Namespace, "item": o.item, "otherSources": o.otherSources, "certificate": name,
	})
	if err != nil {
		if strings.HasPrefix(err.Error(), "no such key") {
			return nil, fmt.Errorf("%w (%w)", ErrMissingField, err)
		}
		return nil, celrules.NewEvalError(e.ast, err)
	}
	if optional, ok := out.(*types.Optional); ok {
		if !optional.HasValue() {
			return types.NullValue, nil
		}
		return optional.GetValue(), nil
	}
	return out, nil
}

// evaluateDates returns a task with only its date for each date of an object, or ErrNoDate. An error together with tasks means
// that some dates are missing.
func (e *expression) evaluateDates(o *Object, zone *time.Location) (tasks []*Task, err error) {
	out, err := e.evaluate(o, "")
	if err != nil {
		return nil, err
	}
	switch value := out.(type) {
	case types.Null:
		return nil, ErrNoDate
	case types.Timestamp:
		return []*Task{{Date: newInstantDate(value.Time)}}, nil
	case types.String:
		date, err := parseDate(string(value), zone)
		if err != nil {
			return nil, err
		}
		return []*Task{{Date: date}}, nil
	case *expiries:
		for _, expiry := range value.list {
			name := sanitizeText(expiry.Name, maxTitle, singleLine)
			tasks = append(tasks, &Task{Date: newInstantDate(expiry.Time), certificate: name})
		}
		return tasks, value.err
	}
	return nil, newTypeError(resultDate, out.Type().TypeName())
}

// evaluateText returns the string result for an object, or "" if the result is null.
func (e *expression) evaluateText(o *Object, certificate string) (string, error) {
	out, err := e.evaluate(o, certificate)
	if err != nil {
		return "", err
	}
	switch value := out.(type) {
	case types.Null:
		return "", nil
	case types.String:
		return string(value), nil
	}
	return "", newTypeError(resultText, out.Type().TypeName())
}
