// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package promclient reads the series of a WorkItemSource from Prometheus.
package promclient

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/prometheus/client_golang/api"
	prometheusv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/config"
	"github.com/prometheus/common/model"

	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

const (
	// maxSeries and maxResponseBytes keep a query without a selector from exhausting the planner's memory.
	maxSeries        = 10_000
	maxResponseBytes = 32 << 20
	queryTimeout     = time.Minute
)

// ErrUnusableQuery marks a failure that only an edit of the query can fix.
var ErrUnusableQuery = errors.New("spec.prometheus.query")

// Client queries a server with Prometheus's HTTP API.
type Client struct {
	// URL has no path to the API, such as /api/v1.
	URL string
	// ConfigFile has credentials, headers and TLS settings in the format of Prometheus's http_config. It may be empty.
	ConfigFile string
}

// Query returns the whole result of an instant query, or an error. It builds an HTTP client each time, so that changed credentials
// apply without a restart.
func (p Client) Query(ctx context.Context, query string) ([]datesource.Sample, error) {
	httpClient, err := p.newHTTPClient()
	if err != nil {
		return nil, fmt.Errorf("--prometheus-config-file: %w", err)
	}
	httpClient.Transport = limitedTransport{next: httpClient.Transport}
	client, err := api.NewClient(api.Config{Address: p.URL, Client: httpClient})
	if err != nil {
		return nil, fmt.Errorf("--prometheus-url: %w", err)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, queryTimeout, fmt.Errorf("no response within %s", queryTimeout))
	defer cancel()
	// A server that knows the limit truncates the result, which then still has one series too many.
	options := []prometheusv1.Option{prometheusv1.WithTimeout(queryTimeout), prometheusv1.WithLimit(maxSeries + 1)}
	value, warnings, _, err := prometheusv1.NewAPI(client).Query(ctx, query, time.Time{}, options...)
	if err != nil && ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	if err != nil {
		return nil, explainQueryError(err)
	}
	vector, isVector := value.(model.Vector)
	if !isVector {
		return nil, fmt.Errorf("%w must return an instant vector, without a range such as [5m]", ErrUnusableQuery)
	}
	if len(vector) > maxSeries {
		return nil, fmt.Errorf("%w returns more than %d series; select fewer, or aggregate them with min by", ErrUnusableQuery, maxSeries)
	}
	if len(warnings) > 0 {
		// Thanos reports an unavailable store this way. The missing duplicate of a series may have had the earliest date.
		return nil, errors.New("the result may be partial: " + strings.Join(warnings, "; "))
	}
	return toSamples(vector), nil
}

func (p Client) newHTTPClient() (*http.Client, error) {
	settings := &config.DefaultHTTPClientConfig
	if p.ConfigFile != "" {
		var err error
		settings, _, err = config.LoadHTTPConfigFile(p.ConfigFile)
		if err != nil {
			return nil, redactConfigError(err)
		}
	}
	return config.NewClientFromConfig(*settings, "workitem-operator", config.WithKeepAlivesDisabled())
}

var yamlLine = regexp.MustCompile(`line \d+`)

// redactConfigError keeps only the line number of a YAML error. The parser quotes values and keys, and a key can be a password too,
// as in {password:secret}.
func redactConfigError(err error) error {
	if !strings.HasPrefix(err.Error(), "yaml:") {
		return err
	}
	place := cmp.Or(yamlLine.FindString(err.Error()), "the file")
	return fmt.Errorf("%s has invalid YAML, or a field or value that Prometheus's http_config does not allow", place)
}

func explainQueryError(err error) error {
	if _, isTooLarge := errors.AsType[*http.MaxBytesError](err); isTooLarge {
		return fmt.Errorf("%w returns more than %d MiB; drop labels with min by", ErrUnusableQuery, maxResponseBytes>>20)
	}
	if rejection, ok := errors.AsType[*prometheusv1.Error](err); ok {
		if rejection.Type == prometheusv1.ErrBadData {
			return fmt.Errorf("%w is invalid: %s", ErrUnusableQuery, rejection.Msg)
		}
		if rejection.Type == prometheusv1.ErrClient || rejection.Type == prometheusv1.ErrBadResponse {
			return fmt.Errorf("%w; check the credentials, and that --prometheus-url is the base URL, without /api/v1 or /graph", err)
		}
	}
	if connection, ok := errors.AsType[*net.OpError](err); ok {
		return connection.Err // Its local port would change the status with each retry.
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		return request.Err // Every viewer can read the status, which therefore has no URL.
	}
	return err
}

func toSamples(vector model.Vector) []datesource.Sample {
	samples := make([]datesource.Sample, len(vector))
	for i, sample := range vector {
		labels := make(map[string]string, len(sample.Metric))
		for name, value := range sample.Metric {
			labels[string(name)] = string(value)
		}
		samples[i] = datesource.Sample{Labels: labels, Value: float64(sample.Value)}
	}
	return samples
}

// limitedTransport fails the reading of a response beyond maxResponseBytes.
type limitedTransport struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (t limitedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	response.Body = http.MaxBytesReader(nil, response.Body, maxResponseBytes)
	return response, nil
}
