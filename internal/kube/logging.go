// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// DemoteExpectedErrors returns a logger that logs two expected errors at debug level: a cancelled request, as in a
// graceful shutdown, and a create in a namespace that is being deleted. controller-runtime and client-go would log
// both as errors with a stack trace.
func DemoteExpectedErrors(logger logr.Logger) logr.Logger {
	return logger.WithSink(demotingSink{logger.GetSink()})
}

type demotingSink struct{ logr.LogSink }

// Error implements logr.LogSink.
func (s demotingSink) Error(err error, msg string, keysAndValues ...any) {
	const debugLevel = 1
	isExpected := errors.Is(err, context.Canceled) || apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
	if !isExpected {
		s.LogSink.Error(err, msg, keysAndValues...)
		return
	}
	if s.Enabled(debugLevel) {
		s.Info(debugLevel, msg, append(slices.Clip(keysAndValues), "cause", err.Error())...)
	}
}

// WithValues implements logr.LogSink.
func (s demotingSink) WithValues(keysAndValues ...any) logr.LogSink {
	return demotingSink{s.LogSink.WithValues(keysAndValues...)}
}

// WithName implements logr.LogSink.
func (s demotingSink) WithName(name string) logr.LogSink {
	return demotingSink{s.LogSink.WithName(name)}
}

// NewLogConstructor gives the log lines of a controller the keys that Builder.For would give them for one of our kinds.
func NewLogConstructor(base logr.Logger, controller, kind string) func(*reconcile.Request) logr.Logger {
	log := base.WithValues("controller", controller, "controllerGroup", v1alpha1.GroupName, "controllerKind", kind)
	return func(req *reconcile.Request) logr.Logger {
		if req == nil {
			return log
		}
		values := []any{kind, klog.KRef(req.Namespace, req.Name), "namespace", req.Namespace, "name", req.Name}
		return log.WithValues(values...)
	}
}
