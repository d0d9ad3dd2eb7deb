// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

// readCRDs returns the CRD manifests, keyed by plural name.
func readCRDs(t *testing.T) map[string]*apiextensionsv1.CustomResourceDefinition {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(crdDir, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no CRDs in %s: %v", crdDir, err)
	}
	crds := map[string]*apiextensionsv1.CustomResourceDefinition{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict(text, crd); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		if len(crd.Spec.Versions) != 1 {
			t.Fatalf("%s: got %d versions, want one until a conversion is proven", file, len(crd.Spec.Versions))
		}
		crds[crd.Spec.Names.Plural] = crd
	}
	return crds
}

// walkSchema visits a schema and all of its descendants.
func walkSchema(path string, schema *apiextensionsv1.JSONSchemaProps, visit func(path string, schema *apiextensionsv1.JSONSchemaProps)) {
	visit(path, schema)
	for name, property := range schema.Properties {
		walkSchema(path+"."+name, &property, visit)
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		walkSchema(path+"[]", schema.Items.Schema, visit)
	}
	if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
		walkSchema(path+"{}", schema.AdditionalProperties.Schema, visit)
	}
}

func TestCRDsHaveTheExpectedStructure(t *testing.T) {
	type column struct{ Name, JSONPath string }
	type shape struct {
		Kind, ShortName string
		Scope           apiextensionsv1.ResourceScope
		Columns         []column
	}
	age := column{"Age", ".metadata.creationTimestamp"}
	want := map[string]shape{
		"workitems": {"WorkItem", "wi", apiextensionsv1.NamespaceScoped, []column{
			{"Phase", ".status.phase"},
			{"Due", ".status.due"},
			{"Assignee", ".spec.assignee"},
			{"Problem", `.status.conditions[?(@.type=="Degraded")].reason`},
			age,
		}},
		"notificationoutboxes": {"NotificationOutbox", "nob", apiextensionsv1.NamespaceScoped, []column{
			{"Phase", ".status.phase"},
			{"Transition", ".spec.transition"},
			{"Provider", ".spec.providerName"},
			{"Attempts", ".status.attempts"},
			{"Guarantee", ".status.guarantee"},
			age,
			{"Dormant", `.status.conditions[?(@.reason=="AwaitingDeletion")].reason`},
		}},
		"notificationproviders": {"NotificationProvider", "np", apiextensionsv1.NamespaceScoped, []column{
			{"Type", ".spec.type"},
			{"Ready", `.status.conditions[?(@.type=="Ready")].status`},
			{"Reason", `.status.conditions[?(@.type=="Ready")].reason`},
			{"Guarantee", ".status.guarantee"},
			{"Suspend", ".spec.suspend"},
			age,
		}},
		"workitemschedules": {"WorkItemSchedule", "wis", apiextensionsv1.NamespaceScoped, []column{
			{"Schedule", ".spec.schedule"},
			{"Time zone", ".spec.timeZone"},
			{"Suspend", ".spec.suspend"},
			{"Next due", ".status.upcomingDueTime"},
			{"Open", ".status.openItems"},
			{"Ready", `.status.conditions[?(@.type=="Ready")].status`},
			age,
			{"Recurrence", ".spec.recurrence['cron','every']"},
			{"Problem", `.status.conditions[?(@.type=="Degraded")].reason`},
		}},
		"workitemclasses": {"WorkItemClass", "wic", apiextensionsv1.ClusterScoped, []column{
			{"Notify", ".spec.notify[0].providerName"},
			{"Time zone", ".spec.timeZone"},
			{"Repeat", ".spec.repeatEvery"},
			age,
		}},
		"workitemsources": {"WorkItemSource", "wisrc", apiextensionsv1.ClusterScoped, []column{
			{"Resource", ".spec.resource.resource"},
			{"Objects", ".status.objects"},
			{"Undated", ".status.undated"},
			{"Open", ".status.openItems"},
			{"Ready", `.status.conditions[?(@.type=="Ready")].status`},
			age,
			{"Failed", ".status.failed"},
			{"Problem", `.status.conditions[?(@.type=="Degraded")].reason`},
		}},
	}
	crds := readCRDs(t)
	if got, want := len(crds), len(want); got != want {
		t.Errorf("got %d CRDs, want %d", got, want)
	}
	for plural, want := range want {
		t.Run(plural, func(t *testing.T) {
			crd := crds[plural]
			if crd == nil {
				t.Fatal("no such CRD")
			}
			version := crd.Spec.Versions[0]
			got := shape{Kind: crd.Spec.Names.Kind, ShortName: strings.Join(crd.Spec.Names.ShortNames, ","), Scope: crd.Spec.Scope}
			for _, c := range version.AdditionalPrinterColumns {
				if c.Priority == 0 {
					got.Columns = append(got.Columns, column{c.Name, c.JSONPath})
				}
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("names and columns (-want +got):\n%s", diff)
			}
			categories := []string{"workitem-objects"}
			if crd.Spec.Scope == apiextensionsv1.ClusterScoped {
				categories = nil // Deleting the category in a namespace would also delete these objects.
			}
			if diff := cmp.Diff(categories, crd.Spec.Names.Categories); diff != "" {
				t.Errorf("categories (-want +got):\n%s", diff)
			}
			if crd.Spec.Group != "workitem.dev" || version.Name != "v1alpha1" {
				t.Errorf("got %s/%s, want workitem.dev/v1alpha1", crd.Spec.Group, version.Name)
			}
			if !version.Served || !version.Storage {
				t.Errorf("got served %t, storage %t, want both", version.Served, version.Storage)
			}
			_, hasStatus := version.Schema.OpenAPIV3Schema.Properties["status"]
			if hasSubresource := version.Subresources != nil && version.Subresources.Status != nil; hasSubresource != hasStatus {
				t.Errorf("got a status subresource %t, want %t", hasSubresource, hasStatus)
			}
			if crd.Spec.Conversion != nil && crd.Spec.Conversion.Strategy != apiextensionsv1.NoneConverter {
				t.Errorf("got conversion %s, want None", crd.Spec.Conversion.Strategy)
			}
		})
	}
}

