commentingURL: http://127.0.0.1:33291/commented-issues
issues:
- state: open
  title: 'Overdue: tracked-open'
- state: open
  title: 'Acknowledged by admin: tracked-acknowledged'
- state: closed
  title: 'Completed: tracked-completed'
- state: closed
  title: 'Completed: tracked-renewed'
- state: open
  title: 'Overdue: tracked-closing'
- state: open
  title: 'Overdue: tracked-held'
- comments:
  - |-
    **Snoozed** by `admin`

    - **Due:** Saturday, 2 January 2027, 06:52 UTC
    - **Snoozed until:** Sunday, 3 January 2027, 06:53 UTC
    - **Assignee:** None
    - **Priority:** Normal
    - **Work item:** `released/commented-snoozed`

    Mark as done: `kubectl workitem complete commented-snoozed -n released --due 2027-01-02T06:52:11Z`
  state: open
  title: commented-snoozed (due 2 January 2027, 06:52 UTC)
- comments:
  - |-
    **Completed** by `admin`

    - **Work item:** `released/commented-completed`
  state: closed
  title: commented-completed (due 2 January 2027, 06:52 UTC)
- comments:
  - |-
    **Completed** by `admin`

    - **Next due:** Friday, 29 October 2027, 06:52 UTC
    - **Work item:** `released/commented-renewed`
  state: closed
  title: commented-renewed (due 2 January 2027, 06:52 UTC)
- state: open
  title: commented-closing (due 2 January 2027, 06:52 UTC)
- state: open
  title: commented-renewed (due 29 October 2027, 06:52 UTC)
posts:
- Buttons: null
  Links: null
  Notification: 'Overdue: tracked-open'
  Notified: null
  Shown: true
  Text: |
    Overdue: tracked-open
    Due: {Saturday, 2 January 2027, 06:52 UTC}
    Priority: Normal
    Work item: released/tracked-open
    Acknowledge:
    kubectl workitem ack tracked-open -n released --due 2027-01-02T06:52:03Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-open -n released --due 2027-01-02T06:52:03Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-open -n released --due 2027-01-02T06:52:03Z
  Thread: ""
  Time: "1796122800.000001"
- Buttons: null
  Links: null
  Notification: 'Acknowledged by admin: tracked-acknowledged'
  Notified: null
  Shown: true
  Text: |
    Acknowledged by admin: tracked-acknowledged
    Due: {Saturday, 2 January 2027, 06:52 UTC}
    Work item: released/tracked-acknowledged
    Snooze:
    kubectl workitem snooze tracked-acknowledged -n released --due 2027-01-02T06:52:03Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-acknowledged -n released --due 2027-01-02T06:52:03Z
  Thread: ""
  Time: "1796130000.000002"
- Buttons: null
  Links: null
  Notification: 'Completed: tracked-completed'
  Notified: null
  Shown: true
  Text: |
    Completed: tracked-completed
    Due: {Saturday, 2 January 2027, 06:52 UTC}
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
    Next due: Sunday, 2 January 2028, 06:52 UTC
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
    Due: {Saturday, 2 January 2027, 06:52 UTC}
    Priority: Normal
    Work item: released/tracked-closing
    Acknowledge:
    kubectl workitem ack tracked-closing -n released --due 2027-01-02T06:52:06Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-closing -n released --due 2027-01-02T06:52:06Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-closing -n released --due 2027-01-02T06:52:06Z
  Thread: ""
  Time: "1796151600.000005"
trackerURL: http://127.0.0.1:33291/issues
