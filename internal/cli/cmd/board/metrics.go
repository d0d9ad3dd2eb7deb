// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"

	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
)

// metricsFlags are the manager's flags for the metrics endpoint. Here it is disabled by default, so that a board needs one port.
type metricsFlags struct {
	address, certDir string
	isSecure         bool
}

func (m *metricsFlags) addTo(flags *pflag.FlagSet) {
	flags.StringVar(&m.address, "metrics-bind-address", "0", "`address` of the metrics endpoint; 0 disables it")
	flags.BoolVar(&m.isSecure, "metrics-secure", false, "serve metrics over HTTPS, and only to clients that may get /metrics")
	flags.StringVar(&m.certDir, "metrics-cert-dir", "", "`directory` with tls.crt and tls.key, instead of a self-signed certificate")
}

func (m *metricsFlags) validate() error {
	if m.address == "" { // The metrics server would use :8080, which is the default port of the pages.
		return cmdutil.UsageErrorf("--metrics-bind-address is empty: use an address such as :8443, or 0 to disable metrics")
	}
	if m.certDir != "" && !m.isSecure {
		return cmdutil.UsageErrorf("--metrics-cert-dir requires --metrics-secure")
	}
	return nil
}

// newServer returns nil if the endpoint is disabled.
func (m *metricsFlags) newServer(config *rest.Config, httpClient *http.Client) (metricsserver.Server, error) {
	options := metricsserver.Options{BindAddress: m.address}
	if m.isSecure {
		options = auth.SecureMetricsOptions(m.address, m.certDir)
	}
	return metricsserver.NewServer(options, config, httpClient)
}
