// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

func TestChooseKeepsOnlyAnotherWordingOfTheSameMessage(t *testing.T) {
	t.Parallel()
	message := conditions.Message{"$1 is overdue", "late: $1"}.With("renew $2", "unused").Append(conditions.Message{"!", ""})
	const current = "renew $2 is overdue!"
	for name, tc := range map[string]struct {
		stored *metav1.Condition
		want   string
	}{
		"nothing stored":     {nil, current},
		"previous wording":   {&metav1.Condition{Reason: "Late", ObservedGeneration: 1, Message: "late: renew $2"}, "late: renew $2"},
		"another argument":   {&metav1.Condition{Reason: "Late", ObservedGeneration: 1, Message: "late: rotate"}, current},
		"another reason":     {&metav1.Condition{Reason: "Due", ObservedGeneration: 1, Message: "late: renew $2"}, current},
		"another generation": {&metav1.Condition{Reason: "Late", Message: "late: renew $2"}, current},
	} {
		if got := message.Choose(tc.stored, "Late", 1); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

// Editing a message in place would cause a write loop during the next rolling update.
func TestCatalogKeepsEveryReleasedWording(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile("catalog.go")
	if err != nil {
		t.Fatal(err)
	}
	list, err := os.ReadFile("testdata/released.txt")
	if err != nil {
		t.Fatal(err)
	}
	_, declarations, _ := strings.Cut(string(source), "\nvar")
	catalog := slices.DeleteFunc(regexp.MustCompile(`"[^"]*"`).FindAllString(declarations, -1), func(s string) bool { return s == `""` })
	released := strings.Split(strings.TrimSpace(string(list)), "\n")
	for _, wording := range released {
		if !slices.Contains(catalog, wording) {
			t.Errorf("%s was released: keep it in the catalog, after the new wording", wording)
		}
	}
	for _, wording := range catalog {
		if !slices.Contains(released, wording) {
			t.Errorf("add %s to testdata/released.txt", wording)
		}
	}
}
