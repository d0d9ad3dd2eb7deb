// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// atATime is how many objects are written to etcd in one transaction.
const txnSize = 100

// pair is a key and a value of etcd, as its JSON gateway writes them.
type keyValue struct {
	Key   []byte `json:"key"`
	Value []byte `json:"value,omitempty"`
}

// copies makes copies of an item, under other names and UIDs, right in etcd. What the API
// server has stored of it is the model, so the copies are what it would have stored.
func (f *fixture) cloneItem(ctx context.Context, model *v1alpha1.WorkItem, from, to int) error {
	prefix := "/registry/workitem.dev/workitems/" + f.namespace + "/"
	var found struct {
		Kvs []keyValue `json:"kvs"`
	}
	if err := f.postToEtcd(ctx, "range", keyValue{Key: []byte(prefix + model.Name)}, &found); err != nil {
		return err
	}
	if len(found.Kvs) != 1 {
		return errors.New("etcd does not have the item that was to be copied")
	}
	text, name := string(found.Kvs[0].Value), model.Name
	for from < to {
		type put struct {
			Put keyValue `json:"requestPut"`
		}
		var puts []put
		for ; from < to && len(puts) < txnSize; from++ {
			name = fmt.Sprintf("copy-%07d", from)
			value := strings.NewReplacer(model.Name, name, string(model.UID), uuid.NewString()).Replace(text)
			puts = append(puts, put{keyValue{Key: []byte(prefix + name), Value: []byte(value)}})
		}
		if err := f.postToEtcd(ctx, "txn", map[string]any{"success": puts}, nil); err != nil {
			return err
		}
	}
	return f.awaitWatchCache(ctx, name)
}

// cached waits until the API server has an item in its watch cache: how long it takes to
// read what was written behind its back is not the manager's.
func (f *fixture) awaitWatchCache(ctx context.Context, name string) error {
	fromCache := &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}}
	return await(ctx, "the API server to see the items", func() (bool, error) {
		err := f.client.Get(ctx, client.ObjectKey{Namespace: f.namespace, Name: name}, &v1alpha1.WorkItem{}, fromCache)
		return err == nil, client.IgnoreNotFound(err)
	})
}

// etcd asks etcd for something.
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
		return fmt.Errorf("asking etcd: %w", err)
	}
	defer func() { _ = resp.Body.Close() }()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return fmt.Errorf("reading etcd's answer: %w", err)
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("etcd answers %s: %s", resp.Status, text)
	}
	if response == nil {
		return nil
	}
	return json.Unmarshal(text, response)
}
