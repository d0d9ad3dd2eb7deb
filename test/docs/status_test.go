// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const statusPage = "docs/development/stored-status.md"

var (
	statusTypes = map[string]reflect.Type{
		v1alpha1.KindWorkItem:             reflect.TypeFor[v1alpha1.WorkItemStatus](),
		v1alpha1.KindNotificationOutbox:   reflect.TypeFor[v1alpha1.NotificationOutboxStatus](),
		v1alpha1.KindNotificationProvider: reflect.TypeFor[v1alpha1.NotificationProviderStatus](),
		v1alpha1.KindWorkItemSchedule:     reflect.TypeFor[v1alpha1.WorkItemScheduleStatus](),
		v1alpha1.KindWorkItemSource:       reflect.TypeFor[v1alpha1.WorkItemSourceStatus](),
	}
	// expandedTypes have fields with writers of their own, which the page lists too. It describes other types as a whole.
	expandedTypes = []reflect.Type{
		reflect.TypeFor[v1alpha1.Intent](), reflect.TypeFor[v1alpha1.History](), reflect.TypeFor[v1alpha1.ObservedSpec](),
		reflect.TypeFor[v1alpha1.Deadlines](),
	}
	firstCell = regexp.MustCompile(`(?m)^\|[^|]*`)
	codeSpan  = regexp.MustCompile("`([^`]+)`")
)

func TestStatusPageListsEveryField(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../" + statusPage)
	if err != nil {
		t.Fatal(err)
	}
	for kind, status := range statusTypes {
		stored := fieldPaths(status, "")
		documented := documentedFields(string(page), kind)
		for _, field := range stored {
			if !slices.Contains(documented, field) {
				t.Errorf("%s: want a row for %s in the section %s, with who writes and clears it", statusPage, field, kind)
			}
		}
		for _, field := range documented {
			if !slices.Contains(stored, field) {
				t.Errorf("%s: want no row for %s, which the status of a %s does not have", statusPage, field, kind)
			}
		}
	}
}

// fieldPaths returns the JSON paths of a struct's fields, such as "phase" and "notifications[].phase".
func fieldPaths(parent reflect.Type, prefix string) []string {
	var paths []string
	for field := range parent.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		path := prefix + name
		paths = append(paths, path)

		child := field.Type
		if child.Kind() == reflect.Slice {
			path += "[]"
			child = child.Elem()
		}
		if child.Kind() == reflect.Pointer {
			child = child.Elem()
		}
		if slices.Contains(expandedTypes, child) {
			paths = append(paths, fieldPaths(child, path+".")...)
		}
	}
	return paths
}

// documentedFields returns the names in the first column of the tables in a kind's section.
func documentedFields(page, kind string) []string {
	_, section, _ := strings.Cut(page, "\n## "+kind+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var fields []string
	for _, cell := range firstCell.FindAllString(section, -1) {
		for _, span := range codeSpan.FindAllStringSubmatch(cell, -1) {
			fields = append(fields, span[1])
		}
	}
	return fields
}
