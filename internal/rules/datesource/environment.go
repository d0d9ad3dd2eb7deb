// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"regexp"
	"sync"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"
	"cel.dev/cel-go/common/types/traits"
	"cel.dev/cel-go/ext"

	celrules "github.com/workitem-operator/workitem-operator/internal/rules/expression"
)

const (
	// maxValueBytes is above the API server's request limit, so an expression can read any stored object.
	maxValueBytes = 4 << 20
	// maxRange limits lists.range, which allocates its result before the memory limit applies.
	maxRange = 10_000
)

// objectEnvironment is for sources of Kubernetes objects, and seriesEnvironment for those of Prometheus.
var (
	objectEnvironment = sync.OnceValues(func() (*cel.Env, error) { return newEnvironment(cel.Variable("object", cel.DynType)) })
	seriesEnvironment = sync.OnceValues(func() (*cel.Env, error) {
		// With a declaration for each field, a misspelled one does not compile.
		return newEnvironment(
			cel.Variable("series.labels", cel.MapType(cel.StringType, cel.StringType)),
			cel.Variable("series.value", cel.DoubleType),
		)
	})
)

// newEnvironment returns an environment with the language features and CEL extensions that Kubernetes enables, plus cel.bind and the
// certificate functions. subject declares the variables for what the source reads.
//
// The Kubernetes CEL libraries are built on another module path of cel-go and cannot be loaded here. The four of their functions that
// help to extract a date are declared below.
func newEnvironment(subject ...cel.EnvOption) (*cel.Env, error) {
	list := []*cel.Type{cel.ListType(cel.DynType)}
	twoStrings := []*cel.Type{cel.StringType, cel.StringType}
	return celrules.NewEnvironment(append(subject,
		cel.Variable(namespaceVariable, cel.DynType),
		cel.Variable("item", cel.DynType),
		cel.Variable("otherSources", cel.ListType(cel.StringType)),
		cel.Variable("certificate", cel.StringType),
		cel.Variable(readerVariable, readerType),
		declareReaderMacros(),
		declareExpiryFunction(),
		declareExpiriesFunction(),
		declareLifetimeFunction(),
		ext.Bindings(),
		ext.Lists(ext.ListsMaxRangeSize(maxRange)),
		ext.Sets(),
		ext.TwoVarComprehensions(),
		cel.Function("min", cel.MemberOverload("list_min", list, cel.DynType, bindExtremum(types.IntNegOne))),
		cel.Function("max", cel.MemberOverload("list_max", list, cel.DynType, bindExtremum(types.IntOne))),
		cel.Function("find", cel.MemberOverload("string_find", twoStrings, cel.StringType,
			bindRegexp(func(re *regexp.Regexp, text string) any { return re.FindString(text) }))),
		cel.Function("findAll", cel.MemberOverload("string_find_all", twoStrings, cel.ListType(cel.StringType),
			bindRegexp(func(re *regexp.Regexp, text string) any { return re.FindAllString(text, -1) }))),
	)...)
}

// bindExtremum implements list.min() or list.max() for CEL. CEL's Compare returns -1 for less and 1 for greater. An element
// replaces the best element so far if Compare returns replaceIf, so replaceIf is -1 for min and 1 for max.
func bindExtremum(replaceIf types.Int) cel.OverloadOpt {
	return cel.UnaryBinding(func(value ref.Val) ref.Val {
		list := value.(traits.Lister)   // CEL checks argument types before the call.
		best := list.Get(types.IntZero) // For an empty list, Get returns a CEL error, which becomes the result.
		for it := list.Iterator(); it.HasNext() == types.True; {
			element := it.Next()
			comparer, ok := element.(traits.Comparer)
			if !ok {
				return types.MaybeNoSuchOverloadErr(element)
			}
			comparison := comparer.Compare(best)
			if types.IsError(comparison) {
				return comparison
			}
			if comparison == replaceIf {
				best = element
			}
		}
		return best
	})
}

// bindRegexp implements text.find(pattern) or text.findAll(pattern), depending on search.
func bindRegexp(search func(re *regexp.Regexp, text string) any) cel.OverloadOpt {
	return cel.BinaryBinding(func(text, pattern ref.Val) ref.Val {
		re, err := regexp.Compile(string(pattern.(types.String)))
		if err != nil {
			return types.WrapErr(err)
		}
		found := search(re, string(text.(types.String)))
		return types.DefaultTypeAdapter.NativeToValue(found)
	})
}
