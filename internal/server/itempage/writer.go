// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// FieldManager is the field manager for actions. It must not start with "kubectl", because Flux takes over the fields
// of such managers.
const FieldManager = "workitem-answers"

const (
	// WriteTimeout limits the total time to write an action, including retries.
	WriteTimeout = 10 * time.Second
	// requestTimeout limits a single request to the API server.
	requestTimeout = 3 * time.Second
	// retryInterval is the delay after a failed request.
	retryInterval = 200 * time.Millisecond
)

// result is the outcome of writing an action.
type result int

const (
	// resultNeedsWrite means that the action has passed its checks and is not written yet. It is never the final result.
	resultNeedsWrite result = iota
	// resultWritten means that the item has the record of this submission.
	resultWritten
	// resultLinkExpired means that the link has expired.
	resultLinkExpired
	// resultUnconfirmed means that the user has to confirm the action. Nothing was written.
	resultUnconfirmed
	// resultInvalidDate means that the entered date cannot be used. Nothing was written.
	resultInvalidDate
	// resultLinkObsolete means that the link no longer applies to the item. For a signed-in user, it means that the item is
	// completed, cancelled or deleted.
	resultLinkObsolete
	// resultItemChanged means that the item no longer matches what the page showed, or that the action would have no
	// effect on it. Nothing was written.
	resultItemChanged
	// resultUnchanged means that the item already is as the form asks, although not because of this form. Nothing was written.
	resultUnchanged
	// resultRejected means that the API server rejected the read or the patch. Nothing was written.
	resultRejected
	// resultMetadataMutated means that the patch was denied because a mutating admission policy changed a label or an
	// annotation. Nothing was written.
	resultMetadataMutated
	// resultOutdatedCRD means that the installed CRD lacks a field of the action. Nothing was written.
	resultOutdatedCRD
	// resultReadFailed means that the item could not be read from the API server. Nothing was written.
	resultReadFailed
	// resultUnknown means that a patch was sent and may or may not have been applied.
	resultUnknown
)

// itemWriter reads items from the API server and writes actions to them.
type itemWriter struct {
	reader client.Reader
	writer client.Writer
	clock  clock.Clock
	log    logr.Logger
}

// getItem reads the actor's item. It returns nil and no error if the item does not exist.
func (w itemWriter) getItem(ctx context.Context, who actor) (*v1alpha1.WorkItem, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	item := &v1alpha1.WorkItem{}
	err := w.reader.Get(ctx, who.key, item)
	if err != nil {
		return nil, kube.IgnoreObjectNotFound(err)
	}
	return item, nil
}

// writeAction writes an action at most once, and retries temporary failures until WriteTimeout. It returns the item as last
// read or written. The item is nil if it does not exist, if the API server rejected the read, or after the timeout. After a
// rejected patch, the item has the change that was not saved.
func (w itemWriter) writeAction(ctx context.Context, a submission) (*v1alpha1.WorkItem, decision) {
	ctx, cancel := context.WithTimeout(ctx, WriteTimeout)
	defer cancel()
	resultOnTimeout := resultReadFailed // Until a patch may have been applied, a timeout means that nothing was saved.
	for {
		item, d, err := w.attemptWrite(ctx, a)
		if err == nil {
			return item, d
		}
		if apierrors.IsConflict(err) || kube.IsObjectNotFound(err) {
			continue // The item was changed or deleted after it was read, so check the action again.
		}
		if kube.IsPermanentRejection(err) {
			w.log.Error(err, "API server rejected the action", "namespace", a.actor.key.Namespace, "name", a.actor.key.Name, "answer", a.kind)
			return item, decision{result: classifyRejection(err)}
		}
		if d.result == resultUnknown {
			// The patch failed without a clear response, so it may have been applied. Later attempts cannot rule that out
			// if they fail too.
			resultOnTimeout = resultUnknown
		}
		w.log.V(1).Info("Failed to apply the action, retrying", "cause", err.Error())
		// Sleep can return true although ctx is done, if the interval ended at the same time.
		if !kube.Sleep(w.clock, retryInterval, ctx.Done()) || ctx.Err() != nil {
			return nil, decision{result: resultOnTimeout}
		}
	}
}

// attemptWrite reads the item, checks the action and sends the patch. Every attempt repeats the check, because the patch of
// an earlier attempt may have succeeded although its response was lost. If attemptWrite returns an error, the result is
// resultReadFailed for a failed read, and resultUnknown for a failed patch.
func (w itemWriter) attemptWrite(ctx context.Context, a submission) (*v1alpha1.WorkItem, decision, error) {
	item, err := w.getItem(ctx, a.actor)
	if err != nil {
		return nil, decision{result: resultReadFailed}, err
	}
	d := a.decide(item)
	if d.result != resultNeedsWrite {
		return item, d, nil
	}
	updated, err := w.patchItem(ctx, item, d.applied.Spec)
	if err != nil {
		return updated, decision{result: resultUnknown}, err
	}
	w.log.Info("Applied action to WorkItem", "workItem", klog.KObj(updated), "answer", a.kind, "by", a.actor.recordedName())
	d.result = resultWritten
	return updated, d, nil
}

func classifyRejection(err error) result {
	if _, ok := errors.AsType[*kube.OutdatedCRDError](err); ok {
		return resultOutdatedCRD
	}
	// config/policy/answers.yaml mentions exemptKeys when it denies a change to labels or annotations. An action changes
	// neither, so a mutating policy did.
	if strings.Contains(err.Error(), "exemptKeys") {
		return resultMetadataMutated
	}
	return resultRejected
}

// patchItem gives a copy of the item a new spec, sends the difference and returns the copy. The request fails with a
// conflict if the item has changed since it was read. A merge patch preserves fields that this version does not know.
func (w itemWriter) patchItem(ctx context.Context, item *v1alpha1.WorkItem, spec *v1alpha1.WorkItemSpec) (*v1alpha1.WorkItem, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	updated := item.DeepCopy()
	updated.Spec = *spec
	patch := client.MergeFromWithOptions(item, client.MergeFromWithOptimisticLock{})
	// Without kube.Strict, an outdated CRD would make the API server drop unknown fields and report success.
	err := w.writer.Patch(ctx, updated, patch, client.FieldOwner(FieldManager), kube.Strict)
	return updated, kube.DetectOutdatedCRD(err, "workitems")
}
