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
	celast "cel.dev/cel-go/common/ast"
	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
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

// isConstant reports whether the whole expression is a literal, such as null.
func (e *expression) isConstant() bool { return e.ast.NativeRep().Expr().Kind() == celast.LiteralKind }

// hasCall reports whether any part of the expression calls a function.
func (e *expression) hasCall(function string) bool {
	root := celast.NavigateAST(e.ast.NativeRep())
	return len(celast.MatchDescendants(root, celast.FunctionMatcher(function))) > 0
}

// hasVariable reports whether any part of the expression reads a variable.
func (e *expression) hasVariable(name string) bool {
	root := celast.NavigateAST(e.ast.NativeRep())
	isVariable := func(node celast.NavigableExpr) bool { return node.AsIdent() == name }
	return len(celast.MatchDescendants(root, isVariable)) > 0
}

// hasField reports whether any part of the expression names a field, as in a.name, a.?name or a['name'].
func (e *expression) hasField(name string) bool {
	root := celast.NavigateAST(e.ast.NativeRep())
	isField := func(node celast.NavigableExpr) bool {
		return node.AsSelect().FieldName() == name || node.AsLiteral() == types.String(name)
	}
	return len(celast.MatchDescendants(root, isField)) > 0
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

// rewriteNamespaceVariable replaces the variable "namespace" in an expression with namespaceVariable. Users write "namespace",
// but CEL reserves that word and would reject the expression.
//
// The field in metadata.namespace and the string 'namespace' stay unchanged, because tokenPattern matches them together with the
// dot or the quotes.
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
	{Substring: "overload for 'certificateExpir", Suggestion: "use certificateExpiry(data), certificateExpiries(data) or " +
		"certificateExpiries(chain, cas) with strings; the argument reader is added automatically"},
	{Substring: "'_+_' applied to '(timestamp, ", Suggestion: "add a duration in hours, such as duration('2160h') for 90 days"},
	{Substring: "token recognition error", Suggestion: "strings must be quoted and end on the same line"},
	{Substring: "Syntax error", Suggestion: "strings must be quoted, as in 'Renew ' + object.metadata.name"},
}

// seriesHints take precedence over compileHints in a source of series.
var seriesHints = []celrules.Hint{
	{Substring: "undeclared reference", Suggestion: "the variables are series.labels and series.value, plus namespace, item and " +
		"otherSources, and strings must be quoted, as in 'Renew ' + series.labels.instance"},
	{Substring: "'timestamp' applied to '(double)", Suggestion: "use " + defaultSeriesDate},
	{Substring: "Syntax error", Suggestion: "strings must be quoted, as in 'Renew ' + series.labels.instance"},
}

// compileExpression compiles the text of one of a spec's CEL expressions, and checks that it can return the wanted type.
func compileExpression(spec *v1alpha1.WorkItemSourceSpec, text string, want resultType) (*expression, error) {
	environment := objectEnvironment
	hints := compileHints
	if spec.Prometheus != nil {
		environment = seriesEnvironment
		hints = slices.Concat(seriesHints, compileHints)
	}
	env, err := environment()
	if err != nil {
		return nil, fmt.Errorf("preparing CEL: %w", err)
	}
	text = rewriteNamespaceVariable(text)
	checked, issues := env.Compile(text)
	if issues.Err() != nil {
		return nil, celrules.NewCompileError(issues.Errors()[0], hints...)
	}
	if err := checkResultType(checked.OutputType(), want); err != nil {
		return nil, err
	}
	// The checked AST served only for validation. The program is built from an unchecked AST, so that CEL selects each overload at
	// run time. In timestamp(object.data['t']), the type checker cannot know that the argument is a string. It would select the
	// first overload of timestamp, which rejects a string.
	unchecked, _ := env.Parse(text) // Compile has parsed the same text.
	options := append(celrules.Limits(maxValueBytes), cel.CostTracking(expiryCost{}))
	program, err := env.Program(unchecked, options...)
	if err != nil {
		return nil, fmt.Errorf("preparing the expression: %w", err)
	}
	return &expression{program: program, ast: unchecked}, nil
}

