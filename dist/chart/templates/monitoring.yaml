{{- $monitoring := .Values.monitoring | default dict }}
{{- $files := list }}
{{- if and $monitoring.enabled (include "workitem.on" (list . "metrics")) }}
{{- $files = list "prometheus" "grafana" }}
{{- end }}
{{- if $monitoring.itemAlerts }}
{{- $files = append $files "item-alerts" }}
{{- end }}
{{- $root := . }}
{{- range $files }}
{{- range include "workitem.renamed" (list $root (printf "files/%s.yaml" .)) | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- $_ := include "workitem.mergeLabels" (list $root $object.metadata.labels $monitoring.labels) | fromYaml | set $object.metadata "labels" }}
{{- if and (eq $object.kind "ServiceMonitor") $monitoring.tokenSecretName }}
{{- $credentials := dict "name" (include "workitem.text" $monitoring.tokenSecretName) "key" "token" }}
{{- range $object.spec.endpoints }}
{{- $_ := unset . "bearerTokenFile" }}
{{- $_ := set . "authorization" (dict "credentials" $credentials) }}
{{- end }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
