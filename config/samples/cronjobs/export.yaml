# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Writes a report of the CronJob's namespace every night. Replace the time zone and the image tag, and create the
# PersistentVolumeClaim workitem-reports. Each report replaces the previous one, so back up the volume.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: workitem-export
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: workitem-export
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-viewer
subjects:
- kind: ServiceAccount
  name: workitem-export
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: workitem-export
spec:
  schedule: "0 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        spec:
          serviceAccountName: workitem-export
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            fsGroup: 65532
            seccompProfile:
              type: RuntimeDefault
          containers:
          - name: export
            image: ghcr.io/workitem-operator/kubectl-workitem:dev
            args:
            - export
            - --time-zone=Europe/Berlin
            - --output-file=/files/report.html
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
            volumeMounts:
            - name: files
              mountPath: /files
          volumes:
          - name: files
            persistentVolumeClaim:
              claimName: workitem-reports
