// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package timezones runs tests on the time zone data that the manager embeds.
//
// Importing time/tzdata is not enough, because Go prefers the machine's zone files. Those usually list every
// transition up to 2037, while the embedded data computes them from a rule, in a different code path.
package timezones

import (
	"archive/zip"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

var all = flag.Bool("all-zones", false, "test every time zone instead of a sample")

// sample covers both hemispheres, transitions at midnight, and shifts of 30 minutes and of two hours.
var sample = []string{"Europe/Berlin", "America/St_Johns", "America/Santiago", "Australia/Lord_Howe", "Antarctica/Troll", "Africa/Casablanca"}

// Main runs a package's tests with the archive from which time/tzdata is generated, and returns the exit code.
func Main(m *testing.M) int {
	if err := useEmbeddedData(); err != nil {
		fmt.Fprintln(os.Stderr, "selecting Go's time zone data:", err)
		return 1
	}
	return m.Run()
}

func useEmbeddedData() error {
	archive, err := findArchive()
	if err != nil {
		return err
	}
	return os.Setenv("ZONEINFO", archive)
}

func findArchive() (string, error) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return "", err
	}
	archive := filepath.Join(strings.TrimSpace(string(root)), "lib", "time", "zoneinfo.zip")
	_, err = os.Stat(archive)
	return archive, err
}

// ForEachBoundary calls check for every year end and offset change from 2026 to 2050, in a subtest per zone.
// The boundary is accurate to an hour.
func ForEachBoundary(t *testing.T, check func(t *testing.T, zone *time.Location, boundary time.Time)) {
	t.Helper()
	for _, name := range listZones(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			zone, err := time.LoadLocation(name)
			if err != nil {
				t.Fatal(err)
			}
			for at := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC); at.Year() <= 2050; at = at.Add(time.Hour) {
				next := at.Add(time.Hour)
				_, before := at.In(zone).Zone()
				_, after := next.In(zone).Zone()
				if before != after || at.Year() != next.Year() {
					check(t, zone, next)
				}
			}
		})
	}
}

func listZones(t *testing.T) []string {
	t.Helper()
	if !*all {
		return sample
	}
	return ListAll(t)
}

// ListAll returns the names of all time zones.
func ListAll(t *testing.T) []string {
	t.Helper()
	path, err := findArchive()
	if err != nil {
		t.Fatal(err)
	}
	archive, err := zip.OpenReader(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = archive.Close() }()
	var names []string
	for _, file := range archive.File {
		names = append(names, file.Name)
	}
	return names
}
