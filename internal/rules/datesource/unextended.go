// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
)

// unextendedField is the field of the variable item that is present after a renewal has left the certificate's expiry unchanged.
// An issuer does that when it cuts certificates to its CA's end. One certificate alone cannot show it, because an issuer may also
// choose a short lifetime.
const unextendedField = "unextended"

// finalPeriod is the time before an expiry in which a notification is about that expiry, and no early warning.
const finalPeriod = 30 * 24 * time.Hour

// validityRecord is the value of AnnotationValidity.
type validityRecord struct {
	// First belongs to the first certificate with this expiry.
	First certificate.Validity `json:"first"`
	// LastRenewal is the start of the latest certificate that has not extended First, and Since is the date that users are
	// notified of. Both are zero while there is no such certificate.
	LastRenewal time.Time `json:"lastRenewal,omitzero"`
	Since       time.Time `json:"since,omitzero"`
}

// readValidity returns nil if an item has no valid record.
func readValidity(item *v1alpha1.WorkItem) *validityRecord {
	var record validityRecord
	if err := json.Unmarshal([]byte(item.Annotations[v1alpha1.AnnotationValidity]), &record); err != nil {
		return nil
	}
	return &record
}

func writeValidity(item *v1alpha1.WorkItem, record *validityRecord) {
	encoded, err := json.Marshal(record) // This fails for a year beyond 9999.
	if record == nil || err != nil {
		delete(item.Annotations, v1alpha1.AnnotationValidity)
		return
	}
	item.Annotations[v1alpha1.AnnotationValidity] = string(encoded)
}

func (r *validityRecord) isUnextended() bool { return r != nil && !r.Since.IsZero() }

// trackValidity returns the record for the object's current certificate, or nil if it never had one. The result does not depend on
// the clock, because it can become the date in an item's name.
func (o *Object) trackValidity() *validityRecord {
	current, isSettled := readObjectValidity(o.Content)
	record := o.findValidity(current.Expiry)
	if !isSettled {
		// A missing or temporary certificate does not show what the issuer can sign.
		if record == nil && o.latestItem != nil {
			return readValidity(o.latestItem)
		}
		return record
	}
	if record.isUnextended() {
		o.repeatUnextended(record, current)
		return record
	}
	if record == nil || !isUnextendedRenewal(record.First, current) {
		return &validityRecord{First: current}
	}
	record.LastRenewal = current.Start
	record.Since = current.Start
	if o.openItem != nil {
		// An item that is overdue because the renewal was late keeps its date, or it would notify again.
		date, _ := parseDate(getItemDate(o.openItem), time.UTC)
		record.Since = apiutil.Earlier(record.Since, date.at)
	}
	return record
}

// repeatUnextended records a further renewal with the same expiry. The date stays, so that the item does not notify again.
func (o *Object) repeatUnextended(record *validityRecord, current certificate.Validity) {
	if !current.Start.After(record.LastRenewal) {
		return
	}
	// A user who dismisses the item four months before the CA ends must still be notified of that end.
	wasDismissedEarly := o.openItem == nil && current.Expiry.Sub(record.LastRenewal) > finalPeriod
	if wasDismissedEarly {
		record.Since = current.Start
	}
	record.LastRenewal = current.Start
}

// isUnextendedRenewal reports whether current has replaced previous without a later expiry.
func isUnextendedRenewal(previous, current certificate.Validity) bool {
	elapsed := current.Start.Sub(previous.Start)
	if elapsed <= 0 {
		return false
	}
	if elapsed < 24*time.Hour && current.Expiry.Sub(current.Start) > finalPeriod {
		return false // Some issuers round the expiry to the end of a day. If this is a cut, the next renewal shows it in time.
	}
	// A healthy renewal after 40 seconds also moves the expiry by less than a minute.
	tolerance := min(certificate.CutTolerance, elapsed/10)
	return current.Expiry.Sub(previous.Expiry).Abs() <= tolerance
}

// findValidity returns the latest record for an expiry, or nil. Unless it maintains one, a source also reads those of other
// sources, because the presets divide Certificates by their lifetime, which a cut renewal shortens.
func (o *Object) findValidity(expiry time.Time) *validityRecord {
	maintained := slices.DeleteFunc(slices.Clone(o.ownItems), isWithdrawn)
	if record := findLatestValidity(maintained, expiry); record != nil {
		return record
	}
	return findLatestValidity(slices.Concat(o.otherItems, o.ownItems), expiry)
}

func findLatestValidity(items []*v1alpha1.WorkItem, expiry time.Time) *validityRecord {
	var latest *validityRecord
	for _, item := range items {
		record := readValidity(item)
		if record == nil || record.First.Expiry.Sub(expiry).Abs() > certificate.CutTolerance {
			continue
		}
		if latest == nil || !record.LastRenewal.Before(latest.LastRenewal) {
			latest = record
		}
	}
	return latest
}

// withUnextended returns the object with item.unextended, if the record has such a renewal.
func (o *Object) withUnextended(record *validityRecord) *Object {
	if !record.isUnextended() {
		return o
	}
	copied := *o
	copied.item = map[string]any{unextendedField: map[string]any{
		"since":    record.Since,
		"lifetime": record.First.Expiry.Sub(record.First.Start),
	}}
	maps.Copy(copied.item, o.item)
	return &copied
}
