// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"encoding/json"
	"flag"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var record = flag.String("record", "", "record an outage of some minutes into this file, for hack/pictures")

// recording holds the dashboard's data during an outage.
type recording struct {
	// From and To bound the recording, and OutageFrom and OutageTo bound the receiver outage, in Unix seconds.
	From       int64 `json:"from"`
	To         int64 `json:"to"`
	OutageFrom int64 `json:"outageFrom"`
	OutageTo   int64 `json:"outageTo"`
	// Alerts are the alerts that fired.
	Alerts []line `json:"alerts"`
	// Panels are the time series panels.
	Panels []panelData `json:"panels"`
}

// panelData holds the series of one panel.
type panelData struct {
	Title string `json:"title"`
	Lines []line `json:"lines"`
}

// line is one series: pairs of a time and a value.
type line struct {
	Name   string   `json:"name"`
	Values [][2]any `json:"values"`
}

// TestRecordAnOutage records a steady stream of due items during a receiver outage that lasts until the alert fires. The alert
// uses its real thresholds.
func TestRecordAnOutage(t *testing.T) {
	t.Parallel()
	if *record == "" {
		t.Skip("it takes ten minutes; make picture-outage runs it")
	}
	env := framework.New(t)
	_, _, prometheus := startMonitoredManager(env, 1)
	var down atomic.Bool
	env.Provider("pager", deliverytest.Sequence())
	env.Provider("team-chat", func(deliverytest.Call) deliverytest.Response {
		if down.Load() {
			return deliverytest.Unavailable()
		}
		return deliverytest.Response{}
	})
	var out recording
	const usual = 2 * time.Minute
	createItemsUntil(env, "before", func(since time.Duration) bool { return since > usual })
	out.From, out.OutageFrom = time.Now().Add(-usual).Unix(), time.Now().Unix()
	down.Store(true)
	var firedAt time.Time
	createItemsUntil(env, "during", func(time.Duration) bool {
		if names, err := prometheus.firingAlerts(); err == nil && slices.Contains(names, "WorkItemProviderFails team-chat") && firedAt.IsZero() {
			firedAt = time.Now()
		}
		return !firedAt.IsZero() && time.Since(firedAt) > time.Minute
	})
	down.Store(false)
	out.OutageTo = time.Now().Unix()
	createItemsUntil(env, "after", func(since time.Duration) bool { return since > usual })
	out.To = time.Now().Unix()

	out.Alerts = prometheus.queryRange(`ALERTS{alertstate="firing", alertname="WorkItemProviderFails"}`, "{{alertname}}", out)
	for _, graph := range loadDashboard(t, env.Namespace, "1m").Panels {
		if query := graph.Targets[0]; strings.Contains(query.LegendFormat, "{{") {
			out.Panels = append(out.Panels, panelData{graph.Title, prometheus.queryRange(query.Expr, query.LegendFormat, out)})
		}
	}
	raw, err := json.Marshal(out)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(*record, []byte(strings.ReplaceAll(string(raw), env.Namespace, "ops")), 0o644); err != nil {
		t.Fatal(err)
	}
}

// createItemsUntil creates an item every two seconds, each due a second later, until isDone returns true.
func createItemsUntil(env *framework.Env, phase string, isDone func(since time.Duration) bool) {
	env.T.Helper()
	tick := time.NewTicker(2 * time.Second)
	defer tick.Stop()
	start := time.Now()
	for i := 0; !isDone(time.Since(start)); i++ {
		env.Item(fmt.Sprintf("%s-%d", phase, i), wrappers.DueIn(time.Second), wrappers.Notify("pager", "team-chat"))
		<-tick.C
	}
}

// queryRange runs a range query over the duration of a recording.
func (p *prometheus) queryRange(expression, legend string, during recording) []line {
	p.env.T.Helper()
	var response struct {
		Error string `json:"error"`
		Data  struct {
			Result []struct {
				Metric map[string]string `json:"metric"`
				Values [][2]any          `json:"values"`
			} `json:"result"`
		} `json:"data"`
	}
	path := fmt.Sprintf("query_range?query=%s&start=%d&end=%d&step=2", url.QueryEscape(expression), during.From, during.To)
	if err := p.getJSON(path, &response); err != nil || response.Error != "" {
		p.env.T.Fatalf("%s: %s %v", expression, response.Error, err)
	}
	var out []line
	for _, series := range response.Data.Result {
		name := legend
		for label, value := range series.Metric {
			name = strings.ReplaceAll(name, "{{"+label+"}}", value)
		}
		out = append(out, line{name, series.Values})
	}
	return out
}
