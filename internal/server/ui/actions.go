// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

// Actions are the forms on the page of an item. Only one is open at a time.
type Actions struct {
	// Seal is a signed record of the state that the page showed, and when. Each form submits it unchanged.
	Seal string
	// ShouldAskName is true if the user has not signed in.
	ShouldAskName bool
	// Name and Note are the previously entered values.
	Name, Note string
	// Owners are suggested in a text Input.
	Owners []string
	Forms  []Form
}

// Form submits one action. Each action has its own form, so that Enter submits what the user has typed.
type Form struct {
	// Title names the action, and Effect describes it. Button defaults to Title.
	Title, Effect, Button string
	// Answer is the value of the button.
	Answer string
	// Input is nil if the action needs no value.
	Input *Input
	// Hints name limits and side effects.
	Hints []Sentence
	// LateSnoozes are the snooze options that end after an upcoming due time. Snoozes are the other options.
	Snoozes, LateSnoozes []Snooze
	IsOpen               bool
	// IsUnavailable shows only the hints, which say why.
	IsUnavailable bool
}

// Input is the date or the owner that an action needs. Browsers must not restore it after Back, when the page has a newer Seal.
type Input struct {
	// Type is "date" or "text".
	Type, Name, Label, Value string
	// Default is the suggested next due time, of which Value is the date. The date can differ in the browser's time zone, so
	// zone.js recomputes Value from Default, with the browser's UTC offset at OffsetTime. Both are in RFC 3339, and are empty
	// if the user entered Value.
	Default, OffsetTime string
	// IsUnsaved is true if the user entered Value on the previous page.
	IsUnsaved bool
}

// Snooze is one snooze option.
type Snooze struct {
	// Value is the submitted form value.
	Value string
	// Label describes when the snooze ends. Zone is the time zone, where relevant.
	Label, Zone string
}
