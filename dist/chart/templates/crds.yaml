{{- if include "workitem.on" (list . "crds") }}
{{- /* The CRDs are templates because Helm never upgrades the files in crds/. */}}
{{- /* They lack app.kubernetes.io/name, so that deleting the operator by that label keeps all WorkItems. */}}
{{- $labels := include "workitem.mergeLabels" (list .) | nindent 4 | printf "\n  labels:%s\n" }}
{{- $annotations := "\n  annotations:\n    helm.sh/resource-policy: keep\n" }}
{{ .Files.Get "files/crds.yaml" | replace "\n  labels:\n" $labels | replace "\n  annotations:\n" $annotations }}
{{- end }}
