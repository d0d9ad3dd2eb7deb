// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package options

import (
	"errors"
	"flag"
	"fmt"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
)

// Proxy configures the HTTP proxy for requests to providers.
type Proxy struct {
	// URL is the proxy URL, or empty for no proxy. It may contain credentials and must never be printed.
	URL string
	// Exceptions lists the receivers that bypass the proxy, in NO_PROXY format.
	Exceptions string
	// Parsed is set by Validate. It is nil if there is no proxy.
	Parsed delivery.Proxy
}

func (p *Proxy) bind(fs *flag.FlagSet) {
	// The URL is checked in validate because the flag package would print an invalid value, including its password.
	fs.StringVar(&p.URL, "provider-proxy", "",
		"The HTTP proxy for requests to providers, such as http://proxy.example.com:3128. In a Pod, "+
			"pass credentials through environment variables, as in http://$(PROXY_USER):$(PROXY_PASSWORD)@proxy.example.com:3128.")
	fs.StringVar(&p.Exceptions, "provider-no-proxy", "",
		"Comma-separated list of hosts, domains and CIDR ranges that bypass --provider-proxy, such as .corp.example.com,10.0.0.0/8. "+
			"Names that end in .svc or .cluster.local always bypass it.")
}

func (p *Proxy) validate() error {
	parsed, err := httpcall.NewProxy(p.URL, p.Exceptions)
	if err != nil {
		return fmt.Errorf("--provider-proxy: %w", err)
	}
	p.Parsed = parsed
	if p.Exceptions != "" && p.URL == "" {
		return errors.New("--provider-no-proxy requires --provider-proxy")
	}
	return nil
}