func TestListsOfObjectsAreKeyedOrAtomic(t *testing.T) {
	keys := map[string]string{
		"workitems.spec.links":                                                      "atomic",
		"workitems.spec.notify":                                                     "atomic",
		"workitems.spec.escalations":                                                "atomic",
		"workitems.spec.escalations[].notify":                                       "providerName",
		"workitems.spec.recentActions":                                              "atomic",
		"workitems.spec.reminders":                                                  "atomic",
		"workitems.spec.reminders[].notify":                                         "providerName",
		"workitems.status.notifications":                                            "outboxName",
		"workitems.status.missingProviders":                                         "atomic",
		"workitems.status.missingProviders[].sharedNamesakes":                       "atomic",
		"workitems.status.movedActions":                                             "type",
		"workitems.status.observedEscalations":                                      "atomic",
		"workitems.status.previousUIDs":                                             "atomic",
		"workitems.status.history.actions":                                          "atomic",
		"workitems.status.history.deadlines.current.formerAssignees":                "atomic",
		"workitems.status.history.deadlines.formerDueTimes":                         "atomic",
		"workitems.status.history.deadlines.ended":                                  "atomic",
		"workitems.status.history.deadlines.ended[].formerAssignees":                "atomic",
		"workitems.status.history.deliveries":                                       "atomic",
		"workitems.status.history.observed.recorded":                                "atomic",
		"workitems.status.conditions":                                               "type",
		"notificationoutboxes.status.conditions":                                    "type",
		"notificationoutboxes.status.recipients":                                    "atomic",
		"notificationoutboxes.status.history":                                       "atomic",
		"notificationproviders.spec.email.auth.oauth2.scopes":                       "atomic",
		"notificationproviders.spec.webhook.oauth2.scopes":                          "atomic",
		"notificationproviders.spec.email.assigneeDomains":                          "set",
		"notificationproviders.spec.email.to":                                       "set",
		"notificationproviders.spec.webhook.headers":                                "name",
		"notificationproviders.spec.ticket.headers":                                 "name",
		"notificationproviders.spec.ticket.previousURLs":                            "set",
		"notificationproviders.spec.quiet.weekly":                                   "atomic",
		"notificationproviders.spec.quiet.weekly[].weekdays":                        "set",
		"notificationproviders.spec.quiet.dates":                                    "atomic",
		"notificationproviders.status.conditions":                                   "type",
		"workitemschedules.spec.digest.selector.matchExpressions":                   "atomic",
		"workitemschedules.spec.digest.selector.matchExpressions[].values":          "atomic",
		"workitemschedules.spec.digest.namespaceSelector.matchExpressions":          "atomic",
		"workitemschedules.spec.digest.namespaceSelector.matchExpressions[].values": "atomic",
		"workitemschedules.spec.each":                                               "name",
		"workitemschedules.spec.recurrence.exclude":                                 "atomic",
		"workitemschedules.status.inherited.escalations":                            "atomic",
		"workitemschedules.status.inherited.escalations[].notify":                   "providerName",
		"workitemschedules.status.inherited.notify":                                 "atomic",
		"workitemschedules.status.inherited.reminders":                              "atomic",
		"workitemschedules.status.inherited.reminders[].notify":                     "providerName",
		"workitemschedules.status.observedEntries":                                  "atomic",
		"workitemschedules.status.observedRecurrence.exclude":                       "atomic",
		"workitemschedules.status.startedDueTimes":                                  "atomic",
		"workitemschedules.status.startedDueTimes[].missing":                        "atomic",
		"workitemschedules.status.conditions":                                       "type",
		"workitemsources.spec.certificates.keys":                                    "set",
		"workitemsources.spec.prometheus.identityLabels":                            "set",
		"workitemsources.spec.certificates.namespaces":                              "set",
		"workitemsources.status.conditions":                                         "type",
	}
	// Templates have the same lists as a WorkItem.
	for _, plural := range []string{"workitemschedules", "workitemsources"} {
		for _, list := range []string{"links", "notify", "escalations", "escalations[].notify", "reminders", "reminders[].notify"} {
			keys[plural+".spec.template.spec."+list] = keys["workitems.spec."+list]
		}
	}
	for _, list := range []string{"notify", "escalations", "escalations[].notify", "reminders", "reminders[].notify"} {
		keys["workitemclasses.spec."+list] = keys["workitems.spec."+list]
		keys["workitems.status.inherited."+list] = keys["workitems.spec."+list]
	}
	keys["workitemclasses.spec.notify"] = "providerName"
	for _, selector := range []string{"selector", "namespaceSelector"} {
		keys["workitemsources.spec."+selector+".matchExpressions"] = "atomic"
		keys["workitemsources.spec."+selector+".matchExpressions[].values"] = "atomic"
	}
	keys["notificationproviders.spec.sharedWith.namespaceSelector.matchExpressions"] = "atomic"
	keys["notificationproviders.spec.sharedWith.namespaceSelector.matchExpressions[].values"] = "atomic"
	got := map[string]string{}
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			if schema.Type != "array" {
				return
			}
			if schema.MaxItems == nil {
				t.Errorf("%s: list has no maxItems", path)
			}
			got[path] = strings.Join(schema.XListMapKeys, ",")
			if schema.XListType != nil && *schema.XListType != "map" {
				got[path] = *schema.XListType
			}
		})
	}
	if diff := cmp.Diff(keys, got); diff != "" {
		t.Errorf("lists (-want +got):\n%s", diff)
	}
}

