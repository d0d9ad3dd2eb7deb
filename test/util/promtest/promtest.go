// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package promtest mocks the query API of Prometheus.
package promtest

import (
	"encoding/json"
	"net/http"

	"github.com/prometheus/common/model"
)

// Handler responds to every query with the current result of a function.
func Handler(result func() model.Vector) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		data := map[string]any{"resultType": "vector", "result": append(model.Vector{}, result()...)}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{"status": "success", "data": data}) // The client reports a broken response.
	})
}
