// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"fmt"
	"strings"

	celast "cel.dev/cel-go/common/ast"
	"cel.dev/cel-go/common/operators"
	"cel.dev/cel-go/common/types"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	celrules "github.com/workitem-operator/workitem-operator/internal/rules/expression"
)

// invalidDuration is a call such as duration('365d'), which CEL compiles but cannot evaluate.
type invalidDuration struct {
	// message has the fix.
	message string
	// isAlwaysEvaluated is set if the expression cannot have a result without the call.
	isAlwaysEvaluated bool
}

func (e *expression) listInvalidDurations() []invalidDuration {
	if e == nil {
		return nil
	}
	var found []invalidDuration
	root := celast.NavigateAST(e.ast.NativeRep())
	for _, call := range celast.MatchDescendants(root, celast.FunctionMatcher("duration")) {
		text, isLiteral := call.AsCall().Args()[0].AsLiteral().(types.String)
		if !isLiteral {
			continue
		}
		if types.IsError(text.ConvertToType(types.DurationType)) {
			found = append(found, invalidDuration{message: explainDuration(string(text)), isAlwaysEvaluated: isAlwaysEvaluated(call)})
		}
	}
	return found
}

// isAlwaysEvaluated reports whether a node is inside only additions and subtractions. Anything else may be a condition.
func isAlwaysEvaluated(node celast.NavigableExpr) bool {
	parent, hasParent := node.Parent()
	if !hasParent {
		return true
	}
	function := parent.AsCall().FunctionName()
	if function != operators.Add && function != operators.Subtract {
		return false
	}
	return isAlwaysEvaluated(parent)
}

func explainDuration(text string) string {
	problem := fmt.Sprintf("the duration %.32q is invalid; ", text)
	unsigned, isNegative := strings.CutPrefix(text, "-")
	length, err := datetime.ParseDuration(unsigned)
	if err != nil {
		return problem + celrules.DurationHint
	}
	if isNegative {
		length = -length
	}
	return problem + fmt.Sprintf("CEL has no unit for days or weeks, so use duration('%gh')", length.Hours())
}
