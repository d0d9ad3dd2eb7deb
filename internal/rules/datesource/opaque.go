// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"errors"
	"reflect"

	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"
)

// opaque carries a Go value through a CEL expression, which cannot inspect it.
type opaque[T any] struct {
	celType *types.Type
	value   T
}

// ConvertToNative implements ref.Val.
func (o *opaque[T]) ConvertToNative(reflect.Type) (any, error) { return nil, errors.ErrUnsupported }

// ConvertToType implements ref.Val.
func (o *opaque[T]) ConvertToType(ref.Type) ref.Val { return types.NoSuchOverloadErr() }

// Equal implements ref.Val.
func (o *opaque[T]) Equal(other ref.Val) ref.Val { return types.Bool(other == o) }

// Type implements ref.Val.
func (o *opaque[T]) Type() ref.Type { return o.celType }

// Value implements ref.Val. CEL measures the result, so it must not be a ref.Val again.
func (o *opaque[T]) Value() any { return o.value }
