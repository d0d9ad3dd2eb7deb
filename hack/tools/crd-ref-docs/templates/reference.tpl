{{- /*
SPDX-FileCopyrightText: The WorkItem Operator Authors
SPDX-License-Identifier: Apache-2.0

The layout of docs/reference/api.md. crd-ref-docs starts at the template gvList.
*/ -}}

{{- define "gvList" -}}
<!-- Generated from api/ by make api-docs. Do not edit. -->
{{- range . }}
{{- $group := . }}

# API reference

This page describes the custom resources in `{{ .GroupVersionString }}`. The same field descriptions are available in
a cluster, for example with `kubectl explain workitem.spec`. See also
[Conditions and reasons](conditions-and-reasons.md) and [Labels and annotations](labels-and-annotations.md).
{{ range .SortedKinds }}
- {{ markdownRenderTypeLink ($group.TypeForKind .) }}
{{- end }}

Fields of type `Time` are RFC 3339 timestamps, such as `2026-12-01T09:00:00Z`. Fields of type `Duration` use the units
`h`, `m`, `s` and `ms`, such as `1h30m`.

## Resources
{{- range .SortedTypes }}{{ if .GVK }}{{ template "type" . }}{{ end }}{{ end }}

## Types
{{- range .SortedTypes }}{{ if and (not .GVK) (markdownShouldRenderType .) }}{{ template "type" . }}{{ end }}{{ end }}
{{- end }}
{{ end -}}

{{- define "type" }}

### {{ .Name }}

{{ template "text" .Doc }}
{{- with .SortedReferences }}

Appears in: {{ range $i, $type := . }}{{ if $i }}, {{ end }}{{ markdownRenderTypeLink $type }}{{ end }}.
{{- end }}
{{- if .Members }}

| Field | Type | Required | Description |
|---|---|---|---|
{{- with .GVK }}
| `apiVersion` | string | Yes | `{{ .Group }}/{{ .Version }}` |
| `kind` | string | Yes | `{{ .Kind }}` |
{{- end }}
{{- range .Members }}
| `{{ .Name }}` | {{ template "fieldType" .Type }} | {{ if index .Markers "required" }}Yes{{ else }}No{{ end }} | {{ template "text" (regexReplaceAll (printf "^%s " .Name) .Doc (printf "`%s` " .Name)) }} |
{{- end }}
{{- else if and .EnumValues (first .EnumValues).Doc }}

| Value | Description |
|---|---|
{{- range .EnumValues }}
{{- /* The comment starts with the name of the Go constant, which manifests do not use. */}}
{{- $doc := regexReplaceAll `^\w+ (means that |is )?` .Doc "" }}
| `{{ .Name }}` | {{ template "text" (regexReplaceAll `^.` $doc (trunc 1 $doc | upper)) }} |
{{- end }}
{{- else }}
{{- range index .Markers "kubebuilder:validation:Enum" }}

Allowed values: `{{ join "`, `" . }}`.
{{- end }}
{{- end }}
{{- end -}}

{{- /* Time and Duration are strings in manifests, so they do not link to their Go definitions. */ -}}
{{- define "fieldType" -}}
{{- $type := markdownRenderType . -}}
{{- $type = regexReplaceAll `^\[(Time|Duration)\]\(.*\)$` $type "${1}" -}}
{{- $type = regexReplaceAll `^\[(UID|LabelSelectorOperator)\]\(.*\)$` $type "string" -}}
{{- regexReplaceAll `^object \(keys:string, values:(.*)\)$` $type "map of ${1}" -}}
{{- end -}}

{{- /* Joins a Go comment into one line, and turns paths in docs/ into links. */ -}}
{{- define "text" -}}
{{- regexReplaceAll `docs/([\w/-]+\.md)` (trim . | replace "\n" " " | replace "|" "\\|") "[${0}](../${1})" -}}
{{- end -}}