func TestEveryValidationRuleHasAnActionableMessage(t *testing.T) {
	rules := 0
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			for _, rule := range schema.XValidations {
				rules++
				field := strings.TrimSuffix(path[strings.LastIndex(path, ".")+1:], "[]")
				if len(schema.Properties) == 0 && schema.Type == "string" && !strings.Contains(rule.Message, field) {
					t.Errorf("%s: got message %q, want it to name the field", path, rule.Message)
				}
				if !strings.Contains(rule.Message, "must") && !strings.Contains(rule.Message, "immutable") {
					t.Errorf("%s: got message %q, want it to state the requirement", path, rule.Message)
				}
			}
		})
	}
	if rules == 0 {
		t.Error("got no rules, want some: the walk is broken")
	}
}

func TestEveryStringIsBounded(t *testing.T) {
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			top := path == plural+".apiVersion" || path == plural+".kind"
			if schema.Type == "string" && schema.MaxLength == nil && len(schema.Enum) == 0 && schema.Format == "" && !top {
				t.Errorf("%s: string has no maxLength", path)
			}
		})
	}
}

// Older API servers do not enforce the format int32. They would store a number that breaks every watch of its kind.
func TestEveryInt32IsBounded(t *testing.T) {
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			isBounded := schema.Minimum != nil && schema.Maximum != nil
			if schema.Format == "int32" && !isBounded {
				t.Errorf("%s needs a minimum and a maximum", path)
			}
		})
	}
}

