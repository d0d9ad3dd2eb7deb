commentingURL: http://127.0.0.1:43389/commented-issues
issues:
- state: open
  title: 'Overdue: tracked-open'
- state: open
  title: 'Acknowledged by admin until 10 January 2027, 17:33 UTC: tracked-acknowledged'
- state: closed
  title: 'Completed: tracked-completed'
- state: closed
  title: 'Completed: tracked-renewed'
- state: open
  title: 'Overdue: tracked-closing'
- state: open
  title: 'Overdue: tracked-deleted'
- state: open
  title: 'Overdue: tracked-held'
- comments:
  - |-
    **Snoozed** by `admin`

    - **Due:** Saturday, 9 January 2027, 17:32 UTC
    - **Snoozed until:** Sunday, 10 January 2027, 17:33 UTC
    - **Assignee:** None
    - **Priority:** Normal
    - **Work item:** `released/commented-snoozed`

    Mark as done: `kubectl workitem complete commented-snoozed -n released --due 2027-01-09T17:32:12Z`
  state: open
  title: commented-snoozed (due 9 January 2027, 17:32 UTC)
- comments:
  - |-
    **Completed** by `admin`

    - **Work item:** `released/commented-completed`
  state: closed
  title: commented-completed (due 9 January 2027, 17:32 UTC)
- comments:
  - |-
    **Completed** by `admin`

    - **Next due:** Friday, 5 November 2027, 17:32 UTC
    - **Work item:** `released/commented-renewed`
  state: closed
  title: commented-renewed (due 9 January 2027, 17:32 UTC)
- state: open
  title: commented-closing (due 9 January 2027, 17:32 UTC)
- state: open
  title: commented-renewed (due 5 November 2027, 17:32 UTC)
posts:
- Buttons: null
  Links: null
  Notification: 'Overdue: tracked-open'
  Notified: null
  Shown: true
  Text: |
    Overdue: tracked-open
    Due: {Saturday, 9 January 2027, 17:32 UTC}
    Priority: Normal
    Work item: released/tracked-open
    Acknowledge:
    kubectl workitem ack tracked-open -n released --due 2027-01-09T17:32:02Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-open -n released --due 2027-01-09T17:32:02Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-open -n released --due 2027-01-09T17:32:02Z
  Thread: ""
  Time: "1796122800.000001"
- Buttons: null
  Links: null
  Notification: 'Acknowledged by admin until 10 January 2027, 17:33 UTC: tracked-acknowledged'
  Notified: null
  Shown: true
  Text: |
    Acknowledged by admin until 10 January 2027, 17:33 UTC: tracked-acknowledged
    Due: {Saturday, 9 January 2027, 17:32 UTC}
    Work item: released/tracked-acknowledged
    Snooze:
    kubectl workitem snooze tracked-acknowledged -n released --due 2027-01-09T17:32:03Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-acknowledged -n released --due 2027-01-09T17:32:03Z
  Thread: ""
  Time: "1796130000.000002"
- Buttons: null
  Links: null
  Notification: 'Completed: tracked-completed'
  Notified: null
  Shown: true
  Text: |
    Completed: tracked-completed
    Due: {Saturday, 9 January 2027, 17:32 UTC}
    Completed by: admin
    Work item: released/tracked-completed
  Thread: ""
  Time: "1796137200.000003"
- Buttons: null
  Links: null
  Notification: 'Completed: tracked-renewed'
  Notified: null
  Shown: true
  Text: |
    Completed: tracked-renewed
    Next due: Sunday, 9 January 2028, 17:32 UTC
    Completed by: admin
    Work item: released/tracked-renewed
  Thread: ""
  Time: "1796144400.000004"
- Buttons: null
  Links: null
  Notification: 'Overdue: tracked-closing'
  Notified: null
  Shown: true
  Text: |
    Overdue: tracked-closing
    Due: {Saturday, 9 January 2027, 17:32 UTC}
    Priority: Normal
    Work item: released/tracked-closing
    Acknowledge:
    kubectl workitem ack tracked-closing -n released --due 2027-01-09T17:32:05Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-closing -n released --due 2027-01-09T17:32:05Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-closing -n released --due 2027-01-09T17:32:05Z
  Thread: ""
  Time: "1796151600.000005"
- Buttons: null
  Links: null
  Notification: 'Overdue: tracked-deleted'
  Notified: null
  Shown: true
  Text: |
    Overdue: tracked-deleted
    Due: {Saturday, 9 January 2027, 17:32 UTC}
    Priority: Normal
    Work item: released/tracked-deleted
    Acknowledge:
    kubectl workitem ack tracked-deleted -n released --due 2027-01-09T17:32:07Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-deleted -n released --due 2027-01-09T17:32:07Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-deleted -n released --due 2027-01-09T17:32:07Z
  Thread: ""
  Time: "1796158800.000006"
trackerURL: http://127.0.0.1:43389/issues
