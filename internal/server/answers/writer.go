// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"context"
	"errors"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// FieldManager is the field manager of answers. Flux takes over the fields of those whose name begins with
// kubectl.
const FieldManager = "workitem-answers"

const (
	// writeTimeout is how long somebody waits for what becomes of an answer.
	writeTimeout = 10 * time.Second
	// requestTimeout is how long one request to the API server may take.
	requestTimeout = 3 * time.Second
	// retryInterval is the pause after a request that failed.
	retryInterval = 200 * time.Millisecond
)

// result is what became of an answer.
type result int

const (
	// resultWritten means that the item has the answer.
	resultWritten result = iota + 1
	// resultLinkObsolete means that the link cannot be used any more.
	resultLinkObsolete
	// resultItemChanged means that the item is not as the page showed it. Nothing was written.
	resultItemChanged
	// resultRejected means that the API server does not take the answer. Nothing was written.
	resultRejected
	// resultOutdatedCRD means that the installed CRD lacks a field of the action. Nothing was written.
	resultOutdatedCRD
	// resultReadFailed means that the API server did not answer. Nothing was written.
	resultReadFailed
	// resultUnknown means that nobody knows whether the answer was written.
	resultUnknown
)

// itemWriter reads items and writes answers.
type itemWriter struct {
	reader client.Reader
	writer client.Writer
	clock  clock.WithTicker
	log    logr.Logger
}

// getItem is the item that a grant names; nil if it does not exist.
func (w itemWriter) getItem(ctx context.Context, g signedlink.Grant) (*v1alpha1.WorkItem, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	item := &v1alpha1.WorkItem{}
	err := w.reader.Get(ctx, client.ObjectKey{Namespace: g.Namespace, Name: g.Name}, item)
	if err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return item, nil
}

// writeAction writes an answer once. Each try begins with what the API server has: an earlier one may have been
// written although its result was lost. The item that it returns is the last one that was read or written; nil
// if there is none.
func (w itemWriter) writeAction(ctx context.Context, a action) (*v1alpha1.WorkItem, result) {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	timeoutResult := resultReadFailed
	for {
		item, err := w.getItem(ctx, a.grant)
		if err == nil {
			if res := a.checkPreconditions(item); res != 0 {
				return item, res
			}
			item, err = w.patchItem(ctx, item, a)
		}
		switch {
		case err == nil:
			w.log.Info("Wrote an answer", "workItem", klog.KObj(item), "answer", a.kind, "by", a.actor())
			return item, resultWritten
		case apierrors.IsConflict(err), apierrors.IsNotFound(err):
			continue
		case kube.Refused(err):
			w.log.Error(err, "API server refuses an answer", "namespace", a.grant.Namespace, "name", a.grant.Name, "answer", a.kind)
			return item, classifyRejection(err)
		case item != nil:
			timeoutResult = resultUnknown
		}
		w.log.V(1).Info("Could not write an answer yet", "cause", err.Error())
		if !w.waitForRetry(ctx) {
			return nil, timeoutResult
		}
	}
}

func classifyRejection(err error) result {
	if _, ok := errors.AsType[*kube.OutdatedCRDError](err); ok {
		return resultOutdatedCRD
	}
	return resultRejected
}

// patchItem writes an answer on top of the item that was read, and returns what it was to become. It leaves alone what
// a newer API has.
func (w itemWriter) patchItem(ctx context.Context, item *v1alpha1.WorkItem, a action) (*v1alpha1.WorkItem, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	updated := item.DeepCopy()
	a.applyTo(updated)
	err := w.writer.Patch(ctx, updated, client.MergeFromWithOptions(item, client.MergeFromWithOptimisticLock{}), client.FieldOwner(FieldManager), kube.Strict)
	return updated, kube.DetectOutdatedCRD(err, "workitems")
}

// waitForRetry waits before the next try, and returns false if there is no time for one.
func (w itemWriter) waitForRetry(ctx context.Context) bool {
	timer := w.clock.NewTimer(retryInterval)
	defer timer.Stop()
	select {
	case <-timer.C():
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}
