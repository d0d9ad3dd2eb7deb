{{- if include "workitem.on" (list . "policies") }}
{{- /* The generated policies recognize the operator by a name pattern. The chart knows its exact accounts. */}}
{{- $operator := list }}
{{- $page := list }}
{{- range include "workitem.parts" . | fromJsonArray }}
{{- $user := printf "system:serviceaccount:%s:%s%s" $.Release.Namespace (include "workitem.fullname" $) .suffix }}
{{- if eq .component "answers" }}
{{- $page = append $page $user }}
{{- else }}
{{- $operator = append $operator $user }}
{{- end }}
{{- end }}
{{- $isOperator := print "request.userInfo.username in " (toJson $operator) }}
{{- $isPage := print "request.userInfo.username in " (toJson $page) }}
{{- $expressions := dict "is-operator" $isOperator "is-not-operator" (printf "!(%s)" $isOperator) "page" $isPage }}
{{- $board := list }}
{{- if include "workitem.board" . }}
{{- $board = list (printf "system:serviceaccount:%s:%s-board" .Release.Namespace (include "workitem.fullname" .)) }}
{{- end }}
{{- $_ := print "request.userInfo.username in " (toJson $board) | set $expressions "board" }}
{{- $_ := print "request.operation == 'UPDATE' || " $expressions.board | set $expressions "is-update-or-board" }}
{{- $_ := include "workitem.userPrefix" . | toJson | set $expressions "userPrefix" }}
{{- $_ := (.Values.policies | default dict).exemptKeys | default list | toJson | set $expressions "exemptKeys" }}
{{- $watched := include "workitem.watchNamespaces" . | fromJsonArray }}
{{- range include "workitem.generated" (list . "files/policies.yaml") | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- range concat ($object.spec.matchConditions | default list) ($object.spec.variables | default list) }}
{{- $_ := get $expressions .name | default .expression | set . "expression" }}
{{- end }}
{{- /* Another release may serve the other namespaces. The policy for Leases applies only to this release's accounts. */}}
{{- if and $watched $object.spec.matchConstraints (not (hasSuffix "-leases" $object.metadata.name)) }}
{{- $names := dict "key" "kubernetes.io/metadata.name" "operator" "In" "values" $watched }}
{{- $_ := dict "matchExpressions" (list $names) | set $object.spec.matchConstraints "namespaceSelector" }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
