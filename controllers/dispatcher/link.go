// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"k8s.io/klog/v2"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// signBody is the frozen body of an outbox, with the signature of the link by which people answer. Every attempt gives
// the same bytes. People have to be told, so a message without a key is sent all the same.
func (r *Reconciler) signBody(ob *v1alpha1.NotificationOutbox) []byte {
	body := []byte(ob.Spec.Payload.Body)
	g, ok := signedlink.OfOutbox(ob)
	if !ok || r.LinkKeys == nil {
		return body
	}
	keys, err := r.LinkKeys()
	if err != nil {
		logf.Log.WithName("dispatcher").Error(err, "Some links in messages do not work until this is corrected", "notificationOutbox", klog.KObj(ob))
	}
	if len(keys) == 0 {
		return body
	}
	return g.Sign(body, keys)
}

// redactSignature is a result without the signature, which a receiver may have sent back: whoever may read the outbox could
// answer with it.
func redactSignature(ob *v1alpha1.NotificationOutbox, res outcome.Result) outcome.Result {
	if g, ok := signedlink.OfOutbox(ob); ok {
		res.Message = g.Hide(res.Message)
		for i := range res.Recipients {
			res.Recipients[i].Message = g.Hide(res.Recipients[i].Message)
		}
	}
	return res
}