// checkResultType returns an error if an expression of the actual type can never return the wanted one.
func checkResultType(actual *cel.Type, want resultType) error {
	if actual.TypeName() == types.OptionalType.TypeName() {
		actual = actual.Parameters()[0] // Check the type inside the optional, because evaluate unwraps the result.
	}
	kind := actual.Kind()
	if kind == types.DynKind {
		return nil // The type is known only at run time.
	}
	if kind == types.StringKind || kind == types.NullTypeKind {
		return nil // Both a date and a text can be a string, or be absent.
	}
	if kind == types.TimestampKind && want == resultDate {
		return nil
	}
	return newTypeError(want, cel.FormatCELType(actual))
}

func newTypeError(want resultType, actual string) error {
	if want == resultDate {
		return fmt.Errorf(
			"the expression returns %s, but must return a timestamp, a string such as 2027-03-01T09:00:00Z or 2027-03-01, or null", actual)
	}
	return fmt.Errorf("the expression returns %s, but must return a string; convert it with string(…)", actual)
}

// evaluate runs the expression for an object, and unwraps an optional result. It returns ErrMissingField if the expression reads
// a field that does not exist. certificateName is the value of the variable certificate, or empty if there is none.
func (e *expression) evaluate(o *Object, reader *certificate.Reader, certificateName string) (ref.Val, error) {
	var name ref.Val = types.String(certificateName)
	if certificateName == "" {
		// In CEL, an error can be the value of a variable. Only an expression that reads the variable then fails.
		name = types.NewErr("the variable certificate is set only if dueTimeExpression returns the result of certificateExpiries")
	}
	result, _, err := e.program.Eval(map[string]any{
		"object":          o.Content, // An expression compiles with only one of these two names.
		"series":          o.Content,
		namespaceVariable: o.Namespace,
		"item":            o.item,
		"otherSources":    o.otherSources,
		"certificate":     name,
		readerVariable:    &opaque[*certificate.Reader]{celType: readerType, value: reader},
	})
	if err != nil {
		if strings.HasPrefix(err.Error(), "no such key") {
			return nil, fmt.Errorf("%w (%w)", ErrMissingField, err)
		}
		return nil, celrules.NewEvalError(e.ast, err)
	}
	optional, isOptional := result.(*types.Optional)
	if !isOptional {
		return result, nil
	}
	if !optional.HasValue() {
		return types.NullValue, nil
	}
	return optional.GetValue(), nil
}

// evaluateDates runs dueTimeExpression, and returns a task for each date of an object, or ErrNoDate. Only certificateExpiries
// yields several dates. Each task has only its date and certificate name; Evaluate fills in the rest.
//
// If some certificates are unreadable, evaluateDates returns the tasks of the readable certificates together with an error.
func (e *expression) evaluateDates(o *Object, reader *certificate.Reader, zone *time.Location) (tasks []*Task, err error) {
	result, err := e.evaluate(o, reader, "")
	if err != nil {
		return nil, err
	}
	switch value := result.(type) {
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
	case *expiriesValue:
		found := value.value
		reader.Replaced = append(reader.Replaced, found.replaced...)
		for _, expiry := range found.list {
			name := sanitizeText(expiry.Name, maxTitle, singleLine)
			tasks = append(tasks, &Task{Date: newInstantDate(expiry.Time), certificate: name})
		}
		return tasks, found.err
	}
	return nil, newTypeError(resultDate, result.Type().TypeName())
}

// evaluateText runs the expression for a title, a name or another text. It returns "" if the result is null.
func (e *expression) evaluateText(o *Object, reader *certificate.Reader, certificateName string) (string, error) {
	result, err := e.evaluate(o, reader, certificateName)
	if err != nil {
		return "", err
	}
	switch value := result.(type) {
	case types.Null:
		return "", nil
	case types.String:
		return string(value), nil
	}
	return "", newTypeError(resultText, result.Type().TypeName())
}
