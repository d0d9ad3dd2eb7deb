// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
)

// serve runs everything until it is interrupted.
func serve(ctx context.Context) (err error) {
	s, err := newEnvironment(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	ops := s.receiver.Endpoint("/ops", deliverytest.IETF, nil)
	pager := s.receiver.Endpoint("/pager", deliverytest.None, nil)
	page, err := s.prepareActionPage(ctx)
	if err != nil {
		return err
	}
	if err := s.startManager(ctx, page...); err != nil {
		return err
	}
	mon := s.watch(ctx, newWebhookChannel(ops, "/ops"), newWebhookChannel(pager, "/pager"))
	defer mon.stop()
	if err := s.kubectl(ctx, nil, "create", "namespace", namespace); err != nil {
		return err
	}
	s.printUsage()
	select {
	case <-ctx.Done():
		s.out.printLine("\nStopping.")
		return nil
	case <-s.manager.Ended():
		return fmt.Errorf("the manager ended (its log is bin/manager.log): %w", s.manager.Err())
	}
}

// printUsage prints usage instructions.
func (s *environment) printUsage() {
	s.out.printLine(`
Everything runs; Ctrl-C ends it. In another terminal:

  export KUBECONFIG=%[1]s
  alias kubectl=%[2]s
  kubectl -n %[3]s apply -f - <<'YAML'
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: ops-webhook}
spec:
  type: Webhook
  webhook: {url: %[4]s/ops, answerURL: Include}
  idempotency: {mode: Keyed}
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: renew-ingress-certificate}
spec:
  title: Renew the ingress certificate
  dueTime: "%[5]s"
  notify: [{providerName: ops-webhook}]
YAML
  kubectl -n %[3]s get workitems.workitem.dev --watch
  kubectl -n %[3]s get notificationoutboxes.workitem.dev -o wide

The receiver takes POST on %[4]s/ops (keeps idempotency keys) and
%[4]s/pager (keeps none), and prints below every call that it gets;
of the namespace %[3]s you see each step. The call has the address of a page
on which you can answer it. To test a provider that calls it,
add --allow-provider-cidr 127.0.0.1/32 to "kubectl workitem provider test".
The manager logs to bin/manager.log.
`, s.plane.Kubeconfig(), s.plane.KubectlPath(), namespace, s.receiver.URL(), time.Now().Add(time.Minute).UTC().Format(time.RFC3339))
}
