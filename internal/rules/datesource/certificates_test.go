// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

func TestCertificateExpiry(t *testing.T) {
	t.Parallel()
	leaf, key := pemtest.NewCertificate(t, "shop", time.Date(2031, 3, 1, 12, 0, 0, 0, time.UTC))
	endless, _ := pemtest.NewCertificate(t, "device", time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC))
	largest := pemtest.EncodeBase64(strings.Repeat(leaf, (1<<20)/len(leaf)))
	webhook := func(config map[string]any) any { return map[string]any{"clientConfig": config} }
	const (
		call = "certificateExpiry(object.value)"
		// docs/guides/sources.md has this expression.
		webhooks = "object.value.map(w, has(w.clientConfig.caBundle), certificateExpiry(w.clientConfig.caBundle)).sort().first()"
	)
	for name, tc := range map[string]struct {
		expression string
		value      any
		want       string
	}{
		"PEM":            {call, leaf, "2031-03-01 12:00:00"},
		"base64":         {call, pemtest.EncodeBase64(key + leaf), "2031-03-01 12:00:00"},
		"arithmetic":     {call + " - duration('24h')", leaf, "2031-02-28 12:00:00"},
		"year 9999":      {call, endless, "9999-12-31 23:59:59"},
		"largest Secret": {call, largest, "2031-03-01 12:00:00"},
		"webhooks": {webhooks, []any{
			webhook(map[string]any{"caBundle": pemtest.EncodeBase64(endless)}), webhook(map[string]any{}),
			webhook(map[string]any{"caBundle": pemtest.EncodeBase64(leaf)}),
		}, "2031-03-01 12:00:00"},
		"too large":    {call, largest + largest, "larger than 2 MiB"},
		"costly loop":  {"lists.range(10000).map(i, " + call + ")[0]", largest, "cost limit exceeded"},
		"empty":        {call, "", "the data has no certificate"},
		"key":          {call, key, "the data has no certificate"},
		"corrupt":      {call, leaf + leaf[:100], "certificate 2 in the data is corrupt"},
		"not a string": {call, int64(1), "no such overload"},
	} {
		task, err := mustCompile(t, newSource(tc.expression)).Evaluate(&datesource.Object{Content: map[string]any{"value": tc.value}})
		got := fmt.Sprint(err)
		if task != nil {
			got = task.Due.String()
		}
		// ErrNoDate would withdraw the item.
		if !strings.Contains(got, tc.want) || errors.Is(err, datesource.ErrNoDate) || pemtest.HasKey(got, key) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestCertificatesFieldAndFunctionNeedEachOther(t *testing.T) {
	t.Parallel()
	const call = "certificateExpiry(object.data['tls.crt'])"
	for _, tc := range []struct {
		resource, expression string
		certificates         *v1alpha1.SourceCertificates
		want                 string
	}{
		{"secrets", "cel.bind(expiry, " + call + ", expiry)", &v1alpha1.SourceCertificates{}, "<nil>"},
		{"secrets", "null", &v1alpha1.SourceCertificates{}, "<nil>"},
		{"configmaps", call, nil, "<nil>"},
		{"secrets", call, nil, "add certificates: {} to the spec"},
		{"secrets", "object.data.expires // " + call, &v1alpha1.SourceCertificates{}, "does not call certificateExpiry"},
	} {
		_, err := datesource.Compile(newSource(tc.expression, func(s *v1alpha1.WorkItemSourceSpec) {
			s.Resource.Resource, s.Certificates = tc.resource, tc.certificates
		}))
		if !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%s on %s: got %v, want %s", tc.expression, tc.resource, err, tc.want)
		}
	}
}
