apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
  namespace: workitem-system
spec:
  groups:
  - name: workitem-operator
    rules:
    - alert: WorkItemNotificationsWait
      annotations:
        description: A notification for provider {{ $labels.provider }} in namespace
          {{ $labels.namespace }} has been pending for {{ $value | humanizeDuration
          }}, although the provider is not failing.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemnotificationswait
        summary: Notifications are delayed in the operator
      expr: |-
        max by (namespace, provider) (workitem_notification_oldest_wait_seconds{reason=~"NotRecorded|OutboxRefused|Pending"}) > 30
          unless on (namespace, provider) max_over_time(workitem_notification_oldest_wait_seconds{reason=~"AttemptFailed|ProviderNotReady"}[2m])
      for: 5m
      labels:
        severity: critical
    - alert: WorkItemNotificationsRateLimited
      annotations:
        description: A notification for provider {{ $labels.provider }} in namespace
          {{ $labels.namespace }} is {{ $value | humanizeDuration }} old and waiting
          for the rate limit.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemnotificationsratelimited
        summary: A rate limit is delaying notifications
      expr: max by (namespace, provider) (workitem_notification_oldest_wait_seconds{reason="RateLimited"})
        > 1200
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemProviderFails
      annotations:
        description: Delivery to provider {{ $labels.provider }} in namespace {{ $labels.namespace
          }} is failing. The oldest affected notification has been waiting for {{
          $value | humanizeDuration }}.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemproviderfails
        summary: Notification delivery is failing
      expr: max by (namespace, provider) (max_over_time(workitem_notification_oldest_wait_seconds{reason=~"AttemptFailed|ProviderNotReady"}[2m]))
        > 30
      for: 5m
      labels:
        severity: critical
    - alert: WorkItemProviderMissing
      annotations:
        description: A notification in namespace {{ $labels.namespace }} has been
          blocked for {{ $value | humanizeDuration }} because NotificationProvider
          {{ $labels.provider }} was not found.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemprovidermissing
        summary: A referenced NotificationProvider does not exist
      expr: max by (namespace, provider) (workitem_notification_oldest_wait_seconds{reason="ProviderNotFound"})
        > 30
      for: 5m
      labels:
        severity: critical
    - alert: WorkItemNotificationsGivenUp
      annotations:
        description: Namespace {{ $labels.namespace }} has {{ $value }} overdue WorkItems
          with {{ $labels.reason }} notifications, which are not retried automatically.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemnotificationsgivenup
        summary: Undelivered notifications need manual action
      expr: max by (namespace, reason) (sum without (priority) (workitem_items_untold{reason=~"DeadLettered|Held"}))
        > 0
      for: 1m
      labels:
        severity: critical
    - alert: WorkItemIncidentsUnresolved
      annotations:
        description: '{{ $value }} incidents of provider {{ $labels.provider }} in
          namespace {{ $labels.namespace }} stay open because their resolve failed
          or is blocked.'
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemincidentsunresolved
        summary: The operator cannot resolve incidents
      expr: max by (namespace, provider) (sum without (reason) (workitem_incidents_unresolved{reason!="ProviderSuspended"}))
        > 0
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemIncidentsLost
      annotations:
        description: Outboxes were deleted before they resolved their incidents or
          closed their tickets. The manager's log names them.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemincidentslost
        summary: Incidents or tickets of a deleted namespace stay open
      expr: max by (job, namespace) (increase(workitem_deletion_resolves_lost_total[1h]))
        > 0
      labels:
        severity: warning
    - alert: WorkItemNotificationsHeld
      annotations:
        description: '{{ $value }} notifications for provider {{ $labels.provider
          }} in namespace {{ $labels.namespace }} are Held.'
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemnotificationsheld
        summary: Held notifications need a manual decision
      expr: |-
        max by (namespace, provider) (workitem_outboxes{phase="Held"}) > 0
          unless on (namespace) workitem_items_untold{reason="Held"}
          unless on (namespace, provider) workitem_incidents_unresolved{reason="Held"}
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemDegraded
      annotations:
        description: Namespace {{ $labels.namespace }} has {{ $value }} WorkItems
          with the problem {{ $labels.reason }}, so a deadline may go unnoticed, or
          a ticket stays open.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemdegraded
        summary: WorkItems need attention
      expr: |-
        max by (namespace, reason) (workitem_items_degraded{reason=~"DeadLettered|TicketNotFound|AssigneeNotReached|NamespaceNotReached|ProviderNotFound|ClassNotFound|NobodyToNotify|QuietHoursInvalid|MovedWhileFinished|MovedWhileSnoozed|DueTimeDropped|DeletionResolveMissing|IncidentUnresolved"}) > 0
          unless on (namespace, reason) label_replace(max by (namespace) (workitem_incidents_unresolved), "reason", "IncidentUnresolved", "", "")
          unless on (namespace, reason) workitem_items_untold
          unless on (namespace, reason) workitem_notification_oldest_wait_seconds
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemProviderNotReady
      annotations:
        description: 'Provider {{ $labels.provider }} in namespace {{ $labels.namespace
          }} is not Ready, and may not send its next notification: {{ $labels.reason
          }}.'
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemprovidernotready
        summary: A NotificationProvider is not ready
      expr: |-
        max by (namespace, provider, reason) (
          label_join(workitem_provider_not_ready, "key", "/", "namespace", "provider")
            unless on (key) label_replace(
              label_join(
                max_over_time(workitem_notification_oldest_wait_seconds{reason=~"AttemptFailed|ProviderNotReady"}[2m]) > 30
                  or workitem_incidents_unresolved{reason!="ProviderSuspended"}
                  or workitem_outboxes{phase="Held"}
                  or workitem_outboxes{phase="DeadLettered"}
                    and on (namespace) (workitem_items_untold{reason="DeadLettered"} or workitem_items_degraded{reason="DeadLettered"}),
                "key", "/", "namespace", "provider"
              ),
              "key", "$1", "provider", "(.+/.+)"
            )
        ) > 0
      for: 15m
      labels:
        severity: warning
    - alert: WorkItemOperatorAbsent
      annotations:
        description: Prometheus cannot find a replica of the {{ $labels.controller
          }} controller{{ with $labels.namespace }} in namespace {{ . }}{{ end }}.
          Notifications are not sent while it is down.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemoperatorabsent
        summary: The WorkItem operator is down
      expr: |-
        max by (job, namespace, controller) (
          (max_over_time(workitem_controller_info{controller="workitem"}[2d]) unless on (job, namespace, controller) workitem_controller_info)
            or on (job, namespace)
          (max_over_time(workitem_controller_info{controller="dispatcher"}[2d]) unless on (job, namespace, controller) workitem_controller_info)
        ) and on (job, namespace) (
          up or max_over_time(workitem_controller_info[2d])
            and on (namespace) kube_deployment_spec_replicas{deployment=~".*workitem-operator.*"}
        )
        or on () max by (job, namespace, controller) (
          (max_over_time(workitem_controller_info{controller="workitem"}[2d]) unless on (controller) workitem_controller_info)
            or on (job, namespace)
          (max_over_time(workitem_controller_info{controller="dispatcher"}[2d]) unless on (controller) workitem_controller_info)
        )
        or on () absent(workitem_controller_info{controller="workitem"})
        or on () absent(workitem_controller_info{controller="dispatcher"})
      for: 5m
      labels:
        severity: critical
    - alert: WorkItemLeaderMissing
      annotations:
        description: No running replica holds the leader election Lease {{ $labels.name
          }}, so WorkItems do not become overdue.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemleadermissing
        summary: The WorkItem operator has no leader
      expr: max by (job, namespace, name) (leader_election_master_status{name=~"(.+[.])?workitem-operator[.]workitem[.]dev"})
        == 0
      for: 2m
      labels:
        severity: critical
    - alert: WorkItemPlannerAbsent
      annotations:
        description: No replica is running the {{ $labels.controller }} controller,
          so it creates no new WorkItems.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemplannerabsent
        summary: The planner is down
      expr: |-
        max by (job, namespace, controller) (
          (max_over_time(workitem_controller_info{controller="schedule"}[2d]) unless on (job, namespace, controller) workitem_controller_info)
            or ignoring (controller)
          (max_over_time(workitem_controller_info{controller="source"}[2d]) unless on (job, namespace, controller) workitem_controller_info)
        ) and on (job, namespace) up
      for: 15m
      labels:
        severity: warning
    - alert: WorkItemAnswersAbsent
      annotations:
        description: No replica is serving the answer page, so the answer links in
          notifications do not work.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemanswersabsent
        summary: The answer page is down
      expr: |-
        max by (job, namespace, controller) (max_over_time(workitem_controller_info{controller="answers"}[2d]))
          unless on (job, namespace, controller) workitem_controller_info
          and on (job, namespace) up
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemBoardAbsent
      annotations:
        description: Prometheus cannot find a replica of the team board, so links
          to the board may not work.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemboardabsent
        summary: The team board is down
      expr: |-
        max by (job, namespace, controller) (max_over_time(workitem_controller_info{controller="board"}[2d]))
          unless on (job, namespace, controller) workitem_controller_info
          and on (job, namespace) up
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemBoardStale
      annotations:
        description: Pod {{ $labels.pod }} cannot update its cache of {{ $labels.kind
          }} objects.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemboardstale
        summary: The team board shows outdated data
      expr: max by (job, namespace, pod, kind) (workitem_board_cache_stale) > 0
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemBoardSignInFails
      annotations:
        description: Several sign-ins have failed in the last 30 minutes, and none
          has succeeded.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemboardsigninfails
        summary: Users cannot sign in to the team board
      expr: |-
        sum by (job, namespace) (increase(workitem_board_sign_ins_total{outcome=~"rejected|unavailable"}[30m])) > 2.5
          unless sum by (job, namespace) (increase(workitem_board_sign_ins_total{outcome="succeeded"}[30m])) > 0
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemPlannerStuck
      annotations:
        description: '{{ $value }} {{ $labels.kind }} objects{{ with $labels.namespace
          }} in namespace {{ . }}{{ end }} have the problem {{ $labels.reason }},
          so a deadline may go unnoticed.'
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemplannerstuck
        summary: A schedule or source needs attention
      expr: max by (kind, namespace, reason) (workitem_planner_not_ready) > 0
      for: 15m
      labels:
        severity: warning
    - alert: WorkItemSourceObjectsFailed
      annotations:
        description: WorkItemSource {{ $labels.source }} cannot create or update the
          items of {{ $value }} objects.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemsourceobjectsfailed
        summary: Some deadlines are not tracked
      expr: max by (source) (workitem_source_failed_objects) > 0
      for: 15m
      labels:
        severity: warning
    - alert: WorkItemWorkerStuck
      annotations:
        description: A worker of the {{ $labels.controller }} controller has been
          reconciling one object for {{ $value | humanizeDuration }}.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemworkerstuck
        summary: A reconciliation is stuck
      expr: |-
        max by (job, namespace, pod, controller) (
          workqueue_longest_running_processor_seconds > 120 and on (job, instance, pod) workitem_controller_info
        )
      for: 2m
      labels:
        severity: critical
    - alert: WorkItemMemoryHigh
      annotations:
        description: The live heap of pod {{ $labels.pod }} is at {{ $value | humanizePercentage
          }} of its limit. Reduce ttlAfterFinished of the busiest providers, or raise
          the container's memory limit.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemmemoryhigh
        summary: The operator is running out of memory
      expr: |-
        max by (job, namespace, pod) (
          go_gc_heap_live_bytes / go_gc_gomemlimit_bytes and on (job, instance, pod) workitem_controller_info
        ) > 0.6
      for: 15m
      labels:
        severity: warning
    - alert: WorkItemWatchFails
      annotations:
        description: Pod {{ $labels.pod }} notices changes late or not at all, so
          notifications may be delayed.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemwatchfails
        summary: The WorkItem operator cannot watch the API server
      expr: max by (job, namespace, pod) (workitem_failing_watches) > 0
      for: 5m
      labels:
        severity: critical
    - alert: WorkItemRightsMissing
      annotations:
        description: A replica is missing {{ $value }} required permissions{{ with
          $labels.namespace }} in namespace {{ . }}{{ end }}, so some of its API requests
          are denied.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemrightsmissing
        summary: The WorkItem operator is missing RBAC permissions
      expr: max by (namespace) (workitem_missing_rights) > 0
      for: 5m
      labels:
        severity: warning
    - alert: WorkItemCRDOutdated
      annotations:
        description: The CRD {{ $labels.crd }} lacks {{ $value }} fields, which the
          API server drops from every write.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemcrdoutdated
        summary: A CRD is older than the WorkItem operator
      expr: max by (crd) (workitem_crd_missing_fields) > 0
      for: 5m
      labels:
        severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
  namespace: workitem-system
spec:
  endpoints:
  - bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    honorLabels: true
    port: https
    relabelings:
    - action: keep
      regex: metrics
      sourceLabels:
      - __meta_kubernetes_pod_container_port_name
    scheme: https
    tlsConfig:
      insecureSkipVerify: true
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
