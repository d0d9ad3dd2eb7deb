# Each case is the arguments of "import". If today's result differs from the previous release's on purpose, give it under
# "changed", with the fields "exitCode", "items" and "step": the title of its upgrade step in the changelog.
- args: plain.csv --notify chat --remind 30d,7d --escalate 1h=pager --repeat 1d --label team=a --assignee sre
- args: plain.csv --time-zone Europe/Berlin
- args: statuses.csv
  changed: {step: Manifests from a spreadsheet, exitCode: 2, offlineOnly: true}
- args: completed-column.csv
  changed: {step: Imports, exitCode: 2}
- args: semicolons.csv --column title=Was --column due=Ablauf --date-format DMY
- args: ../../../internal/cli/cmd/item/testdata/import/half-converted.xlsx
  changed: {step: Imports, exitCode: 2}
- args: ../../../internal/cli/cmd/item/testdata/import/half-pasted.xlsx
  changed: {step: Imports, exitCode: 2}
- args: issue-key-blank.csv
  changed: {step: Manifests from a spreadsheet, exitCode: 2, offlineOnly: true}
- args: issue-key-repeated.csv
  changed: {step: Manifests from a spreadsheet, exitCode: 2, offlineOnly: true}
- args: card-url.csv
- args: values-like-headers.csv
- args: domains.csv
- args: domains.csv --column title=Domain
- args: possible-offset.csv
  changed: {step: Imports, exitCode: 2}
- args: task-id.csv --column id=
- args: task-id.csv
- args: training.csv
  changed: {step: Imports, exitCode: 2}
- args: training-completed.csv
  changed: {step: Imports, exitCode: 2}
- args: date-completed.csv
  changed: {step: Imports, exitCode: 2}
- args: completed-at.csv
- args: header-zone.csv --time-zone America/Los_Angeles
- args: time-range.csv
- args: closed-on.csv
  changed: {step: Imports, exitCode: 2}
- args: zero-dates.csv
- args: zero-dates.csv --column completed-at=finished-on
