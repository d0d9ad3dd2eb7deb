// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// processAttributes makes the kernel kill a manager when this process exits for any reason.
func processAttributes(apart bool) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: apart, Pdeathsig: syscall.SIGKILL}
}

// listChildren returns the command lines of a process's children by PID.
func listChildren(parent int) (map[int][]string, error) {
	entries, err := os.ReadDir("/proc")
	if err != nil {
		return nil, fmt.Errorf("listing processes: %w", err)
	}
	out := map[int][]string{}
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		stat, err := os.ReadFile(filepath.Join("/proc", entry.Name(), "stat"))
		if err != nil {
			continue // The process has exited in the meantime.
		}
		if f := statFields(stat); len(f) < 2 || f[1] != strconv.Itoa(parent) {
			continue
		}
		line, err := os.ReadFile(filepath.Join("/proc", entry.Name(), "cmdline"))
		if err != nil {
			continue
		}
		out[pid] = strings.Split(string(line), "\x00")
	}
	return out, nil
}

// isStopped reports whether every thread of a process is stopped. Signal delivery is asynchronous, and the process
// keeps running until then.
func isStopped(pid int) bool {
	threads, err := filepath.Glob(filepath.Join("/proc", strconv.Itoa(pid), "task", "*", "stat"))
	if err != nil || len(threads) == 0 {
		return false
	}
	for _, thread := range threads {
		stat, err := os.ReadFile(thread)
		if errors.Is(err, fs.ErrNotExist) {
			continue // The thread has exited in the meantime.
		}
		if f := statFields(stat); err != nil || len(f) == 0 || f[0] != "T" {
			return false
		}
	}
	return true
}

// statFields returns the fields of a stat file after the command name, starting with the state and the parent PID. The
// name is in parentheses and may contain any character.
func statFields(stat []byte) []string {
	return strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
}

// ConnectedBy returns the process among pids that owns the loopback TCP socket with the given local and remote ports,
// or 0 if there is none.
func ConnectedBy(pids []int, local, remote int) (int, error) {
	table, err := os.ReadFile("/proc/net/tcp")
	if err != nil {
		return 0, fmt.Errorf("listing connections: %w", err)
	}
	from, to := fmt.Sprintf(":%04X", local), fmt.Sprintf(":%04X", remote)
	for line := range strings.Lines(string(table)) {
		f := strings.Fields(line)
		if len(f) < 10 || !strings.HasSuffix(f[1], from) || !strings.HasSuffix(f[2], to) {
			continue
		}
		for _, pid := range pids {
			if hasSocket(pid, f[9]) {
				return pid, nil
			}
		}
	}
	return 0, nil
}

// hasSocket reports whether a process has a socket open. It returns false if the process has exited.
func hasSocket(pid int, inode string) bool {
	dir := filepath.Join("/proc", strconv.Itoa(pid), "fd")
	entries, err := os.ReadDir(dir)
	if err != nil {
		return false
	}
	for _, entry := range entries {
		to, err := os.Readlink(filepath.Join(dir, entry.Name()))
		if err == nil && to == "socket:["+inode+"]" {
			return true
		}
	}
	return false
}
