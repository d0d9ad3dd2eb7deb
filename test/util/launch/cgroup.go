// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// limitMemory makes cmd start in a new memory cgroup below that of this process, and returns its directory. That needs root
// and cgroup v1, because a v2 cgroup with processes cannot delegate its controllers. Otherwise dir is empty, and cmd only
// gets the GOMEMLIMIT that the manager would derive from the limit.
func limitMemory(cmd *exec.Cmd, limit int64) (dir string) {
	dir, err := createCgroup(limit)
	if err != nil {
		cmd.Env = append(cmd.Env, "GOMEMLIMIT="+strconv.FormatInt(limit*9/10, 10))
		return ""
	}
	// The manager reads its limit at startup, so it cannot be moved afterward.
	cmd.Path, cmd.Args = "/bin/sh", append([]string{"sh", "-c", `echo $$ > "$0"/cgroup.procs && exec "$@"`, dir}, cmd.Args...)
	return dir
}

func createCgroup(limit int64) (dir string, err error) {
	memberships, err := os.ReadFile("/proc/self/cgroup")
	_, own, found := strings.Cut(string(memberships), ":memory:")
	if !found {
		return "", errors.Join(err, errors.ErrUnsupported)
	}
	own, _, _ = strings.Cut(own, "\n")
	dir, err = os.MkdirTemp(filepath.Join("/sys/fs/cgroup/memory", own), "manager-")
	if err != nil {
		return "", err
	}
	for name, value := range map[string]int64{"memory.limit_in_bytes": limit, "memory.swappiness": 0} {
		if err := os.WriteFile(filepath.Join(dir, name), fmt.Append(nil, value), 0o600); err != nil {
			return "", errors.Join(err, os.Remove(dir))
		}
	}
	return dir, nil
}
