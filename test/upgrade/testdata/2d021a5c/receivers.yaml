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
posts:
- Buttons: null
  Links: null
  Notification: 'Overdue: tracked-open'
  Notified: null
  Shown: true
  Text: |
    Overdue: tracked-open
    Due: {Thursday, 31 December 2026, 07:14 UTC}
    Priority: Normal
    Work item: released/tracked-open
    Acknowledge:
    kubectl workitem ack tracked-open -n released --due 2026-12-31T07:14:35Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-open -n released --due 2026-12-31T07:14:35Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-open -n released --due 2026-12-31T07:14:35Z
  Thread: ""
  Time: "1796122800.000001"
- Buttons: null
  Links: null
  Notification: 'Acknowledged by admin: tracked-acknowledged'
  Notified: null
  Shown: true
  Text: |
    Acknowledged by admin: tracked-acknowledged
    Due: {Thursday, 31 December 2026, 07:14 UTC}
    Work item: released/tracked-acknowledged
    Snooze:
    kubectl workitem snooze tracked-acknowledged -n released --due 2026-12-31T07:14:36Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-acknowledged -n released --due 2026-12-31T07:14:36Z
  Thread: ""
  Time: "1796130000.000002"
- Buttons: null
  Links: null
  Notification: 'Completed: tracked-completed'
  Notified: null
  Shown: true
  Text: |
    Completed: tracked-completed
    Due: {Thursday, 31 December 2026, 07:14 UTC}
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
    Next due: Friday, 31 December 2027, 07:14 UTC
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
    Due: {Thursday, 31 December 2026, 07:14 UTC}
    Priority: Normal
    Work item: released/tracked-closing
    Acknowledge:
    kubectl workitem ack tracked-closing -n released --due 2026-12-31T07:14:39Z --for 24h
    Snooze:
    kubectl workitem snooze tracked-closing -n released --due 2026-12-31T07:14:39Z --for 2h
    Mark as done:
    kubectl workitem complete tracked-closing -n released --due 2026-12-31T07:14:39Z
  Thread: ""
  Time: "1796151600.000005"
trackerURL: http://127.0.0.1:46021/issues
