// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"time"
	"unicode/utf8"
)

// The API server validates durations with these patterns, which hack/crdrules writes into the CRDs.
const (
	// DurationPattern matches weeks and days, followed by the units of time.ParseDuration. Each number has only enough digits
	// for ten years, so that no text within the fields' maximum length overflows.
	DurationPattern = `^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:` +
		`(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|` +
		`(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|` +
		`(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|` +
		`(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$`
	// MonthsPattern matches the calendar months or years that a field of at most 520w can have.
	MonthsPattern = `^(?:([1-9][0-9]?)mo|([1-9])y)$`
	// IntervalMonthsPattern matches the calendar months or years between two due times.
	IntervalMonthsPattern = `^(?:([1-9][0-9]{0,2})mo|([1-9][0-9]{0,2})y)$`
)

// maxDurationLength is the maxLength of the fields, which counts characters.
const maxDurationLength = 32

var durationPattern = regexp.MustCompile(DurationPattern)

// ParseDuration parses a duration such as 2w, 1d12h, 1.5h or 90s. A day is always 24 hours.
func ParseDuration(text string) (length time.Duration, ok bool) {
	if text == "" || utf8.RuneCountInString(text) > maxDurationLength {
		return 0, false
	}
	parts := durationPattern.FindStringSubmatch(text)
	if parts == nil {
		return 0, false
	}
	weeks, _ := strconv.Atoi(parts[1]) // An absent unit gives 0.
	days, _ := strconv.Atoi(parts[2])
	rest, err := time.ParseDuration("0s" + parts[3])
	return time.Duration(7*weeks+days)*24*time.Hour + rest, err == nil
}

// Duration is a length of time in weeks (w), days (d), hours (h), minutes (m) and seconds (s), such
// as 2w, 1d12h or 90s. A day is always 24 hours.
// +kubebuilder:validation:Type=string
// +kubebuilder:validation:MaxLength=32
type Duration struct {
	time.Duration `json:"-"`
}

// MarshalJSON writes hours, as in 24h0m0s. Stored hashes of templates depend on this form.
func (d Duration) MarshalJSON() ([]byte, error) { return json.Marshal(d.String()) }

// UnmarshalJSON reads any text that ParseDuration accepts.
func (d *Duration) UnmarshalJSON(data []byte) error {
	var text string
	if err := json.Unmarshal(data, &text); err != nil {
		return err
	}
	length, ok := ParseDuration(text)
	if !ok {
		return fmt.Errorf("invalid duration %q: use a value such as 2w, 1d12h or 90s", text)
	}
	d.Duration = length
	return nil
}
