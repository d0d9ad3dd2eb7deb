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

// signBody returns the frozen body of an outbox with its answer link signed. Every attempt gets the same bytes.
func (r *Reconciler) signBody(ob *v1alpha1.NotificationOutbox) []byte {
	return r.signLink(ob, []byte(ob.Spec.Payload.Body))
}

// signLink signs the answer link of an outbox in a part of its payload. Without a key the message is sent anyway,
// because the notification matters more than the link.
func (r *Reconciler) signLink(ob *v1alpha1.NotificationOutbox, body []byte) []byte {
	g, ok := signedlink.GrantForOutbox(ob)
	if !ok || r.LinkKeys == nil {
		return body
	}
	keys, err := r.LinkKeys()
	if err != nil {
		logf.Log.WithName("dispatcher").Error(err,
			"Failed to load answer link keys; some links will not work until this is fixed", "notificationOutbox", klog.KObj(ob))
	}
	if len(keys) == 0 {
		return body
	}
	return g.Sign(body, keys)
}

// redactSignature removes the link's signature from a result, in case the receiver echoed it. Any user who can read
// the outbox could otherwise use the link.
func redactSignature(ob *v1alpha1.NotificationOutbox, res outcome.Result) outcome.Result {
	if g, ok := signedlink.GrantForOutbox(ob); ok {
		res.Message = g.Redact(res.Message)
		for i := range res.Recipients {
			res.Recipients[i].Message = g.Redact(res.Recipients[i].Message)
		}
	}
	return res
}
