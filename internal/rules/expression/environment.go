// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression

import (
	"reflect"
	"strings"
	"sync"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"
	"cel.dev/cel-go/common/types/traits"
	"cel.dev/cel-go/ext"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const (
	// variable is the name of the only variable.
	variable = "event"
	// maxSourceLength is the maximum length of an expression, in characters.
	maxSourceLength = 4096
	// maxCost bounds the work of an evaluation, in CEL's units: about one for each step, and one
	// for every ten characters that a function reads.
	maxCost = 300_000
	// maxSize is the maximum size of a value in bytes, including nested values.
	maxSize = 128 << 10
	// maxDepth is the maximum nesting depth of maps and lists.
	maxDepth = 32
)

// environment returns the CEL environment for expressions over an event.
var environment = sync.OnceValues(func() (*cel.Env, error) {
	return NewEnvironment(
		ext.NativeTypes(reflect.TypeFor[message.Event](), ext.ParseStructTag("json")),
		cel.Variable(variable, eventType),
		declareEventMethod("ticketTitle", message.Event.TicketTitle),
		declareEventMethod("ticketDescription", message.Event.TicketDescription),
		declareEventMethod("ticketComment", message.Event.TicketComment))
})

var eventType = cel.ObjectType("message.Event")

// declareEventMethod makes a text available as event.NAME(). A field would also be part of every webhook's JSON.
func declareEventMethod(name string, text func(message.Event) string) cel.EnvOption {
	call := func(receiver ref.Val) ref.Val {
		event, ok := receiver.Value().(message.Event)
		if !ok {
			return types.MaybeNoSuchOverloadErr(receiver)
		}
		return types.String(text(event))
	}
	return cel.Function(name, cel.MemberOverload(eventMethodPrefix+name, []*cel.Type{eventType}, cel.StringType, cel.UnaryBinding(call)))
}

// eventMethodPrefix starts the overload ID of each method of event.
const eventMethodPrefix = "event_"

// eventMethodCosts charges for the methods of event. CEL would count each as one step, so a loop could run for minutes.
type eventMethodCosts struct{}

// CallCost implements interpreter.ActualCostEstimator. nil selects the default cost.
func (eventMethodCosts) CallCost(_, overloadID string, _ []ref.Val, _ ref.Val) *uint64 {
	if !strings.HasPrefix(overloadID, eventMethodPrefix) {
		return nil
	}
	return new(uint64(maxCost / 100))
}

// NewEnvironment returns an environment with the options that all expressions share, followed by the given ones. It is
// safe for concurrent use.
func NewEnvironment(options ...cel.EnvOption) (*cel.Env, error) {
	env, err := cel.NewEnv(append(sharedOptions(), options...)...)
	if err != nil {
		return nil, err
	}
	// Avoid a data race in cel-go 0.33. The first undeclared name makes it build a catalog of suggestions, which other
	// compilations read without a lock. Compile such a name now, before other goroutines can use the environment.
	_, _ = env.Compile("undeclared")
	return env, nil
}

// sharedOptions returns the functions of all expressions, and the limit on their length.
func sharedOptions() []cel.EnvOption {
	return []cel.EnvOption{
		cel.ParserExpressionSizeLimit(maxSourceLength),
		cel.OptionalTypes(),
		cel.CrossTypeNumericComparisons(true),
		ext.Strings(),
		// CEL measures a value only after allocating it. replace and join can produce gigabytes in one step from inputs
		// within the limits, so these overrides check the size first.
		cel.Function("replace",
			cel.MemberOverload("string_replace_string_string",
				[]*cel.Type{cel.StringType, cel.StringType, cel.StringType}, cel.StringType, cel.FunctionBinding(boundedReplace)),
			cel.MemberOverload("string_replace_string_string_int",
				[]*cel.Type{cel.StringType, cel.StringType, cel.StringType, cel.IntType}, cel.StringType,
				cel.FunctionBinding(boundedReplace))),
		cel.Function("join",
			cel.MemberOverload("list_join", []*cel.Type{cel.ListType(cel.StringType)}, cel.StringType, cel.FunctionBinding(boundedJoin)),
			cel.MemberOverload("list_join_string",
				[]*cel.Type{cel.ListType(cel.StringType), cel.StringType}, cel.StringType, cel.FunctionBinding(boundedJoin))),
	}
}

// Limits returns the options that limit an evaluation to maxCost and to maxBytes of memory. In a loop, CEL measures the
// memory of only every 64th value, because measuring a growing list in each iteration would traverse it each time.
func Limits(maxBytes uint32) []cel.ProgramOption {
	bytes := types.NewSizeCalculator(types.SizeCalculatorStringUnitLength(1), types.SizeCalculatorMaxDepth(maxDepth))
	return []cel.ProgramOption{
		cel.CostLimit(maxCost), cel.MemoryLimit(maxBytes),
		cel.MemoryTracking(types.MemoryTrackerSizeCalculator(bytes), types.MemoryTrackerSampleInterval(64)),
	}
}

// boundedReplace implements text.replace(old, new) and text.replace(old, new, count). It computes the size of the result
// first, and fails if that exceeds maxSize.
func boundedReplace(args ...ref.Val) ref.Val {
	text := toString(args[0])
	old := toString(args[1])
	replacement := toString(args[2])
	count := -1 // Replace all matches.
	if len(args) > 3 {
		if limit, ok := args[3].(types.Int); ok {
			count = int(limit)
		}
	}
	matches := strings.Count(text, old)
	if count >= 0 {
		matches = min(matches, count)
	}
	size := len(text) + matches*(len(replacement)-len(old))
	if size > maxSize {
		return newSizeLimitError()
	}
	return types.String(strings.Replace(text, old, replacement, count))
}

// boundedJoin implements list.join() and list.join(separator). It computes the size of the result first, and fails if
// that exceeds maxSize.
func boundedJoin(args ...ref.Val) ref.Val {
	list, ok := args[0].(traits.Lister)
	if !ok {
		return types.MaybeNoSuchOverloadErr(args[0])
	}
	separator := ""
	if len(args) > 1 {
		separator = toString(args[1])
	}
	var parts []string
	size := 0
	for it := list.Iterator(); it.HasNext() == types.True; {
		part, ok := it.Next().(types.String)
		if !ok {
			return types.NewErr("join accepts only strings; convert other values with string(…)")
		}
		size += len(part) + len(separator)
		if size-len(separator) > maxSize { // No separator follows the last part.
			return newSizeLimitError()
		}
		parts = append(parts, string(part))
	}
	return types.String(strings.Join(parts, separator))
}

// newSizeLimitError returns a new value each time, because CEL stores the error's location in it.
func newSizeLimitError() ref.Val { return types.NewErr("string size limit exceeded") }

func toString(value ref.Val) string {
	text, _ := value.(types.String) // CEL has checked the type.
	return string(text)
}
