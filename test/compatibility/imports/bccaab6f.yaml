results:
  ../../../internal/cli/cmd/item/testdata/import/half-converted.xlsx:
    exitCode: 2
  ../../../internal/cli/cmd/item/testdata/import/half-pasted.xlsx:
    exitCode: 2
  card-url.csv:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"14f0e35fb44d","title":"1c0405390890"},"flags":{"label
            workitem.dev/import":"aba667c8f42b"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: card-url
        name: renew-a
      spec:
        allDay: true
        dueTime: "2027-03-01T09:00:00Z"
        timeZone: UTC
        title: Renew A
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"e9166d4738ab","title":"a6b9c61e4bfb"},"flags":{"label
            workitem.dev/import":"aba667c8f42b"},"localDue":"2027-04-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: card-url
        name: renew-b
      spec:
        allDay: true
        dueTime: "2027-04-01T09:00:00Z"
        timeZone: UTC
        title: Renew B
  closed-on.csv:
    exitCode: 2
  completed-at.csv:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"7dc31eb00160","state":"22a970d2e5b1","title":"bb6aea287396"},"flags":{"label
            workitem.dev/import":"8d9fc4dab345"},"localDue":"2026-11-05 09:00:00","localDone":"2026-11-02
            09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: completed-at
        name: audit
      spec:
        allDay: true
        completion:
          dueTime: "2026-11-05T09:00:00Z"
          note: Marked as done in the imported file
          time: "2026-11-02T09:00:00Z"
        dueTime: "2026-11-05T09:00:00Z"
        state: Completed
        timeZone: UTC
        title: Audit
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"14f0e35fb44d","title":"aff0766a5290"},"flags":{"label
            workitem.dev/import":"8d9fc4dab345"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: completed-at
        name: review
      spec:
        allDay: true
        dueTime: "2027-03-01T09:00:00Z"
        timeZone: UTC
        title: Review
  completed-column.csv:
    exitCode: 2
  date-completed.csv:
    exitCode: 2
  domains.csv:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"f8c9d775ccac","dueTime":"cc57e939fa20","title":"7a83c63c25f0"},"flags":{"label
            workitem.dev/import":"1b0ec1954eec"},"localDue":"2027-01-20 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: domains
        name: example.eu
      spec:
        allDay: true
        assignee: ada@example.com, bob@example.com
        dueTime: "2027-01-20T09:00:00Z"
        timeZone: UTC
        title: example.eu
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"c42f5d0033a8","dueTime":"6250c8bae2ee","title":"a1b7f4eb3093"},"flags":{"label
            workitem.dev/import":"1b0ec1954eec"},"localDue":"2027-08-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: domains
        name: example.de
      spec:
        allDay: true
        assignee: cy@example.com
        dueTime: "2027-08-01T09:00:00Z"
        timeZone: UTC
        title: example.de
  domains.csv --column title=Domain:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"f8c9d775ccac","dueTime":"cc57e939fa20","title":"7a83c63c25f0"},"flags":{"label
            workitem.dev/import":"1b0ec1954eec"},"localDue":"2027-01-20 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: domains
        name: example.eu
      spec:
        allDay: true
        assignee: ada@example.com, bob@example.com
        dueTime: "2027-01-20T09:00:00Z"
        timeZone: UTC
        title: example.eu
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"c42f5d0033a8","dueTime":"6250c8bae2ee","title":"a1b7f4eb3093"},"flags":{"label
            workitem.dev/import":"1b0ec1954eec"},"localDue":"2027-08-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: domains
        name: example.de
      spec:
        allDay: true
        assignee: cy@example.com
        dueTime: "2027-08-01T09:00:00Z"
        timeZone: UTC
        title: example.de
  header-zone.csv --time-zone America/Los_Angeles:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"dueTime":"3cfd1dfbd644","title":"509b1035c55f"},"flags":{"label
            workitem.dev/import":"8463a25927f9"},"localDue":"2027-03-01 18:00:00","timeZone":"America/Los_Angeles","headerZone":"UTC"}'
        labels:
          workitem.dev/import: header-zone
        name: freeze
      spec:
        dueTime: "2027-03-01T18:00:00Z"
        title: Freeze
  issue-key-blank.csv:
    exitCode: 2
  issue-key-repeated.csv:
    exitCode: 2
  plain.csv --notify chat --remind 30d,7d --escalate 1h=pager --repeat 1d --label team=a --assignee sre:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"fdee430d40bd","description":"e38cccadfee6","dueTime":"8cf6583b2f17","links":"b29a7c07346d","priority":"c4ebc6d4a583","title":"cb69dd7cacea"},"flags":{"escalations":"afed5e86a01b","label
            team":"ca978112ca1b","label workitem.dev/import":"a116c9ed46d6","notify":"31e06f7d89fe","reminders":"860eb3b35c8e","repeatEvery":"de3246094525"},"localDue":"2027-02-05
            09:00:00","timeZone":"UTC"}'
        labels:
          team: a
          workitem.dev/import: plain
        name: vpn-certificate
      spec:
        allDay: true
        assignee: ada
        description: Serial 4711
        dueTime: "2027-02-05T09:00:00Z"
        escalations:
        - after: 1h0m0s
          notify:
          - providerName: pager
        links:
        - url: https://wiki.example.com/vpn
        notify:
        - providerName: chat
        priority: High
        reminders:
        - before: 30d
        - before: 7d
        repeatEvery: 1d
        timeZone: UTC
        title: VPN certificate
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"dueTime":"2363e2642b86","title":"47287a8f16ec"},"flags":{"assignee":"69b4bcbc6ed3","escalations":"afed5e86a01b","label
            team":"ca978112ca1b","label workitem.dev/import":"a116c9ed46d6","notify":"31e06f7d89fe","reminders":"860eb3b35c8e","repeatEvery":"de3246094525"},"localDue":"2027-03-01
            14:30:00","timeZone":"UTC"}'
        labels:
          team: a
          workitem.dev/import: plain
        name: example-com-47287a8f16ec
      spec:
        assignee: sre
        dueTime: "2027-03-01T14:30:00Z"
        escalations:
        - after: 1h0m0s
          notify:
          - providerName: pager
        notify:
        - providerName: chat
        reminders:
        - before: 30d
        - before: 7d
        repeatEvery: 1d
        title: '*.example.com'
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"assignee":"5ff860bf1190","dueTime":"fee701173f0e","priority":"a7248eeb45eb","title":"39dcba8d04ae"},"flags":{"escalations":"afed5e86a01b","label
            team":"ca978112ca1b","label workitem.dev/import":"a116c9ed46d6","notify":"31e06f7d89fe","reminders":"860eb3b35c8e","repeatEvery":"de3246094525"},"localDue":"2027-07-01
            17:00:00","timeZone":"UTC"}'
        labels:
          team: a
          workitem.dev/import: plain
        name: cafe-lease
      spec:
        assignee: bob@example.com
        dueTime: "2027-07-01T17:00:00Z"
        escalations:
        - after: 1h0m0s
          notify:
          - providerName: pager
        notify:
        - providerName: chat
        priority: Normal
        reminders:
        - before: 30d
        - before: 7d
        repeatEvery: 1d
        title: Café lease
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"8d19d6d37775","title":"aa04025262ac"},"flags":{"assignee":"69b4bcbc6ed3","escalations":"afed5e86a01b","label
            team":"ca978112ca1b","label workitem.dev/import":"a116c9ed46d6","notify":"31e06f7d89fe","reminders":"860eb3b35c8e","repeatEvery":"de3246094525"},"localDue":"2027-03-15
            09:00:00","timeZone":"UTC"}'
        labels:
          team: a
          workitem.dev/import: plain
        name: item-aa04025262ac
      spec:
        allDay: true
        assignee: sre
        dueTime: "2027-03-15T09:00:00Z"
        escalations:
        - after: 1h0m0s
          notify:
          - providerName: pager
        notify:
        - providerName: chat
        reminders:
        - before: 30d
        - before: 7d
        repeatEvery: 1d
        timeZone: UTC
        title: 証明書
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"title":"c011d6097bfb"},"flags":{"assignee":"69b4bcbc6ed3","escalations":"afed5e86a01b","label
            team":"ca978112ca1b","label workitem.dev/import":"a116c9ed46d6","notify":"31e06f7d89fe","reminders":"860eb3b35c8e","repeatEvery":"de3246094525"},"timeZone":"UTC"}'
        labels:
          team: a
          workitem.dev/import: plain
        name: license
      spec:
        assignee: sre
        escalations:
        - after: 1h0m0s
          notify:
          - providerName: pager
        notify:
        - providerName: chat
        reminders:
        - before: 30d
        - before: 7d
        repeatEvery: 1d
        title: License
  plain.csv --time-zone Europe/Berlin:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","description":"e38cccadfee6","dueTime":"09f0eb07df82","links":"b29a7c07346d","priority":"c4ebc6d4a583","title":"cb69dd7cacea"},"flags":{"label
            workitem.dev/import":"a116c9ed46d6"},"localDue":"2027-02-05 09:00:00","timeZone":"Europe/Berlin"}'
        labels:
          workitem.dev/import: plain
        name: vpn-certificate
      spec:
        allDay: true
        assignee: ada
        description: Serial 4711
        dueTime: "2027-02-05T08:00:00Z"
        links:
        - url: https://wiki.example.com/vpn
        priority: High
        timeZone: Europe/Berlin
        title: VPN certificate
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"dueTime":"518610aaa2c7","title":"47287a8f16ec"},"flags":{"label
            workitem.dev/import":"a116c9ed46d6"},"localDue":"2027-03-01 14:30:00","timeZone":"Europe/Berlin"}'
        labels:
          workitem.dev/import: plain
        name: example-com-47287a8f16ec
      spec:
        dueTime: "2027-03-01T13:30:00Z"
        title: '*.example.com'
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"assignee":"5ff860bf1190","dueTime":"fee701173f0e","priority":"a7248eeb45eb","title":"39dcba8d04ae"},"flags":{"label
            workitem.dev/import":"a116c9ed46d6"},"localDue":"2027-07-01 17:00:00","timeZone":"Europe/Berlin"}'
        labels:
          workitem.dev/import: plain
        name: cafe-lease
      spec:
        assignee: bob@example.com
        dueTime: "2027-07-01T17:00:00Z"
        priority: Normal
        title: Café lease
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","dueTime":"5bced35ac162","title":"aa04025262ac"},"flags":{"label
            workitem.dev/import":"a116c9ed46d6"},"localDue":"2027-03-15 09:00:00","timeZone":"Europe/Berlin"}'
        labels:
          workitem.dev/import: plain
        name: item-aa04025262ac
      spec:
        allDay: true
        dueTime: "2027-03-15T08:00:00Z"
        timeZone: Europe/Berlin
        title: 証明書
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"title":"c011d6097bfb"},"flags":{"label
            workitem.dev/import":"a116c9ed46d6"},"timeZone":"Europe/Berlin"}'
        labels:
          workitem.dev/import: plain
        name: license
      spec:
        title: License
  possible-offset.csv:
    exitCode: 2
  semicolons.csv --column title=Was --column due=Ablauf --date-format DMY:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"fdee430d40bd","dueTime":"f97a8c0fe57e","title":"8cdd0dda52de"},"flags":{"label
            workitem.dev/import":"e7c113e67413"},"localDue":"2027-02-01 09:00:00","timeZone":"UTC","dateStyle":"1.1","dateOrder":"DMY"}'
        labels:
          workitem.dev/import: semicolons
        name: miete
      spec:
        allDay: true
        assignee: ada
        dueTime: "2027-02-01T09:00:00Z"
        timeZone: UTC
        title: Miete
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","assignee":"81b637d8fcd2","dueTime":"32ca3414aeb0","title":"854f69bdf5bf"},"flags":{"label
            workitem.dev/import":"e7c113e67413"},"localDue":"2027-04-03 09:00:00","timeZone":"UTC","dateStyle":"1.1","dateOrder":"DMY"}'
        labels:
          workitem.dev/import: semicolons
        name: wartung
      spec:
        allDay: true
        assignee: bob
        dueTime: "2027-04-03T09:00:00Z"
        timeZone: UTC
        title: Wartung
  statuses.csv:
    exitCode: 2
  task-id.csv:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","title":"95fdf0c80cdf"},"flags":{"label
            workitem.dev/import":"7d394c395767"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: task-id
        name: t1
      spec:
        allDay: true
        dueTime: "2026-12-01T09:00:00Z"
        timeZone: UTC
        title: Renew GA
  task-id.csv --column id=:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","title":"95fdf0c80cdf"},"flags":{"label
            workitem.dev/import":"7d394c395767"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC","choices":{"columns":{"id":""},"revision":1}}'
        labels:
          workitem.dev/import: task-id
        name: renew-ga
      spec:
        allDay: true
        dueTime: "2026-12-01T09:00:00Z"
        timeZone: UTC
        title: Renew GA
  time-range.csv:
    exitCode: 2
  training-completed.csv:
    exitCode: 2
  training.csv:
    exitCode: 2
  values-like-headers.csv:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"14f0e35fb44d","title":"5d5d4ddac3b8"},"flags":{"label
            workitem.dev/import":"f78efa55e870"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: values-like-headers
        name: deploy-key
      spec:
        allDay: true
        dueTime: "2027-03-01T09:00:00Z"
        timeZone: UTC
        title: Deploy key
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"e9166d4738ab","title":"d00aae6b7fbf"},"flags":{"label
            workitem.dev/import":"f78efa55e870"},"localDue":"2027-04-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: values-like-headers
        name: shop
      spec:
        allDay: true
        dueTime: "2027-04-01T09:00:00Z"
        timeZone: UTC
        title: Shop
  zero-dates.csv:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"e7c1f91c1adb"},"flags":{"label
            workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","localDone":"2026-11-30
            09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: zero-dates
        name: filed
      spec:
        allDay: true
        completion:
          dueTime: "2026-12-01T09:00:00Z"
          note: Marked as done in the imported file
          time: "2026-11-30T09:00:00Z"
        dueTime: "2026-12-01T09:00:00Z"
        state: Completed
        timeZone: UTC
        title: Filed
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","title":"f8f792aced92"},"flags":{"label
            workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: zero-dates
        name: not-filed
      spec:
        allDay: true
        dueTime: "2026-12-01T09:00:00Z"
        timeZone: UTC
        title: Not filed
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","title":"d7c6522bc41e"},"flags":{"label
            workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
        labels:
          workitem.dev/import: zero-dates
        name: also-not-filed
      spec:
        allDay: true
        dueTime: "2026-12-01T09:00:00Z"
        timeZone: UTC
        title: Also not filed
  zero-dates.csv --column completed-at=finished-on:
    items:
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"e7c1f91c1adb"},"flags":{"label
            workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","localDone":"2026-11-30
            09:00:00","timeZone":"UTC","choices":{"columns":{"completed-at":"finished-on"},"revision":1}}'
        labels:
          workitem.dev/import: zero-dates
        name: filed
      spec:
        allDay: true
        completion:
          dueTime: "2026-12-01T09:00:00Z"
          note: Marked as done in the imported file
          time: "2026-11-30T09:00:00Z"
        dueTime: "2026-12-01T09:00:00Z"
        state: Completed
        timeZone: UTC
        title: Filed
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","title":"f8f792aced92"},"flags":{"label
            workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC","choices":{"columns":{"completed-at":"finished-on"},"revision":1}}'
        labels:
          workitem.dev/import: zero-dates
        name: not-filed
      spec:
        allDay: true
        dueTime: "2026-12-01T09:00:00Z"
        timeZone: UTC
        title: Not filed
    - apiVersion: workitem.dev/v1alpha1
      kind: WorkItem
      metadata:
        annotations:
          workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"cd03255cc478","title":"d7c6522bc41e"},"flags":{"label
            workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC","choices":{"columns":{"completed-at":"finished-on"},"revision":1}}'
        labels:
          workitem.dev/import: zero-dates
        name: also-not-filed
      spec:
        allDay: true
        dueTime: "2026-12-01T09:00:00Z"
        timeZone: UTC
        title: Also not filed
time: "2027-01-09T17:18:49Z"
