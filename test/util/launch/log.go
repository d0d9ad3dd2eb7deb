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

// processLog holds a manager's output, in memory or in a file.
type processLog struct {
	// file contains the log from offset start. It is empty if the log is in memory.
	file   string
	start  int64
	onLine func(line string)

	mu    sync.Mutex
	lines []string
	// part is the incomplete last line.
	part []byte
}

// open opens the file that the manager appends to.
func (w *processLog) open(path string) (*os.File, error) {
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
func (w *processLog) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.part = append(w.part, p...)
	for {
		line, rest, found := bytes.Cut(w.part, []byte{'\n'})
		if !found {
			return len(p), nil
		}
		w.part = rest
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}
		w.lines = append(w.lines, string(line))
		if w.onLine != nil {
			w.onLine(string(line))
		}
	}
}

func (w *processLog) all() []string {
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

// Log returns the lines that the manager has written so far.
func (m *Manager) Log() []string { return m.output.all() }

// Count returns the number of log lines that contain text.
func (m *Manager) Count(text string) int {
	n := 0
	for _, line := range m.Log() {
		if strings.Contains(line, text) {
			n++
		}
	}
	return n
}

// LogTail returns the last lines of the log.
func (m *Manager) LogTail() string {
	lines := m.Log()
	return strings.Join(lines[max(len(lines)-5, 0):], "\n")
}

// ErrorLog returns the log lines of level error and any unstructured output, such as a panic.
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

// Identity returns the identity that the manager uses in claims and attempts, or "" if it has not logged it yet.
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
