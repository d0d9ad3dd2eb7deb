// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package crdcheck reports installed CRDs that lack fields of this version. The API server drops such fields from a write
// and reports success.
package crdcheck

import (
	"context"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

const (
	// retryInterval applies while a CRD is outdated or cannot be checked.
	retryInterval = time.Minute
	// recheckInterval is long, because the schemas are large and are rarely downgraded while the operator runs.
	recheckInterval = 10 * time.Minute
)

// Checker compares the installed CRDs with the embedded ones, and reports the result in the log and a metric. It does not
// affect readiness, because most notifications are still delivered with an outdated CRD.
type Checker struct {
	client      rest.Interface
	log         logr.Logger
	definitions []definition
	// logged has the missing fields that were last logged, by CRD name.
	logged map[string][]string
}

// New returns a Checker that reads the schemas with a discovery client.
func New(client rest.Interface, log logr.Logger) (*Checker, error) {
	definitions, err := readDefinitions()
	if err != nil {
		return nil, err
	}
	return &Checker{client: client, log: log, definitions: definitions, logged: map[string][]string{}}, nil
}

// Watch checks the CRDs now and then periodically, until ctx is done.
func (c *Checker) Watch(ctx context.Context, clk clock.Clock) {
	for {
		delay := retryInterval
		if isUpToDate := c.check(ctx); isUpToDate {
			delay = recheckInterval
		}
		if !kube.Sleep(clk, delay, ctx.Done()) {
			return
		}
	}
}

func (c *Checker) check(ctx context.Context) (isUpToDate bool) {
	ctx, cancel := context.WithTimeout(ctx, retryInterval)
	defer cancel()
	schemas, err := fetchSchemas(ctx, c.client)
	if err != nil {
		c.log.Info("Failed to check the CRDs, retrying", "cause", err.Error())
		return false
	}
	isUpToDate = true
	for _, d := range c.definitions {
		installed, ok := schemas[schemaPrefix+d.Names.Kind]
		if !ok {
			continue // Nothing is dropped silently: every request for the kind fails.
		}
		missing := listMissingFields(d.Versions[0].Schema.Root, installed, "")
		c.report(d.Names.Plural+"."+v1alpha1.GroupName, missing)
		if len(missing) > 0 {
			isUpToDate = false
		}
	}
	return isUpToDate
}

func (c *Checker) report(name string, missing []string) {
	metrics.SetMissingCRDFields(name, len(missing))
	if slices.Equal(missing, c.logged[name]) {
		return
	}
	c.logged[name] = missing
	if len(missing) == 0 {
		c.log.Info("CRD is up to date", "crd", name)
		return
	}
	c.log.Error(kube.NewOutdatedCRDError(name, missing), "CRD is outdated, so the API server drops fields", "crd", name)
}
