(() => {
  const {login} = document.body.dataset;
  const otherTabs = new BroadcastChannel("session");
  if (!login) otherTabs.postMessage("check");
  const readDrafts = () => {
    const drafts = JSON.parse(sessionStorage.getItem("drafts"));
    return drafts && drafts.login === login ? drafts.pages : {};
  };
  const writeDrafts = pages => sessionStorage.setItem("drafts", JSON.stringify({login, pages}));
  const ownDrafts = readDrafts();
  writeDrafts(ownDrafts);
  const draft = ownDrafts[location.href] ?? {};
  if (!login) return;

  const leave = () => {
    document.body.replaceChildren();
    location.replace("/");
  };
  const arrival = performance.getEntriesByType("navigation")[0]?.type;
  const typistKey = "typist " + location.href;
  const isOnlyTypist = (sessionStorage.getItem(typistKey) ?? login) === login;
  if (arrival === "back_forward" && !isOnlyTypist) return leave();
  addEventListener("input", ({target}) => {
    if (target.form?.method === "post") sessionStorage.setItem(typistKey, isOnlyTypist ? login : "");
  });

  const check = async () => {
    const session = await fetch("/session", {cache: "no-store"}).then(response => response.json()).catch(() => null);
    if ((session?.login ?? login) !== login) leave();
  };
  const checkIfVisible = () => document.hidden || check();
  otherTabs.onmessage = check;
  setInterval(checkIfVisible, 5000);
  document.addEventListener("visibilitychange", checkIfVisible);
  addEventListener("pageshow", check);

  const fields = [
    ...document.querySelectorAll("form[aria-label=Deadline] :is(input:not([type=hidden], [type=radio]), select, textarea)"),
    ...document.querySelectorAll(".actions [name=note]"),
  ];
  if (fields.length === 0) return;
  if (arrival === "reload" || arrival === "back_forward") {
    for (const field of fields) field.value = draft[field.name] ?? field.value;
  }
  addEventListener("pagehide", () => {
    const changed = fields.filter(field => field.value !== (field.form?.elements["shown-" + field.name]?.value ?? ""));
    const pages = readDrafts();
    pages[location.href] = Object.fromEntries(changed.map(field => [field.name, field.value]));
    writeDrafts(pages);
  });
})();
