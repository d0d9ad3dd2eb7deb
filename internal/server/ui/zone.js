const localizeTimes = (() => {
  const day = {day: "numeric", month: "short"}, time = {hour: "2-digit", minute: "2-digit"}, clock = {...time, second: "2-digit"};
  const date = {weekday: "short", ...day, year: "numeric"};
  const formats = Object.fromEntries(Object.entries({
    "": {weekday: "long", day: "numeric", month: "long", year: "numeric", ...time, timeZoneName: "short"},
    day: {...date, ...time}, moment: {...date, ...clock}, clock,
  }).map(([name, parts]) => [name, new Intl.DateTimeFormat("en-GB", parts)]));
  const {timeZone} = formats[""].resolvedOptions();
  return page => {
    if (document.body.dataset.zone) return;
    for (const t of page.querySelectorAll("time:not(.all-day)")) {
      t.textContent = formats[t.className].format(new Date(t.dateTime));
      t.title = t.dateTime;
    }
    for (const distance of page.querySelectorAll("[data-now] .due time:not(.all-day) + :is(em, span)")) {
      const midnight = t => Date.UTC(t.getFullYear(), t.getMonth(), t.getDate());
      const now = new Date(Number(distance.closest("[data-now]").dataset.now));
      const days = Math.abs(midnight(new Date(distance.previousElementSibling.dateTime)) - midnight(now)) / 86400000;
      if (days > 0) distance.textContent = distance.textContent.replace(/\d+ days?/, days + (days === 1 ? " day" : " days"));
    }
    if (!timeZone) return;
    const footer = document.getElementById("browser-zone");
    footer.textContent = "Times are in the time zone " + timeZone + ".";
    footer.hidden = page.querySelector("time") === null;
    for (const field of page.querySelectorAll("input[name=zone]")) field.value = timeZone;
    for (const field of page.querySelectorAll("input[data-default]")) {
      const offset = new Date(field.dataset.due).getTimezoneOffset() * 60000;
      field.defaultValue = new Date(Date.parse(field.dataset.default) - offset).toISOString().slice(0, 10);
    }
    for (const label of page.querySelectorAll(".zone")) label.remove();
  };
})();
localizeTimes(document);