func TestEveryFieldHasADescription(t *testing.T) {
	fields := 0
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			fields++
			// The API server provides the description of metadata.
			if path != plural+".metadata" && strings.TrimSpace(schema.Description) == "" {
				t.Errorf("%s: no description for kubectl explain", path)
			}
			name := path[strings.LastIndex(path, ".")+1:]
			isOwnField := !strings.Contains(path, ".conditions[]") && strings.Count(path, ".") > 1 && !strings.HasSuffix(path, "[]") && !strings.HasSuffix(path, "{}")
			if isOwnField && !strings.HasPrefix(schema.Description, name+" ") {
				t.Errorf("%s: got description %q, want it to begin with the field's name", path, schema.Description)
			}
		})
	}
	if fields < 100 {
		t.Errorf("got %d fields, want at least 100: the walk is broken", fields)
	}
}

// TestAPIServerPrintsTheColumns requests the Table format that kubectl uses.
func TestAPIServerPrintsTheColumns(t *testing.T) {
	for _, tt := range []struct {
		kind kind
		want string
	}{
		{workItem, "NAME PHASE DUE ASSIGNEE PROBLEM AGE"},
		{outbox, "NAME PHASE TRANSITION PROVIDER ATTEMPTS GUARANTEE AGE DORMANT"},
		{provider, "NAME TYPE READY REASON GUARANTEE SUSPEND AGE"},
		{workSchedule, "NAME SCHEDULE TIME ZONE SUSPEND NEXT DUE OPEN READY AGE RECURRENCE PROBLEM"},
		{workSource, "NAME RESOURCE OBJECTS UNDATED OPEN READY AGE FAILED PROBLEM"},
	} {
		t.Run(tt.kind.plural, func(t *testing.T) {
			response, err := apiServer.Get().AbsPath(tt.kind.url()).
				SetHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io").Do(t.Context()).Raw()
			if err != nil {
				t.Fatal(err)
			}
			var table metav1.Table
			if err := yaml.Unmarshal(response, &table); err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, c := range table.ColumnDefinitions {
				if c.Priority == 0 {
					got = append(got, strings.ToUpper(c.Name))
				}
			}
			if got := strings.Join(got, " "); got != tt.want {
				t.Errorf("got columns %s, want %s", got, tt.want)
			}
		})
	}
}

// TestAPIServerAcceptsTheSchemas fails if the API server drops part of a schema or does not serve the kind.
func TestAPIServerAcceptsTheSchemas(t *testing.T) {
	for plural, want := range readCRDs(t) {
		t.Run(plural, func(t *testing.T) {
			response, err := apiServer.Get().AbsPath("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", want.Name).
				SetHeader("Accept", "application/json").Do(t.Context()).Raw()
			if err != nil {
				t.Fatal(err)
			}
			got := &apiextensionsv1.CustomResourceDefinition{}
			if err := yaml.Unmarshal(response, got); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want.Spec.Versions[0].Schema, got.Spec.Versions[0].Schema); diff != "" {
				t.Errorf("schema (-written +served):\n%s", diff)
			}
			for _, c := range got.Status.Conditions {
				isTrue := c.Status == apiextensionsv1.ConditionTrue
				wantTrue := c.Type != apiextensionsv1.NonStructuralSchema
				if isTrue != wantTrue {
					t.Errorf("got condition %s %s: %s", c.Type, c.Status, c.Message)
				}
			}
			if diff := cmp.Diff(want.Spec.Names.ShortNames, got.Status.AcceptedNames.ShortNames); diff != "" {
				t.Errorf("accepted short names (-want +got):\n%s", diff)
			}
		})
	}
}
