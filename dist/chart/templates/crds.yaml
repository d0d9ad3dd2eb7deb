{{- if include "workitem.on" (list . "crds") }}
{{- /* The CRDs are templates because Helm never upgrades the files in crds/. */}}
{{- /* They lack app.kubernetes.io/name, so that deleting the operator by that label keeps all WorkItems. */}}
{{- $labels := include "workitem.mergeLabels" (list .) | nindent 4 }}
{{- $metadata := printf "\n  labels:%s\n  annotations:\n    helm.sh/resource-policy: keep\n" $labels }}
{{ .Files.Get "files/crds.yaml" | replace "\n  annotations:\n" $metadata }}
{{- end }}
