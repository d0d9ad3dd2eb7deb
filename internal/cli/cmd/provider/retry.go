// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/outbox"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// requestRetry asks the operator to retry pending notifications now, after a successful test. Otherwise the operator
// would detect the recovery only at the next attempt, possibly minutes later.
func requestRetry(ctx context.Context, f *cmdutil.Factory, provider *v1alpha1.NotificationProvider) error {
	c, err := f.Client()
	if err != nil {
		return err
	}
	pending, err := outbox.CountPending(ctx, c, provider)
	f.Warn("pending notifications may not be retried immediately", err)
	if all := provider.Status.Waiting; all != nil && provider.Spec.SharedWith != nil {
		pending = max(pending, int(all.Notifications)) // Includes other namespaces.
	}
	if provider.Spec.Suspend {
		return nil // The operator sends nothing until the provider is resumed.
	}
	if pending == 0 && provider.Status.Pause == nil {
		return nil // There is no notification to retry and no pause to end.
	}
	at := f.Clock.Now().UTC().Format(time.RFC3339)
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, v1alpha1.AnnotationRetryNow, at)
	what := "the pending notifications for " + provider.Name
	if pending > 0 {
		what += fmt.Sprintf(" (%d)", pending)
	}
	err = c.Patch(ctx, provider.DeepCopy(), client.RawPatch(types.MergePatchType, patch))
	switch {
	case apierrors.IsForbidden(err):
		f.Notef("you lack permission to retry %s now. A user who can patch the provider can run:\n  kubectl -n %s annotate "+
			"--overwrite notificationproviders.workitem.dev %s %s=%s",
			what, provider.Namespace, provider.Name, v1alpha1.AnnotationRetryNow, at)
		return nil
	case err != nil:
		return fmt.Errorf("requesting an immediate retry: %w", err)
	}
	f.Notef("asked the operator to retry %s now.", what)
	return nil
}
