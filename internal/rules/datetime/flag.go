// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import "time"

// DurationFlag is a value for the packages flag and pflag that accepts the durations of manifests, such as 3d.
type DurationFlag time.Duration

// NewDurationFlag sets target to a default, and returns the flag value that changes it.
func NewDurationFlag(target *time.Duration, value time.Duration) *DurationFlag {
	*target = value
	return (*DurationFlag)(target)
}

// Set implements flag.Value.
func (f *DurationFlag) Set(text string) error {
	length, err := ParseDuration(text)
	*f = DurationFlag(length)
	return err
}

// String implements flag.Value.
func (f *DurationFlag) String() string { return time.Duration(*f).String() }

// Type implements pflag.Value.
func (*DurationFlag) Type() string { return "duration" }
