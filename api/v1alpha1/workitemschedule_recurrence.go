// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ExcludedDate is a day such as 2027-03-26, a day of every year such as 12-25 (month, then day), or an
// inclusive range of either, such as 2027-08-02/2027-08-20 or 12-24/01-01. It can also be a day of the
// week such as SUN, or a range such as SAT-SUN.
// +kubebuilder:validation:MinLength=3
// +kubebuilder:validation:MaxLength=21
// +kubebuilder:validation:XValidation:rule="self.matches('^(?i)(MON|TUE|WED|THU|FRI|SAT|SUN)(-(MON|TUE|WED|THU|FRI|SAT|SUN))?$') || self.matches('^(20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9](/20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9]|T00:00:00Z)?|(0[1-9]|1[0-2])-[0-3][0-9](/(0[1-9]|1[0-2])-[0-3][0-9])?)$') && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))",message="exclude must contain days between 2000 and 2099 such as 2027-03-26, yearly days such as 12-25, or ranges such as 2027-08-02/2027-08-20 and 12-24/01-01, or days of the week such as SAT-SUN"
type ExcludedDate string

// ExclusionPolicy is what happens to a due time on an excluded day.
// +kubebuilder:validation:Enum=Skip;NextWorkingDay;PreviousWorkingDay
type ExclusionPolicy string

const (
	// ExclusionSkip creates no item for the due time.
	ExclusionSkip ExclusionPolicy = "Skip"
	// ExclusionNextWorkingDay moves the due time to the next day that is not excluded.
	ExclusionNextWorkingDay ExclusionPolicy = "NextWorkingDay"
	// ExclusionPreviousWorkingDay moves the due time to the previous day that is not excluded.
	ExclusionPreviousWorkingDay ExclusionPolicy = "PreviousWorkingDay"
)

// Recurrence defines due times by a cron expression or a fixed interval, with optional excluded dates.
// +kubebuilder:validation:XValidation:rule="has(self.cron) != has(self.every)",message="exactly one of cron and every must be set"
// +kubebuilder:validation:XValidation:rule="has(self.every) == has(self.start)",message="every and start must be set together, for example every: 2w and start: 2027-01-04T09:00"
// +kubebuilder:validation:XValidation:rule="!has(self.onExcluded) || self.onExcluded == 'Skip' || (has(self.exclude) && self.exclude.exists(e, e.matches('^[A-Za-z]')))",message="exclude must contain a day of the week if onExcluded is set; add an entry such as SAT-SUN"
type Recurrence struct {
	// cron is a cron expression with the same syntax as spec.schedule.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`!self.contains('TZ=') && !self.startsWith('@every') && (self.startsWith('@') || self.trim().matches('^\\S+(\\s+\\S+){4}$'))`,message="cron must have five fields (minute, hour, day of month, month and day of week) and no time zone, for example 0 9 1 * *"
	Cron string `json:"cron,omitempty"`

	// every is the interval between due times: whole days (d), weeks (w), months (mo) or years (y),
	// for example 2w or 18mo. Each due time has the local time of day of start. If a month is too short
	// for the day of start, its last day is used.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{isInterval "self"}}`,message="every must be whole days, weeks, months or years, such as 90d, 2w, 3mo or 1y, and at most 9999d or 999 months or years"
	Every string `json:"every,omitempty"`

	// start is the first due time of the interval, as a date and time in the schedule's time zone, for
	// example 2027-01-04T14:00. A day alone means 09:00. It can be in the past; no items are created for due times before the
	// schedule was created.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^(19[7-9][0-9]|20[0-9]{2})-(0[1-9]|1[0-2])-[0-3][0-9](T([01][0-9]|2[0-3]):[0-5][0-9]|T00:00:00Z)?$')",message="start must be a day such as 2027-01-04, or a local time such as 2027-01-04T09:00, between 1970 and 2099 and without seconds or a time zone"
	Start string `json:"start,omitempty"`

	// exclude lists up to 100 days or ranges of days in the schedule's time zone. Items that already
	// exist are not affected.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Exclude []ExcludedDate `json:"exclude,omitempty"`

	// onExcluded is Skip, NextWorkingDay or PreviousWorkingDay. It applies to a due time on an excluded
	// day. A new exclude requires it, and a stored one without it skips that day. A working day is any day that is not excluded, so moving
	// requires an entry for the weekend, such as SAT-SUN. Due times that move to the same time get one item.
	// A due time that would move by more than 92 days is skipped.
	// +optional
	OnExcluded ExclusionPolicy `json:"onExcluded,omitempty"`
}
