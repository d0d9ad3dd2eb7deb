# Each case is the arguments of "import". If today's result differs from the previous release's on purpose, give it under
# "changed", with the fields "exitCode", "items" and "step": the title of its upgrade step in the changelog.
- args: plain.csv --notify chat --remind 30d,7d --escalate 1h=pager --repeat 1d --label team=a --assignee sre
- args: plain.csv --time-zone Europe/Berlin
- args: statuses.csv
  changed: {step: Manifests from a spreadsheet, exitCode: 2, offlineOnly: true}
- args: completed-column.csv
- args: semicolons.csv --column title=Was --column due=Ablauf --date-format DMY
- args: ../../../internal/cli/cmd/item/testdata/import/half-converted.xlsx
- args: ../../../internal/cli/cmd/item/testdata/import/half-pasted.xlsx
- args: issue-key-blank.csv
  changed: {step: Manifests from a spreadsheet, exitCode: 2, offlineOnly: true}
- args: issue-key-repeated.csv
  changed: {step: Manifests from a spreadsheet, exitCode: 2, offlineOnly: true}
- args: card-url.csv
- args: values-like-headers.csv
- args: domains.csv
- args: domains.csv --column title=Domain
- args: possible-offset.csv
- args: task-id.csv --column id=
- args: task-id.csv
- args: training.csv
- args: training-completed.csv
- args: date-completed.csv
- args: completed-at.csv
- args: header-zone.csv --time-zone America/Los_Angeles
- args: time-range.csv
- args: closed-on.csv
- args: zero-dates.csv
- args: zero-dates.csv --column completed-at=finished-on
