// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workflows

import (
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	commentOrString = regexp.MustCompile(`(?m)(^|\s)#.*$|'[^'\n]*'|"(\\.|[^"\\\n])*"`)
	separator       = regexp.MustCompile(`[;|&()\n]`)
	assignment      = regexp.MustCompile(`^(\w+)=(.*)$`)
	script          = regexp.MustCompile(`^(\.ci/run|(hack|test)/[\w/-]+\.sh)$`)
)

// prefixLengths has the number of words that a keyword or a wrapper puts before a command. The scripts define quietly.
var prefixLengths = map[string]int{
	"if": 1, "elif": 1, "then": 1, "else": 1, "do": 1, "!": 1, "{": 1,
	"env": 1, "nice": 1, "-n": 2, "quietly": 1,
}

// process is what a command inherits from its caller.
type process struct {
	env    map[string]string
	isRoot bool
	// scripts are the running scripts, which are not entered again.
	scripts []string
}

// command is a simple shell command. Quoted text is missing from its words and from the values of its variables.
type command struct {
	process

	name string
	args []string
}

func (c command) startsWith(name, firstArg string) bool {
	return c.name == name && len(c.args) > 0 && c.args[0] == firstArg
}

// trace returns the commands of a shell text, and those of the make targets and scripts that it runs. It takes every
// branch, and reads a function where it is defined.
func trace(t *testing.T, text string, shell process) []command {
	t.Helper()
	shell.env = maps.Clone(shell.env)
	text = strings.ReplaceAll(text, "\\\n", " ")
	text = commentOrString.ReplaceAllString(text, "")

	var commands []command
	for _, statement := range separator.Split(text, -1) {
		c := parseCommand(strings.Fields(statement), shell)
		commands = append(commands, c)
		switch {
		case c.name == "export":
			shell.env = parseCommand(c.args, shell).env
		case c.name == "make":
			commands = append(commands, trace(t, printRecipes(t, c.args), c.process)...)
		case script.MatchString(c.name) && !slices.Contains(c.scripts, c.name):
			child := c.process
			child.scripts = append(slices.Clone(c.scripts), c.name)
			commands = append(commands, trace(t, readFile(t, c.name), child)...)
		}
	}
	return commands
}

func parseCommand(words []string, shell process) command {
	c := command{process: shell}
	c.env = maps.Clone(shell.env)
	for len(words) > 0 {
		variable := assignment.FindStringSubmatch(words[0])
		length := 1
		switch {
		case variable != nil:
			c.env[variable[1]] = variable[2]
		case words[0] == "sudo":
			c.isRoot = true
			clear(c.env)
		case prefixLengths[words[0]] > 0:
			length = min(prefixLengths[words[0]], len(words))
		default:
			c.name = words[0]
			c.args = words[1:]
			return c
		}
		words = words[length:]
	}
	return c
}

// printRecipes returns the commands that make runs in a new checkout for the targets among its arguments.
func printRecipes(t *testing.T, args []string) string {
	t.Helper()
	targets := slices.DeleteFunc(slices.Clone(args), func(arg string) bool {
		return strings.HasPrefix(arg, "-") || assignment.MatchString(arg)
	})
	if len(targets) == 0 {
		return ""
	}
	// Even a dry run executes the lines with $(MAKE). Here they do nothing, and trace follows them.
	const submake = "true make"
	flags := []string{
		"--dry-run", "--always-make", "--no-print-directory", "MAKE=" + submake,
		"VERSION=v0.0.0",              // The release targets require a version.
		"PYTHON=python3", "LINT_ID=0", // make would start Python and Go to compute these.
	}
	cmd := exec.CommandContext(t.Context(), "make", append(flags, targets...)...)
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "MAKEFLAGS=") // The make that runs this test passes on its flags.
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return strings.ReplaceAll(string(out), submake, "make")
}
