// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"

	"github.com/go-logr/logr"
	uberzap "go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

func newLogger(o *zap.Options) logr.Logger {
	makeLazy := uberzap.WrapCore(func(core zapcore.Core) zapcore.Core { return lazyCore{Core: core} })
	logger := zap.New(zap.UseFlagOptions(o), zap.RawZapOpts(makeLazy))
	return kube.DemoteExpectedErrors(logger)
}

// lazyCore encodes the values of a logger only when it writes a line. Each reconciliation has a
// logger of its own, and most of them log nothing.
type lazyCore struct {
	zapcore.Core

	fields []zapcore.Field
}

// With implements zapcore.Core.
func (c lazyCore) With(fields []zapcore.Field) zapcore.Core {
	c.fields = append(slices.Clip(c.fields), fields...)
	return c
}

// Check implements zapcore.Core.
func (c lazyCore) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if !c.Enabled(entry.Level) {
		return checked
	}
	return c.Core.With(c.fields).Check(entry, checked)
}
