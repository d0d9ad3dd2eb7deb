const inZone = (() => {
  const day = {day: "numeric", month: "short"}, time = {hour: "2-digit", minute: "2-digit"}, clock = {...time, second: "2-digit"};
  const forms = Object.fromEntries(Object.entries({
    "": {weekday: "long", day: "numeric", month: "long", year: "numeric", ...time, timeZoneName: "short"},
    when: {...day, ...time}, day: {weekday: "short", ...day, ...time}, moment: {weekday: "short", ...day, ...clock}, clock,
  }).map(([name, parts]) => [name, new Intl.DateTimeFormat("en-GB", parts)]));
  const {timeZone} = forms[""].resolvedOptions();
  return page => {
    for (const t of page.querySelectorAll("time")) {
      t.textContent = forms[t.className].format(new Date(t.dateTime));
      t.title = t.dateTime;
    }
    if (!timeZone) return;
    for (const field of page.querySelectorAll("input[name=zone]")) field.value = timeZone;
    for (const named of page.querySelectorAll(".zone")) named.remove();
  };
})();
inZone(document);
