{{- $fullname := include "workitem.fullname" . }}
{{- $suffix := dict "workitem" "" "dispatcher" "" }}
{{- if .Values.split }}
{{- $suffix = dict "workitem" "-workitem" "dispatcher" "-dispatcher" }}
{{- end }}
{{- $bound := $suffix }}
{{- if include "workitem.answers" . }}
{{- $bound = merge (dict "answers" "-answers") $suffix }}
{{- end }}
{{- range $role, $suffix := $bound }}
{{- range $.Values.watchNamespaces | default list }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-{{ $role }}
  namespace: {{ include "workitem.text" . | quote }}
  labels:
    {{- include "workitem.labels" (list $ "") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-{{ $role }}
subjects:
- kind: ServiceAccount
  name: "{{ $fullname }}{{ $suffix }}"
  namespace: {{ quote $.Release.Namespace }}
{{- else }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}-{{ $role }}
  labels:
    {{- include "workitem.labels" (list $ "") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}-{{ $role }}
subjects:
- kind: ServiceAccount
  name: "{{ $fullname }}{{ $suffix }}"
  namespace: {{ quote $.Release.Namespace }}
{{- end }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}-callers
  labels:
    {{- include "workitem.labels" (list $ "") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}-callers
subjects:
{{- range include "workitem.parts" . | fromJsonArray }}
- kind: ServiceAccount
  name: "{{ $fullname }}{{ .suffix }}"
  namespace: {{ quote $.Release.Namespace }}
{{- end }}
{{- if not .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}-sharing
  labels:
    {{- include "workitem.labels" (list $ "") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}-sharing
subjects:
{{- range $suffix | values | uniq | sortAlpha | reverse }}
- kind: ServiceAccount
  name: "{{ $fullname }}{{ . }}"
  namespace: {{ quote $.Release.Namespace }}
{{- end }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-election
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ "") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-election
subjects:
- kind: ServiceAccount
  name: "{{ $fullname }}{{ $suffix.workitem }}"
  namespace: {{ quote .Release.Namespace }}
