// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package version says which build of the operator or the plugin is running.
package version

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
)

// The linker sets these for an image. There the Go toolchain records nothing about the
// repository, so that the binary does not depend on the checkout.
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

// fillFromBuildInfo adds what the linker did not set.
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

// String returns the information in one line, for people.
func (i Info) String() string {
	return fmt.Sprintf("%s (commit %s, %s, %s)", i.Version, i.Commit, i.GoVersion, i.Platform)
}
