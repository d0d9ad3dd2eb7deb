// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// TestActionPageExportsMetrics runs the answer page with its installed RBAC and flags, and scrapes its metrics.
func TestActionPageExportsMetrics(t *testing.T) {
	t.Parallel()
	i := newInstallation(t, buildActionPageOverlay(t))
	i.checkGranted("workitem-operator-answers", []string{"answers"}, true, listDefaultPermissions(i.Env))
	site := i.NewActionPage()
	page := i.start(options.Answers, "--answer-key-dir="+site.Keys, "--answer-bind-address="+strings.TrimPrefix(site.URL, "http://"))
	scraper := i.Token("scraper")
	metrics := "https://" + page.metrics + "/metrics"
	i.Eventually("the metrics endpoint is served", framework.Soon, func() error {
		status, _, err := sendRequest(t.Context(), http.MethodGet, metrics, scraper)
		if err == nil && status != http.StatusForbidden {
			t.Fatalf("an unauthorized scrape returned %d, want 403", status)
		}
		return err
	})
	i.BindClusterWide("workitem-metrics-reader", "scraper")

	keys, err := site.ReadKeys()
	if err != nil {
		t.Fatal(err)
	}
	item := i.Item("approve")
	token := signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "ops", Since: time.Now()}.Token(keys)
	i.checkStatusCode(http.MethodGet, site.URL+"/a/"+token, "", http.StatusOK)
	i.checkStatusCode(http.MethodGet, site.URL+"/a/"+token[1:], "", http.StatusNotFound)
	i.checkStatusCode(http.MethodPost, site.URL+"/a/"+token, "", http.StatusForbidden)
	status, body, err := sendRequest(i.Within(framework.Soon), http.MethodGet, metrics, scraper)
	if err != nil || status != http.StatusOK {
		t.Fatalf("the metrics endpoint returned %d: %v", status, err)
	}
	for outcome, want := range map[string]int{"shown": 1, "refused": 2, "answered": 0, "unavailable": 0} {
		if series := fmt.Sprintf("workitem_answer_request_seconds_count{outcome=%q} %d\n", outcome, want); !strings.Contains(body, series) {
			t.Errorf("the metrics lack %s", series)
		}
	}
	if !strings.Contains(body, `workitem_controller_info{controller="answers"} 1`) {
		t.Error("the metrics do not report the answers controller")
	}
}
