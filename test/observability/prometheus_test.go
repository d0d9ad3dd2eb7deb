// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// prometheus is a real Prometheus that scrapes one manager, over TLS and with a token.
type prometheus struct {
	env     *framework.Env
	address string
}

// startPrometheus starts a Prometheus with the shipped alerts and waits until it scrapes the manager. The alerts' "for"
// durations and 2m ranges are divided by speedup, but a range always covers at least 4 scrapes.
func startPrometheus(env *framework.Env, manager string, speedup time.Duration) *prometheus {
	env.T.Helper()
	binary, dir := requireBinary(env.T, "prometheus"), env.T.TempDir()
	rules := loadRules(env.T)
	const lookBack, scrapeEvery = 2 * time.Minute, 5 * time.Second
	shorter := strings.NewReplacer("[2m]", "["+max(lookBack/speedup, 4*scrapeEvery).String()+"]")
	for i := range rules.Groups[0].Rules {
		r := &rules.Groups[0].Rules[i]
		period, err := time.ParseDuration(r.For)
		if err != nil {
			env.T.Fatalf("%s: %v", r.Alert, err)
		}
		r.For, r.Expr = (period / speedup).String(), shorter.Replace(r.Expr)
	}
	token := filepath.Join(dir, "token")
	if err := os.WriteFile(token, []byte(env.Token("prometheus")), 0o600); err != nil {
		env.T.Fatal(err)
	}
	config := map[string]any{
		"global":     map[string]any{"scrape_interval": scrapeEvery.String(), "scrape_timeout": scrapeEvery.String(), "evaluation_interval": "1s"},
		"rule_files": []string{writeYAML(env.T, dir, "rules.yaml", rules)},
		"scrape_configs": []map[string]any{{
			"job_name": "workitem-operator", "scheme": "https", "honor_labels": true,
			"authorization":  map[string]any{"credentials_file": token},
			"tls_config":     map[string]any{"insecure_skip_verify": true},
			"static_configs": []map[string]any{{"targets": []string{manager}}},
		}},
	}
	p := &prometheus{env: env, address: env.FreeAddress()}
	startServer(env.T, binary, "--config.file="+writeYAML(env.T, dir, "prometheus.yaml", config),
		"--storage.tsdb.path="+filepath.Join(dir, "data"), "--web.listen-address="+p.address, "--log.level=warn")
	env.Eventually("Prometheus scrapes the manager", framework.Soon, func() error {
		if up, err := p.query("up == 1"); err != nil || len(up) != 1 {
			return fmt.Errorf("up is %v: %w", up, err)
		}
		return nil
	})
	return p
}

// sample is one result of a query.
type sample struct {
	Metric map[string]string `json:"metric"`
	// Value holds the time and the value.
	Value [2]any `json:"value"`
}

// query runs an instant query.
func (p *prometheus) query(expression string) ([]sample, error) {
	var response struct {
		Error string `json:"error"`
		Data  struct {
			Result []sample `json:"result"`
		} `json:"data"`
	}
	if err := p.getJSON("query?query="+url.QueryEscape(expression), &response); err != nil {
		return nil, err
	}
	if response.Error != "" {
		return nil, fmt.Errorf("%s: %s", expression, response.Error)
	}
	return response.Data.Result, nil
}

// getJSON decodes the response to a Prometheus API request.
func (p *prometheus) getJSON(path string, into any) error {
	return getJSON(p.env.T, "http://"+p.address+"/api/v1/"+path, into)
}

// firingAlerts lists the firing alerts, each with its provider or controller label.
func (p *prometheus) firingAlerts() ([]string, error) {
	samples, err := p.query(`ALERTS{alertstate="firing"}`)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, s := range samples {
		out = append(out, strings.TrimSpace(s.Metric["alertname"]+" "+s.Metric["provider"]+s.Metric["controller"]))
	}
	slices.Sort(out)
	return out, nil
}

// awaitAlerts waits until exactly the wanted alerts are firing.
func (p *prometheus) awaitAlerts(want ...string) {
	p.env.T.Helper()
	p.env.Eventually(fmt.Sprintf("the firing alerts are %q", want), framework.Later, func() error {
		got, err := p.firingAlerts()
		if err == nil && !slices.Equal(got, want) {
			return fmt.Errorf("got %q", got)
		}
		return err
	})
}
