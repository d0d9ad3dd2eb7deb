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

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var record = flag.String("record", "", "record an outage of some minutes into this file, for hack/pictures")

// recording is what the dashboard showed during an outage.
type recording struct {
	// From and To are the first and the last second, and OutageFrom and OutageTo those in which the receiver was away.
	From       int64 `json:"from"`
	To         int64 `json:"to"`
	OutageFrom int64 `json:"outageFrom"`
	OutageTo   int64 `json:"outageTo"`
	// Alerts are those that rang.
	Alerts []line `json:"alerts"`
	// Panels are the ones that show time.
	Panels []drawing `json:"panels"`
}

// drawing is what one panel showed.
type drawing struct {
	Title string `json:"title"`
	Lines []line `json:"lines"`
}

// line is one series: pairs of a time and a value.
type line struct {
	Name   string   `json:"name"`
	Values [][2]any `json:"values"`
}

// TestRecordAnOutage has items become due all the time while a receiver is away for so long that its alert rings, as
// soon as it would in a cluster.
func TestRecordAnOutage(t *testing.T) {
	t.Parallel()
	if *record == "" {
		t.Skip("it takes ten minutes; make picture-outage runs it")
	}
	env := framework.New(t)
	_, _, prometheus := watched(env, 1)
	var away atomic.Bool
	env.Provider("pager", deliverytest.Sequence())
	env.Provider("team-chat", func(deliverytest.Call) deliverytest.Response {
		if away.Load() {
			return deliverytest.Unavailable()
		}
		return deliverytest.Response{}
	})
	var out recording
	const usual = 2 * time.Minute
	items(env, "before", func(since time.Duration) bool { return since > usual })
	out.From, out.OutageFrom = time.Now().Add(-usual).Unix(), time.Now().Unix()
	away.Store(true)
	var rung time.Time
	items(env, "during", func(time.Duration) bool {
		if names, err := prometheus.ringing(); err == nil && slices.Contains(names, "WorkItemProviderFails team-chat") && rung.IsZero() {
			rung = time.Now()
		}
		return !rung.IsZero() && time.Since(rung) > time.Minute
	})
	away.Store(false)
	out.OutageTo = time.Now().Unix()
	items(env, "after", func(since time.Duration) bool { return since > usual })
	out.To = time.Now().Unix()

	out.Alerts = prometheus.lines(`ALERTS{alertstate="firing", alertname="WorkItemProviderFails"}`, "{{alertname}}", out)
	for _, shown := range dashboard(t, env.Namespace, "1m").Panels {
		if asked := shown.Targets[0]; strings.Contains(asked.LegendFormat, "{{") {
			out.Panels = append(out.Panels, drawing{shown.Title, prometheus.lines(asked.Expr, asked.LegendFormat, out)})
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

// items makes an item every two seconds that is due soon, until somebody says that it is enough.
func items(env *framework.Env, phase string, enough func(since time.Duration) bool) {
	env.T.Helper()
	tick := time.NewTicker(2 * time.Second)
	defer tick.Stop()
	start := time.Now()
	for i := 0; !enough(time.Since(start)); i++ {
		env.Item(fmt.Sprintf("%s-%d", phase, i), wrappers.DueIn(time.Second), wrappers.Notify("pager", "team-chat"))
		<-tick.C
	}
}

// lines asks for the values of an expression during a recording.
func (p *prometheus) lines(expression, legend string, during recording) []line {
	p.env.T.Helper()
	var answer struct {
		Error string `json:"error"`
		Data  struct {
			Result []struct {
				Metric map[string]string `json:"metric"`
				Values [][2]any          `json:"values"`
			} `json:"result"`
		} `json:"data"`
	}
	path := fmt.Sprintf("query_range?query=%s&start=%d&end=%d&step=2", url.QueryEscape(expression), during.From, during.To)
	if err := p.ask(path, &answer); err != nil || answer.Error != "" {
		p.env.T.Fatalf("%s: %s %v", expression, answer.Error, err)
	}
	var out []line
	for _, series := range answer.Data.Result {
		name := legend
		for label, value := range series.Metric {
			name = strings.ReplaceAll(name, "{{"+label+"}}", value)
		}
		out = append(out, line{name, series.Values})
	}
	return out
}
