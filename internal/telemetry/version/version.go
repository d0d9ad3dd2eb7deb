// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package version reports the build of the running operator or plugin.
package version

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
)

// The linker sets these in image builds, which omit VCS stamping so that the binary does not depend on the checkout.
var (
	version string
	commit  string
)

// Info describes a build.
type Info struct {
	// Version is the tag or pseudo-version that was built, or "devel".
	Version string
	// Commit is the hash of the commit that was built, or "unknown". It ends with "-dirty" if
	// there were uncommitted changes.
	Commit string
	// GoVersion is the version of the Go toolchain.
	GoVersion string
	// Platform is the operating system and the architecture, such as linux/arm64.
	Platform string
}

// Get returns the information about this build, from the linker or from the Go toolchain.
func Get() Info {
	info := Info{
		Version: version, Commit: commit,
		GoVersion: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH,
	}
	if build, ok := debug.ReadBuildInfo(); ok {
		info.fillFromBuildInfo(build)
	}
	info.Version = cmp.Or(info.Version, "devel")
	info.Commit = cmp.Or(info.Commit, "unknown")
	return info
}

// fillFromBuildInfo sets the fields that the linker left empty.
func (i *Info) fillFromBuildInfo(build *debug.BuildInfo) {
	if i.Version == "" && build.Main.Version != "(devel)" {
		i.Version = build.Main.Version
	}
	if i.Commit != "" {
		return
	}
	modified := false
	for _, s := range build.Settings {
		switch s.Key {
		case "vcs.revision":
			i.Commit = s.Value
		case "vcs.modified":
			modified = s.Value == "true"
		}
	}
	if modified && i.Commit != "" {
		i.Commit += "-dirty"
	}
}

// String returns a one-line, human-readable summary.
func (i Info) String() string {
	return fmt.Sprintf("%s (commit %s, %s, %s)", i.Version, i.Commit, i.GoVersion, i.Platform)
}
