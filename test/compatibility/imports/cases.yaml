# Each case is the arguments of "import". A difference from a release must be listed under "corrected", with today's result, and
# needs an upgrade note. A file that a release refused needs no entry.
- args: plain.csv --notify chat --remind 30d,7d --escalate 1h=pager --repeat 1d --label team=a --assignee sre
- args: plain.csv --time-zone Europe/Berlin
- args: statuses.csv
- args: completed-column.csv
- args: semicolons.csv --column title=Was --column due=Ablauf --date-format DMY
- args: ../../../internal/cli/cmd/item/testdata/import/half-converted.xlsx
- args: ../../../internal/cli/cmd/item/testdata/import/half-pasted.xlsx
- args: issue-key-blank.csv
- args: issue-key-repeated.csv
- args: card-url.csv
- args: values-like-headers.csv
- args: domains.csv
- args: domains.csv --column title=Domain
- args: possible-offset.csv
- args: task-id.csv --column id=
- args: task-id.csv
  corrected:
  - releases: [3b38408]
    reason: Task ID identifies the row, so that a changed title keeps its item.
    items: ["t1 2026-12-01T09:00:00Z Active"]
- args: training.csv
  corrected:
  - releases: [2d021a5c]
    reason: The date on which a training was completed does not complete its expiry.
    items: ["fire-warden 2027-03-01T09:00:00Z Active", "forklift-licence 2026-11-20T09:00:00Z Active"]
- args: training-completed.csv
  corrected:
  - releases: [3b38408, 2d021a5c]
    reason: A date long before an expiry does not complete it, even in a status column.
    items: ["certificate 2026-11-21T09:00:00Z Completed", "forklift-licence 2026-11-20T09:00:00Z Active"]
- args: date-completed.csv
  corrected:
  - releases: [2d021a5c]
    reason: Last year's date of completion does not complete this year's deadline.
    items: ["fire-drill 2026-12-20T09:00:00Z Active", "first-aid-training 2027-03-01T09:00:00Z Active"]
- args: completed-at.csv
  corrected:
  - releases: [3b38408]
    reason: A row with a recent date of completion is finished.
    items: ["audit 2026-11-05T09:00:00Z Completed", "review 2027-03-01T09:00:00Z Active"]
- args: header-zone.csv --time-zone America/Los_Angeles
  corrected:
  - releases: [3b38408]
    reason: The time zone in the header applies.
    items: ["freeze 2027-03-01T18:00:00Z Active"]
- args: time-range.csv
  corrected:
  - releases: [3b38408, 2d021a5c]
    reason: The end of a time range was read as a UTC offset that no zone has.
    exitCode: 2
- args: closed-on.csv
  corrected:
  - releases: [3b38408, 2d021a5c, 8bcdf6fc]
    reason: A date that is followed by text completes its row, and a placeholder does not.
    items: ["a 2026-11-20T09:00:00Z Completed", "b 2026-11-20T09:00:00Z Active", "c 2026-11-20T09:00:00Z Active", "d 2026-11-20T09:00:00Z Active"]
- args: zero-dates.csv
  corrected:
  - releases: [3b38408, 2d021a5c]
    reason: A recent date of completion completes its row, and a placeholder does not.
    items: ["also-not-filed 2026-12-01T09:00:00Z Active", "filed 2026-12-01T09:00:00Z Completed", "not-filed 2026-12-01T09:00:00Z Active"]
- args: zero-dates.csv --column completed-at=finished-on
  corrected:
  - releases: [2d021a5c, 8bcdf6fc]
    reason: A placeholder completes no row, even in a column that the user has chosen.
    items: ["also-not-filed 2026-12-01T09:00:00Z Active", "filed 2026-12-01T09:00:00Z Completed", "not-filed 2026-12-01T09:00:00Z Active"]
