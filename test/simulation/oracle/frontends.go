// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
)

// checkFrontends compares the spec that each page would have written with that of the plugin.
func (j *journalJudge) checkFrontends(e Entry) error {
	for _, page := range []Frontend{Link, Board} {
		if e.Specs[page] == "" {
			continue
		}
		want, err := decodeSpec(e.Specs[Plugin], e.Kind)
		if err != nil {
			return err
		}
		got, err := decodeSpec(e.Specs[page], e.Kind)
		if err != nil {
			return err
		}
		for _, name := range slices.Collect(maps.Keys(want)) {
			if reflect.DeepEqual(want[name], got[name]) {
				delete(want, name)
				delete(got, name)
			}
		}
		j.record(FrontendsAgree, e.At, len(want)+len(got) == 0, "%s writes %v, but the plugin writes %v", page, got, want)
	}
	return nil
}

// decodeSpec returns the fields of a spec, without those that are meant to differ between frontends.
func decodeSpec(text string, kind Kind) (map[string]any, error) {
	var fields map[string]any
	if err := json.Unmarshal([]byte(text), &fields); err != nil {
		return nil, err
	}
	records, _ := fields["recentActions"].([]any)
	for _, value := range slices.AppendSeq(slices.Clone(records), maps.Values(fields)) {
		if action, ok := value.(map[string]any); ok {
			delete(action, "by")
			delete(action, "linkUser")
			delete(action, "submission")
		}
	}
	if kind == Reopen {
		delete(fields, "acknowledgement") // The command also releases it, whereas the pages have a separate button.
	}
	return fields, nil
}
