{{- $fullname := include "workitem.fullname" . }}
{{- $measures := include "workitem.on" (list . "metrics") }}
{{- $watched := include "workitem.watchNamespaces" . | fromJsonArray }}
{{- $digests := list }}
{{- range (.Values.planner | default dict).digestNamespaces | default list }}
{{- $digests = include "workitem.text" . | append $digests }}
{{- end }}
{{- $grace := 10 }}
{{- if not (kindIs "invalid" .Values.gracePeriodSeconds) }}
{{- $grace = int .Values.gracePeriodSeconds }}
{{- end }}
{{- $links := include "workitem.answers" . }}
{{- range include "workitem.parts" . | fromJsonArray }}
{{- $plans := eq .component "planner" }}
{{- $answers := eq .component "answers" }}
{{- $keys := and $links (not $plans) }}
{{- $tls := $.Values.tlsSecretName }}
{{- $prometheus := ($.Values.planner | default dict).prometheus | default dict }}
{{- $prometheusSecret := and $plans (include "workitem.text" $prometheus.secretName) }}
{{- $commits := not (or $plans $answers (eq .component "dispatcher")) }}
{{- $triggers := and $commits (include "workitem.on" (list $ "trigger")) }}
{{- $selector := include "workitem.selectorLabels" .component | fromYaml }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "{{ $fullname }}{{ .suffix }}"
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ .component) | nindent 4 }}
  {{- with $.Values.serviceAccountAnnotations }}
  annotations:
    {{- include "workitem.strings" (list .) | nindent 4 }}
  {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "{{ $fullname }}{{ .suffix }}"
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ .component) | nindent 4 }}
spec:
  {{- if $plans }}
  replicas: 1
  {{- else if not (kindIs "invalid" $.Values.replicas) }}
  replicas: {{ int $.Values.replicas }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "workitem.selectorLabels" .component | nindent 6 }}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      {{- if $plans }}
      {{- /* The planner has no leader election, so the old pod is stopped first. */}}
      maxSurge: 0
      maxUnavailable: 1
      {{- else }}
      maxSurge: 1
      maxUnavailable: 0
      {{- end }}
  template:
    metadata:
      labels:
        {{- include "workitem.mergeLabels" (list $ $selector $.Values.podLabels) | nindent 8 }}
      annotations:
        {{- include "workitem.strings" (list $.Values.podAnnotations (dict "kubectl.kubernetes.io/default-container" "manager")) | nindent 8 }}
    spec:
      serviceAccountName: "{{ $fullname }}{{ .suffix }}"
      enableServiceLinks: false
      {{- /* 5s for the preStop hook, the grace period for in-flight requests, 8s to record outcomes, 5s for cleanup, and a margin. */}}
      terminationGracePeriodSeconds: {{ add $grace 20 }}
      {{- include "workitem.podSettings" (list $ .component) | trim | nindent 6 }}
      containers:
      - name: manager
        image: {{ include "workitem.image" $ }}
        {{- with ($.Values.image | default dict).pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        command:
        - /manager
        args:
        {{- if $plans }}
        - --controllers=schedule,source
        {{- with $digests }}
        - --digest-namespaces={{ join "," . }}
        {{- end }}
        {{- if ($.Values.planner | default dict).readTLSSecrets }}
        - --read-tls-secrets
        {{- end }}
        {{- with $prometheus.url }}
        - {{ print "--prometheus-url=" . | quote }}
        {{- end }}
        {{- if $prometheusSecret }}
        {{- $_ := required "planner.prometheus.secretName requires planner.prometheus.url" $prometheus.url }}
        - --prometheus-config-file=/etc/workitem/prometheus/config.yaml
        {{- end }}
        {{- else if $answers }}
        - --controllers=answers
        {{- with $.Values.acknowledgeFor }}
        - --answer-acknowledge-for={{ . }}
        {{- end }}
        {{- else if $.Values.split }}
        - --controllers={{ .component }}
        {{- end }}
        {{- with $watched }}
        - --watch-namespaces={{ join "," . }}
        {{- end }}
        {{- with and (or $commits $answers) (include "workitem.text" $.Values.clusterName) }}
        - {{ print "--cluster-name=" . | quote }}
        {{- end }}
        {{- if $commits }}
        - --leader-elect
        {{- end }}
        {{- if $measures }}
        - --metrics-bind-address=:8443
        - --metrics-secure
        {{- else }}
        - --metrics-bind-address=0
        {{- end }}
        - --health-probe-bind-address=:8081
        {{- if $triggers }}
        - --trigger-bind-address=:9443
        {{- end }}
        {{- if $tls }}
        {{- if $measures }}
        - --metrics-cert-dir=/etc/workitem/tls
        {{- end }}
        {{- if $triggers }}
        - --trigger-cert-dir=/etc/workitem/tls
        {{- end }}
        {{- end }}
        {{- range $.Values.allowProviderCidrs | default list }}
        - --allow-provider-cidr={{ . }}
        {{- end }}
        {{- if ne $grace 10 }}
        - --grace-period={{ $grace }}s
        {{- end }}
        {{- if $keys }}
        {{- if not $answers }}
        - --answer-url={{ required "answers.url is required when answers.enabled is true; set it to the external URL of the answer page" $.Values.answers.url }}
        {{- end }}
        - --answer-key-dir=/etc/workitem/answers
        {{- end }}
        {{- if and (include "workitem.board" $) (not $plans) }}
        - {{ print "--board-url=" $.Values.board.url | quote }}
        {{- end }}
        {{- range $.Values.extraArgs | default list }}
        - {{ quote . }}
        {{- end }}
        env:
        {{- include "workitem.env" $ | trim | nindent 8 }}
        {{- $boardZone := and (include "workitem.board" $) $.Values.board.timeZone }}
        {{- with and $answers (or $.Values.answers.timeZone $boardZone) }}
        - name: TZ
          value: {{ quote . }}
        {{- end }}
        ports:
        {{- if $measures }}
        - name: metrics
          containerPort: 8443
        {{- end }}
        - name: health
          containerPort: 8081
        {{- if $triggers }}
        - name: trigger
          containerPort: 9443
        {{- end }}
        {{- if $answers }}
        - name: answers
          containerPort: 8082
        {{- end }}
        {{- if or $answers $triggers }}
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        {{- end }}
        startupProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 20
          timeoutSeconds: 5
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          {{- toYaml ($.Values.resources | default dict) | nindent 10 }}
        securityContext:
          {{- include "workitem.securityContext" $ | nindent 10 }}
        {{- if or $tls $keys $prometheusSecret $.Values.extraVolumeMounts }}
        volumeMounts:
        {{- if $tls }}
        - name: certificate
          mountPath: /etc/workitem/tls
          readOnly: true
        {{- end }}
        {{- if $keys }}
        - name: answer-keys
          mountPath: /etc/workitem/answers
          readOnly: true
        {{- end }}
        {{- if $prometheusSecret }}
        - name: prometheus
          mountPath: /etc/workitem/prometheus
          readOnly: true
        {{- end }}
        {{- with $.Values.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- end }}
      {{- if or $tls $keys $prometheusSecret $.Values.extraVolumes }}
      volumes:
      {{- if $tls }}
      - name: certificate
        secret:
          secretName: {{ include "workitem.text" $.Values.tlsSecretName | quote }}
      {{- end }}
      {{- if $keys }}
      - name: answer-keys
        secret:
          secretName: {{ include "workitem.answerKeys" $ | quote }}
          optional: true
      {{- end }}
      {{- with $prometheusSecret }}
      {{- /* A missing Secret must not stop schedules and the other sources. */}}
      - name: prometheus
        secret:
          secretName: {{ quote . }}
          optional: true
      {{- end }}
      {{- with $.Values.extraVolumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- end }}
{{- if include "workitem.on" (list $ "podDisruptionBudget") }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "{{ $fullname }}{{ .suffix }}"
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ .component) | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "workitem.selectorLabels" .component | nindent 6 }}
{{- end }}
{{- if $measures }}
---
apiVersion: v1
kind: Service
metadata:
  name: "{{ $fullname }}-metrics{{ .suffix }}"
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ .component) | nindent 4 }}
spec:
  selector:
    {{- include "workitem.selectorLabels" .component | nindent 4 }}
  ports:
  - name: https
    port: 8443
    targetPort: metrics
{{- end }}
{{- if $answers }}
---
apiVersion: v1
kind: Service
metadata:
  name: "{{ $fullname }}-answers"
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ .component) | nindent 4 }}
spec:
  selector:
    {{- include "workitem.selectorLabels" .component | nindent 4 }}
  ports:
  - name: http
    port: 80
    targetPort: answers
{{- end }}
{{- if $triggers }}
---
apiVersion: v1
kind: Service
metadata:
  name: "{{ $fullname }}-trigger{{ .suffix }}"
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ .component) | nindent 4 }}
spec:
  selector:
    {{- include "workitem.selectorLabels" .component | nindent 4 }}
  ports:
  - name: https
    port: 443
    targetPort: trigger
{{- end }}
{{- end }}
