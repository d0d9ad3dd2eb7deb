// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
)

// written is what a manager has written: in memory, or in a file.
type written struct {
	// file has the log from the byte start on; empty if it is in memory.
	file   string
	start  int64
	onLine func(line string)

	mu    sync.Mutex
	lines []string
	// part is the line that is not complete yet.
	part []byte
}

// open opens the file that the manager appends to.
func (w *written) open(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, fmt.Errorf("opening the manager's log: %w", err)
	}
	info, err := file.Stat()
	if err != nil {
		_ = file.Close()
		return nil, fmt.Errorf("opening the manager's log: %w", err)
	}
	w.file, w.start = path, info.Size()
	return file, nil
}

// Write implements io.Writer, for a log in memory.
func (w *written) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.part = append(w.part, p...)
	for {
		line, rest, found := bytes.Cut(w.part, []byte{'\n'})
		if !found {
			return len(p), nil
		}
		w.part = rest
		if line = bytes.TrimSpace(line); len(line) == 0 {
			continue
		}
		w.lines = append(w.lines, string(line))
		if w.onLine != nil {
			w.onLine(string(line))
		}
	}
}

func (w *written) all() []string {
	if w.file == "" {
		w.mu.Lock()
		defer w.mu.Unlock()
		return slices.Clone(w.lines)
	}
	content, err := os.ReadFile(w.file)
	if err != nil || int64(len(content)) <= w.start {
		return nil
	}
	return strings.Split(strings.TrimSpace(string(content[w.start:])), "\n")
}

// Log returns what the manager has written so far, one line each.
func (m *Manager) Log() []string { return m.written.all() }

// Count is how many lines of the log contain a text.
func (m *Manager) Count(text string) int {
	n := 0
	for _, line := range m.Log() {
		if strings.Contains(line, text) {
			n++
		}
	}
	return n
}

// LastWords are the last lines of the log.
func (m *Manager) LastWords() string {
	lines := m.Log()
	return strings.Join(lines[max(len(lines)-5, 0):], "\n")
}

// ErrorLog returns the log lines of level error, and whatever is no log line, such
// as a panic.
func (m *Manager) ErrorLog() []string {
	var out []string
	for _, line := range m.Log() {
		var entry struct {
			Level string `json:"level"`
		}
		if err := json.Unmarshal([]byte(line), &entry); err != nil || entry.Level == "error" {
			out = append(out, line)
		}
	}
	return out
}

// Identity is how the manager calls itself in claims and attempts; empty if it has not said
// so yet.
func (m *Manager) Identity() string {
	for _, line := range m.Log() {
		var entry struct {
			Identity string `json:"identity"`
		}
		if json.Unmarshal([]byte(line), &entry) == nil && entry.Identity != "" {
			return entry.Identity
		}
	}
	return ""
}
