// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package version

import (
	"runtime/debug"
	"testing"
)

func TestFillFromBuildInfo(t *testing.T) {
	stamped := []debug.BuildSetting{{Key: "vcs.revision", Value: "abc"}, {Key: "vcs.modified", Value: "false"}}
	changed := []debug.BuildSetting{{Key: "vcs.modified", Value: "true"}, {Key: "vcs.revision", Value: "abc"}}
	for name, tc := range map[string]struct {
		linked Info
		build  debug.BuildInfo
		want   Info
	}{
		"linker flags take precedence": {
			linked: Info{Version: "v1.2.3", Commit: "def"},
			build:  debug.BuildInfo{Main: debug.Module{Version: "v0.0.1"}, Settings: changed},
			want:   Info{Version: "v1.2.3", Commit: "def"},
		},
		"falls back to build info": {
			build: debug.BuildInfo{Main: debug.Module{Version: "v0.0.1"}, Settings: stamped},
			want:  Info{Version: "v0.0.1", Commit: "abc"},
		},
		"dirty working tree": {
			build: debug.BuildInfo{Main: debug.Module{Version: "v0.0.1+dirty"}, Settings: changed},
			want:  Info{Version: "v0.0.1+dirty", Commit: "abc-dirty"},
		},
		"nothing recorded": {build: debug.BuildInfo{Main: debug.Module{Version: "(devel)"}}},
	} {
		t.Run(name, func(t *testing.T) {
			got := tc.linked
			got.fillFromBuildInfo(&tc.build)
			if got != tc.want {
				t.Errorf("got %+v, want %+v", got, tc.want)
			}
		})
	}
}
