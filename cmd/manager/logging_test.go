// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// countingStringer counts the calls to String.
type countingStringer struct{ calls *int }

// String implements fmt.Stringer.
func (v countingStringer) String() string {
	*v.calls++
	return "encoded"
}

func TestLoggerEncodesValuesLazily(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	times := 0
	logger := newLogger(&zap.Options{DestWriter: &out})
	itemLogger := func(l logr.Logger, item string) logr.Logger {
		return l.WithValues("item", item, "value", countingStringer{&times})
	}
	a, b := itemLogger(logger, "a"), itemLogger(logger, "b")
	a.V(1).Info("Debug message")
	if times != 0 || out.Len() != 0 {
		t.Fatalf("the value was encoded %d times for %q", times, out.String())
	}
	a.WithValues("more", 1).Info("First")
	b.Info("Second")
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	if len(lines) != 2 {
		t.Fatalf("want 2 lines, got:\n%s", out.String())
	}
	for i, wanted := range [][]string{{"First", `"item":"a"`, `"more":1`, `"value":"encoded"`}, {"Second", `"item":"b"`, `"value":"encoded"`}} {
		for _, part := range wanted {
			if !strings.Contains(lines[i], part) {
				t.Errorf("line %d lacks %s: %s", i+1, part, lines[i])
			}
		}
	}
	if strings.Contains(lines[1], "more") {
		t.Errorf("a value leaked from another logger: %s", lines[1])
	}
}
