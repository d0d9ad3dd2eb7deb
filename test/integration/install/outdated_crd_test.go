// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The namespaced mode has the fewest permissions.
func TestManagerReportsAnOutdatedCRDAndKeepsDelivering(t *testing.T) {
	t.Parallel()
	i := newInstallation(t, build(t, "config/namespaced"))
	i.RemoveSpecFields(v1alpha1.KindWorkItem, "rescheduled", "renewal")
	i.Eventually("the outdated schema is published", framework.Soon, func() error {
		out, err := i.Kubectl("", "get", "--raw", "/openapi/v3/apis/workitem.dev/v1alpha1")
		if err != nil || strings.Contains(out, `"rescheduled":`) {
			return fmt.Errorf("want a document without spec.rescheduled: %w", err)
		}
		return nil
	})
	scraper := i.Token("scraper")
	i.BindClusterWide("workitem-metrics-reader", "scraper")
	manager := i.start(options.WorkItem)

	i.Eventually("the log names the fields", framework.Soon,
		manager.HasLogged("workitems.workitem.dev is outdated: it does not define spec.renewal, spec.rescheduled;"))
	for plural, want := range map[string]int{
		"workitems": 2, "workitemschedules": 0, "workitemsources": 0, "workitemclasses": 0, "notificationproviders": 0, "notificationoutboxes": 0,
	} {
		series := fmt.Sprintf("workitem_crd_missing_fields{crd=%q} %d\n", plural+".workitem.dev", want)
		i.Eventually("the metrics have "+series, framework.Soon, func() error {
			status, body, err := sendRequest(t.Context(), http.MethodGet, "https://"+manager.metrics+"/metrics", scraper)
			if !strings.Contains(body, series) {
				return fmt.Errorf("got the status %d without the series: %w", status, err)
			}
			return nil
		})
	}
	i.Provider("ops", deliverytest.Sequence())
	i.Item("due", wrappers.Notify("ops"))
	i.AwaitReported("due", v1alpha1.NotificationSent, 1)
}
