// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	// teams is the number of values of the label that the bulk action selects on.
	teams = 20
	// retainedEvery means that one item in ten still has its outboxes and Leases.
	retainedEvery = 10
)

// stages are the steps in the life of the model, with the percentage of the copies that end there.
var stages = []struct {
	line    string
	percent int
}{
	{"assign $first -n $used --to grace@example.com", 5},
	{"ack $first -n $used --note Waiting-for-the-legal-team", 5},
	{"complete $first -n $used --note Signed-and-uploaded", 40},
	{"complete $first -n $used --next 400d", 50},
}

var timestampPattern = regexp.MustCompile(`"\d{4}-\d\d-\d\dT[\d:]{8}Z"`)

// fill stores the used items, and writes the files to import, apply and validate. No manager runs afterward.
func (c *commandsCase) fill(ctx context.Context, l *lab) error {
	f, managers, _, err := l.startFleet(ctx, fleetOptions{n: 1, path: pathPrompt})
	if err != nil {
		return err
	}
	c.fixture = f
	if _, err := f.createProvider(ctx, "second", l.receiver.base+pathPrompt); err != nil {
		return err
	}
	model, err := f.newUsedModel(ctx)
	if err != nil {
		return err
	}
	versions, err := c.recordStages(ctx)
	if err != nil {
		return err
	}
	if err := managers[0].Stop(); err != nil {
		return err
	}
	random := rand.New(rand.NewPCG(c.seed, 0))
	var copies []keyValue
	for number := 1; number < c.items; number++ {
		renamer := model.newRenamer(number)
		value := varyItem(renamer.Replace(versions[random.IntN(len(versions))]), number, random)
		copies = append(copies, keyValue{Key: []byte(renamer.Replace(string(model.storedItem.Key))), Value: []byte(value)})
	}
	for chunk := range slices.Chunk(copies, txnSizeUnwatched) {
		if err := f.writeToEtcd(ctx, chunk); err != nil {
			return err
		}
	}
	if err := f.awaitWatchCache(ctx, client.ObjectKey{Namespace: f.namespace, Name: usedName(c.items - 1)}, &v1alpha1.WorkItem{}); err != nil {
		return err
	}
	if err := model.copyRetained(ctx, 1, max(c.items/retainedEvery, 2)); err != nil {
		return err
	}
	if err := c.client.Create(ctx, newBenchClass()); err != nil {
		return fmt.Errorf("creating a class: %w", err)
	}
	return c.writeFiles(random)
}

// recordStages takes the model through the stages, and returns its stored versions, each as often as its percentage.
func (c *commandsCase) recordStages(ctx context.Context) (versions []string, err error) {
	key := client.ObjectKey{Namespace: c.namespace, Name: usedName(0)}
	for _, stage := range stages {
		if _, err := c.measureTask(ctx, c.plugins[0], task{line: stage.line}); err != nil {
			return nil, err
		}
		if err := await(ctx, "the status of the first item", func() (bool, error) {
			item := &v1alpha1.WorkItem{}
			err := c.client.Get(ctx, key, item)
			return item.Status.ObservedGeneration == item.Generation, err
		}); err != nil {
			return nil, err
		}
		stored, err := c.readFromEtcd(ctx, itemPrefix+key.String())
		if err != nil {
			return nil, err
		}
		versions = append(versions, slices.Repeat([]string{string(stored.Value)}, stage.percent)...)
	}
	return versions, nil
}

// varyItem gives a stored item its own title, team and assignee, and moves all its times back by up to a year.
func varyItem(stored string, number int, random *rand.Rand) string {
	age := time.Duration(random.IntN(365*24)) * time.Hour
	stored = timestampPattern.ReplaceAllStringFunc(stored, func(quoted string) string {
		const layout = `"` + time.RFC3339 + `"`
		at, _ := time.Parse(layout, quoted) // The pattern has checked it.
		return at.Add(-age).Format(layout)
	})
	return strings.NewReplacer(
		"the payment processor", fmt.Sprint("supplier ", random.IntN(1e6)),
		`"payments"`, fmt.Sprintf(`"team-%d"`, number%teams),
		"grace@", fmt.Sprintf("user%d@", random.IntN(200)),
	).Replace(stored)
}

const rowManifest = `---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: %s}
spec:
  title: %s
  dueTime: "%sT09:00:00Z"
  assignee: %s
  description: %s
  notify: [{providerName: prompt}]
  reminders: [{before: 7d}]
`

const heirManifest = `---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: %s}
spec:
  title: %s
  dueDate: "%s"
  assignee: %s
  description: %s
  className: ` + benchClassName + "\n"

// writeFiles writes the same new items as a spreadsheet, as manifests, and as manifests that use a class.
func (c *commandsCase) writeFiles(random *rand.Rand) error {
	sheet := []byte("name,title,due,owner,notes\n")
	var manifests []byte
	heirs, err := yaml.Marshal(newBenchClass())
	if err != nil {
		return fmt.Errorf("encoding a class: %w", err)
	}
	for number := range c.items {
		cells := []any{
			fmt.Sprint("licence-", number),
			fmt.Sprint("Renew licence ", number, " of vendor ", random.IntN(1e6)),
			time.Now().AddDate(0, 0, 30+random.IntN(700)).Format(time.DateOnly),
			fmt.Sprintf("user%d@example.com", random.IntN(200)),
			"Count the seats in use and ask for a new offer.",
		}
		sheet = fmt.Appendf(sheet, "%s,%s,%s,%s,%s\n", cells...)
		manifests = fmt.Appendf(manifests, rowManifest, cells...)
		heirs = fmt.Appendf(heirs, heirManifest, cells...)
	}
	for name, content := range map[string][]byte{"items.csv": sheet, "items.yaml": manifests, "heirs.yaml": heirs} {
		if err := os.WriteFile(filepath.Join(c.dir, name), content, 0o600); err != nil {
			return err
		}
	}
	return nil
}
