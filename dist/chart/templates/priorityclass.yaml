{{- if (.Values.priorityClass | default dict).create }}
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: {{ include "workitem.fullname" . | quote }}
  labels:
    {{- include "workitem.labels" (list $ "") | nindent 4 }}
description: Priority for the WorkItem operator's pods.
value: 1000000
{{- end }}
