commentingURL: http://127.0.0.1:34715/commented-issues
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

    - **Due:** Friday, 1 January 2027, 11:45 UTC
    - **Snoozed until:** Saturday, 2 January 2027, 11:46 UTC
    - **Assignee:** None
    - **Priority:** Normal
    - **Work item:** `released/commented-snoozed`

    Mark as done: `kubectl workitem complete commented-snoozed -n released --due 2027-01-01T11:45:35Z`
  state: open
  title: commented-snoozed (due 1 January 2027, 11:45 UTC)
- comments:
  - |-
    **Completed** by `admin`

    - **Work item:** `released/commented-completed`
  state: closed
  title: commented-completed (due 1 January 2027, 11:45 UTC)
- comments:
  - |-
    **Completed** by `admin`

    - **Next due:** Thursday, 28 October 2027, 11:45 UTC
    - **Work item:** `released/commented-renewed`
  state: closed
  title: commented-renewed (due 1 January 2027, 11:45 UTC)
- state: open
  title: commented-closing (due 1 January 2027, 11:45 UTC)
- state: open
  title: commented-renewed (due 28 October 2027, 11:45 UTC)
posts:
- Buttons: null
  Links: null
  Notification: 'Overdue: tracked-open'
  Notified: null
  Shown: true
  Text: |
    Overdue: tracked-open
    Due: {Friday, 1 January 2027, 11:45 UTC}
    Priority: Normal
    Work item: released/tracked-open
    Acknowledge:
    kubectl workitem ack tracked-open -n released --due 2027-01-01T11:45:27Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-open -n released --due 2027-01-01T11:45:27Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-open -n released --due 2027-01-01T11:45:27Z
  Thread: ""
  Time: "1796122800.000001"
- Buttons: null
  Links: null
  Notification: 'Acknowledged by admin: tracked-acknowledged'
  Notified: null
  Shown: true
  Text: |
    Acknowledged by admin: tracked-acknowledged
    Due: {Friday, 1 January 2027, 11:45 UTC}
    Work item: released/tracked-acknowledged
    Snooze:
    kubectl workitem snooze tracked-acknowledged -n released --due 2027-01-01T11:45:27Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-acknowledged -n released --due 2027-01-01T11:45:27Z
  Thread: ""
  Time: "1796130000.000002"
- Buttons: null
  Links: null
  Notification: 'Completed: tracked-completed'
  Notified: null
  Shown: true
  Text: |
    Completed: tracked-completed
    Due: {Friday, 1 January 2027, 11:45 UTC}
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
    Next due: Saturday, 1 January 2028, 11:45 UTC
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
    Due: {Friday, 1 January 2027, 11:45 UTC}
    Priority: Normal
    Work item: released/tracked-closing
    Acknowledge:
    kubectl workitem ack tracked-closing -n released --due 2027-01-01T11:45:30Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-closing -n released --due 2027-01-01T11:45:30Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-closing -n released --due 2027-01-01T11:45:30Z
  Thread: ""
  Time: "1796151600.000005"
trackerURL: http://127.0.0.1:34715/issues
