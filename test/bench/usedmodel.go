// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// notificationsPerItem is what usedManifest sends: a reminder, the overdue notification and three escalations, to two
// providers each.
const notificationsPerItem = 10

const usedManifest = `apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: %s
  labels: {team: payments, app.kubernetes.io/part-of: compliance}
spec:
  title: Renew the contract with the payment processor
  description: |
    The contract renews for three years unless we give notice. Compare the fees with the two offers in the shared folder,
    ask the legal team to review the new data processing terms, and get the approval of the head of finance. Upload the
    signed copy afterward.
  assignee: ada@example.com
  dueTime: %s
  links: [{title: Contract, url: "https://contracts.example.com/payments/processor"}]
  notify: [{providerName: prompt}, {providerName: second}]
  reminders: [{before: 7d}]
  escalations:
  - {after: 2s, notify: [{providerName: prompt}, {providerName: second}]}
  - {after: 4s, notify: [{providerName: prompt}, {providerName: second}]}
  - {after: 6s, notify: [{providerName: prompt}, {providerName: second}]}
`

// usedName has a fixed length, so that replacing it keeps the protobuf encoding of a Lease valid.
func usedName(n int) string { return fmt.Sprintf("used-%06d", n) }

// usedModel is an item that was applied with kubectl and whose notifications a manager has sent.
type usedModel struct {
	*fixture

	item     v1alpha1.WorkItem
	outboxes v1alpha1.NotificationOutboxList
	// storedItem and storedRetained are the item, and its outboxes and Leases, in etcd.
	storedItem     keyValue
	storedRetained []keyValue
}

// newUsedModel creates the model. A manager must be running.
func (f *fixture) newUsedModel(ctx context.Context) (m *usedModel, err error) {
	apply := exec.CommandContext(ctx, f.plane.KubectlPath(), "--kubeconfig", f.plane.Kubeconfig(), "--namespace", f.namespace, "apply", "-f", "-")
	apply.Stdin = strings.NewReader(fmt.Sprintf(usedManifest, usedName(0), time.Now().Add(5*time.Second).UTC().Format(time.RFC3339)))
	if out, err := apply.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("applying an item: %w: %s", err, out)
	}
	m = &usedModel{fixture: f}
	key := client.ObjectKey{Namespace: f.namespace, Name: usedName(0)}
	if err := await(ctx, "the history of the first item", func() (bool, error) {
		err := f.client.Get(ctx, key, &m.item)
		return m.item.Status.History != nil && len(m.item.Status.History.Deliveries) == notificationsPerItem, err
	}); err != nil {
		return nil, err
	}
	if err := f.client.List(ctx, &m.outboxes, client.MatchingLabels{v1alpha1.LabelWorkItemUID: string(m.item.UID)}); err != nil {
		return nil, fmt.Errorf("listing outboxes: %w", err)
	}
	for i := range m.outboxes.Items {
		for _, prefix := range []string{outboxPrefix, leasePrefix} {
			stored, err := f.readFromEtcd(ctx, prefix+client.ObjectKeyFromObject(&m.outboxes.Items[i]).String())
			if err != nil {
				return nil, err
			}
			m.storedRetained = append(m.storedRetained, stored)
		}
	}
	m.storedItem, err = f.readFromEtcd(ctx, itemPrefix+key.String())
	return m, err
}

// copyItems writes the copies of the item with the numbers from to n-1.
func (m *usedModel) copyItems(ctx context.Context, from, n int) error {
	if err := m.copyStored(ctx, []keyValue{m.storedItem}, from, n); err != nil {
		return err
	}
	return m.awaitWatchCache(ctx, client.ObjectKey{Namespace: m.namespace, Name: usedName(n - 1)}, &v1alpha1.WorkItem{})
}

// copyRetained writes the outboxes and Leases of these copies.
func (m *usedModel) copyRetained(ctx context.Context, from, n int) error {
	if err := m.copyStored(ctx, m.storedRetained, from, n); err != nil {
		return err
	}
	last := client.ObjectKey{Namespace: m.namespace, Name: m.newRenamer(n - 1).Replace(m.outboxes.Items[0].Name)}
	if err := m.awaitWatchCache(ctx, last, &coordinationv1.Lease{}); err != nil {
		return err
	}
	return m.awaitWatchCache(ctx, last, &v1alpha1.NotificationOutbox{})
}

func (m *usedModel) copyStored(ctx context.Context, stored []keyValue, from, n int) error {
	for perTxn := txnSizeUnwatched / len(stored); from < n; from += perTxn {
		var copies []keyValue
		for number := from; number < min(from+perTxn, n); number++ {
			renamer := m.newRenamer(number)
			for _, kv := range stored {
				copies = append(copies, keyValue{Key: []byte(renamer.Replace(string(kv.Key))), Value: []byte(renamer.Replace(string(kv.Value)))})
			}
		}
		if err := m.writeToEtcd(ctx, copies); err != nil {
			return err
		}
	}
	return nil
}

// newRenamer returns the replacements that turn the model into a copy: names, UIDs and payload digests.
func (m *usedModel) newRenamer(number int) *strings.Replacer {
	name := usedName(number)
	newUID := func(old types.UID) string { return uuid.NewSHA1(uuid.Nil, []byte(name+string(old))).String() }
	ofItem := []string{m.item.Name, name, string(m.item.UID), newUID(m.item.UID)}
	var ofOutboxes []string
	for i := range m.outboxes.Items {
		ob := &m.outboxes.Items[i]
		id := intent.IdentityOf(ob)
		id.WorkItemName, id.WorkItemUID = name, types.UID(newUID(m.item.UID))
		ofOutboxes = append(ofOutboxes, ob.Name, id.Name(), string(ob.UID), newUID(ob.UID))
	}
	pairs := slices.Concat(ofOutboxes, ofItem) // The name of an outbox starts with that of its item.
	inBody := strings.NewReplacer(pairs...)
	for i := range m.outboxes.Items {
		spec := &m.outboxes.Items[i].Spec
		pairs = append(pairs, spec.PayloadDigest, apiutil.Hash(inBody.Replace(spec.Payload.Body)))
	}
	return strings.NewReplacer(pairs...)
}
