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

// Manager is the field manager of answers. Flux takes over the fields of those whose name begins with
// kubectl.
const Manager = "workitem-answers"

const (
	// writeTimeout is how long somebody waits for what becomes of an answer.
	writeTimeout = 10 * time.Second
	// requestTimeout is how long one request to the API server may take.
	requestTimeout = 3 * time.Second
	// tryAgain is the pause after a request that failed.
	tryAgain = 200 * time.Millisecond
)

// fate is what became of an answer.
type fate int

const (
	// written means that the item has the answer.
	written fate = iota + 1
	// late means that the link cannot be used any more.
	late
	// changed means that the item is not as the page showed it. Nothing was written.
	changed
	// refused means that the API server does not take the answer. Nothing was written.
	refused
	// outdatedCRD means that the installed CRD lacks a field of the action. Nothing was written.
	outdatedCRD
	// unread means that the API server did not answer. Nothing was written.
	unread
	// unknown means that nobody knows whether the answer was written.
	unknown
)

// desk reads items and writes answers.
type desk struct {
	reader client.Reader
	writer client.Writer
	clock  clock.WithTicker
	log    logr.Logger
}

// read is the item that a grant names; nil if it does not exist.
func (d desk) read(ctx context.Context, g signedlink.Grant) (*v1alpha1.WorkItem, error) {
	ctx, stop := context.WithTimeout(ctx, requestTimeout)
	defer stop()
	item := &v1alpha1.WorkItem{}
	err := d.reader.Get(ctx, client.ObjectKey{Namespace: g.Namespace, Name: g.Name}, item)
	if err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return item, nil
}

// write writes an answer once. Each try begins with what the API server has: an earlier one may have been
// written although its result was lost. The item that it returns is the last one that was read or written; nil
// if there is none.
func (d desk) write(ctx context.Context, a answer) (*v1alpha1.WorkItem, fate) {
	ctx, stop := context.WithTimeout(ctx, writeTimeout)
	defer stop()
	lost := unread
	for {
		item, err := d.read(ctx, a.grant)
		if err == nil {
			if became := a.decide(item); became != 0 {
				return item, became
			}
			item, err = d.patch(ctx, item, a)
		}
		switch {
		case err == nil:
			d.log.Info("Wrote an answer", "workItem", klog.KObj(item), "answer", a.kind, "by", a.by())
			return item, written
		case apierrors.IsConflict(err), apierrors.IsNotFound(err):
			continue
		case kube.Refused(err):
			d.log.Error(err, "API server refuses an answer", "namespace", a.grant.Namespace, "name", a.grant.Name, "answer", a.kind)
			return item, classifyRejection(err)
		case item != nil:
			lost = unknown
		}
		d.log.V(1).Info("Could not write an answer yet", "cause", err.Error())
		if !d.pause(ctx) {
			return nil, lost
		}
	}
}

func classifyRejection(err error) fate {
	if _, ok := errors.AsType[*kube.OutdatedCRDError](err); ok {
		return outdatedCRD
	}
	return refused
}

// patch writes an answer on top of the item that was read, and returns what it was to become. It leaves alone what
// a newer API has.
func (d desk) patch(ctx context.Context, item *v1alpha1.WorkItem, a answer) (*v1alpha1.WorkItem, error) {
	ctx, stop := context.WithTimeout(ctx, requestTimeout)
	defer stop()
	answered := item.DeepCopy()
	a.give(answered)
	err := d.writer.Patch(ctx, answered, client.MergeFromWithOptions(item, client.MergeFromWithOptimisticLock{}), client.FieldOwner(Manager), kube.Strict)
	return answered, kube.DetectOutdatedCRD(err, "workitems")
}

// pause waits before the next try, and returns false if there is no time for one.
func (d desk) pause(ctx context.Context) bool {
	timer := d.clock.NewTimer(tryAgain)
	defer timer.Stop()
	select {
	case <-timer.C():
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}
