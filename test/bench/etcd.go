// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// The numbers of objects per etcd transaction. The objects of a transaction share a resourceVersion, so a watch that
// resumes after one of them skips the others. Large transactions are therefore only safe while no manager runs.
const (
	txnSizeWatched   = 1
	txnSizeUnwatched = 100
)

// keyValue is a key-value pair in the format of etcd's JSON gateway.
type keyValue struct {
	Key   []byte `json:"key"`
	Value []byte `json:"value,omitempty"`
}

// The prefixes of etcd keys, which continue with the namespace and the name.
const (
	itemPrefix   = "/registry/workitem.dev/workitems/"
	outboxPrefix = "/registry/workitem.dev/notificationoutboxes/"
	leasePrefix  = "/registry/leases/"
)

// cloneItem writes copies of an item with the given keys and new UIDs directly to etcd. It copies the stored value, so the result
// matches what the API server would have written.
func (f *fixture) cloneItem(ctx context.Context, model *v1alpha1.WorkItem, keys []client.ObjectKey, txnSize int) error {
	last := client.ObjectKeyFromObject(model)
	stored, err := f.readFromEtcd(ctx, itemPrefix+last.String())
	if err != nil {
		return err
	}
	for chunk := range slices.Chunk(keys, txnSize) {
		var copies []keyValue
		for _, last = range chunk {
			value := strings.ReplaceAll(string(stored.Value), model.Name, last.Name)
			value = strings.ReplaceAll(value, strconv.Quote(model.Namespace), strconv.Quote(last.Namespace))
			value = strings.ReplaceAll(value, string(model.UID), uuid.NewString())
			copies = append(copies, keyValue{Key: []byte(itemPrefix + last.String()), Value: []byte(value)})
		}
		if err := f.writeToEtcd(ctx, copies); err != nil {
			return err
		}
	}
	return f.awaitWatchCache(ctx, last, &v1alpha1.WorkItem{})
}

func (f *fixture) readFromEtcd(ctx context.Context, key string) (keyValue, error) {
	var found struct {
		Kvs []keyValue `json:"kvs"`
	}
	if err := f.postToEtcd(ctx, "range", keyValue{Key: []byte(key)}, &found); err != nil {
		return keyValue{}, err
	}
	if len(found.Kvs) != 1 {
		return keyValue{}, fmt.Errorf("etcd has no key %s", key)
	}
	return found.Kvs[0], nil
}

// writeToEtcd writes values in one transaction.
func (f *fixture) writeToEtcd(ctx context.Context, values []keyValue) error {
	var puts []map[string]keyValue
	for _, value := range values {
		puts = append(puts, map[string]keyValue{"requestPut": value})
	}
	return f.postToEtcd(ctx, "txn", map[string]any{"success": puts}, nil)
}

// deleteDeliveries removes the items, outboxes and Leases of the fixture's namespace. The API server would otherwise load
// them again when installFor changes a CRD, which slows down the next run.
func (f *fixture) deleteDeliveries(ctx context.Context) error {
	for _, prefix := range []string{itemPrefix, outboxPrefix, leasePrefix} {
		// The end of a range is exclusive, and "0" is the character after "/".
		keys := map[string][]byte{
			"key":       []byte(prefix + f.namespace + "/"),
			"range_end": []byte(prefix + f.namespace + "0"),
		}
		if err := f.postToEtcd(ctx, "deleterange", keys, nil); err != nil {
			return err
		}
	}
	return nil
}

// awaitWatchCache waits until an object is in the API server's watch cache, so that the time to catch up with direct etcd writes
// is not attributed to the manager.
func (f *fixture) awaitWatchCache(ctx context.Context, key client.ObjectKey, obj client.Object) error {
	return await(ctx, "the API server to see the objects", func() (bool, error) {
		err := f.client.Get(ctx, key, obj, fromWatchCache())
		return err == nil, client.IgnoreNotFound(err)
	})
}

func fromWatchCache() client.GetOption {
	return &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}}
}

// postToEtcd sends a request to etcd's KV API.
func (f *fixture) postToEtcd(ctx context.Context, method string, request, response any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return fmt.Errorf("encoding a request to etcd: %w", err)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, f.plane.EtcdURL()+"/v3/kv/"+method, bytes.NewReader(body))
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return fmt.Errorf("sending a request to etcd: %w", err)
	}
	defer func() { _ = resp.Body.Close() }()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return fmt.Errorf("reading etcd's response: %w", err)
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("etcd responded with %s: %s", resp.Status, text)
	}
	if response == nil {
		return nil
	}
	return json.Unmarshal(text, response)
}
