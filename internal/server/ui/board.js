(() => {
  const source = document.querySelector("main").dataset.source || location.href;
  const showBanner = id => {
    for (const banner of document.querySelectorAll(".connection")) banner.hidden = banner.id !== id;
  };
  const update = (page, selector) => {
    const shown = document.querySelector(selector);
    const fresh = page.querySelector(selector);
    for (const details of fresh.querySelectorAll("details[id]")) {
      details.open = document.getElementById(details.id)?.open ?? details.open;
    }
    if (shown.innerHTML === fresh.innerHTML) return;
    if (!getSelection().isCollapsed && getSelection().containsNode(shown, true)) return;
    const focused = document.activeElement;
    shown.replaceWith(fresh);
    if (focused.isConnected) return;
    const successor = document.getElementById(focused.id) ?? fresh;
    successor.focus({preventScroll: true});
  };
  const load = async () => {
    const response = await fetch(source, {cache: "no-store", signal: AbortSignal.timeout(20000)});
    if (response.status === 401) return showBanner("signed-out");
    if (response.status === 503 && response.headers.has("Refresh")) return showBanner("unavailable");
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    const parts = document.getElementById("results") ? ["#summary", "#results"] : ["main"];
    if (!parts.every(part => page.querySelector(part))) {
      return showBanner(response.ok || response.status === 403 ? "changed" : "ended");
    }
    showBanner(null);
    for (const part of parts) update(page, part);
    document.title = page.title;
  };
  let isRefreshing = false;
  const refresh = async () => {
    if (isRefreshing || document.hidden) return;
    isRefreshing = true;
    await load().catch(() => showBanner("ended"));
    isRefreshing = false;
  };
  setInterval(refresh, 2000);
  document.addEventListener("visibilitychange", refresh);
  addEventListener("pageshow", event => event.persisted && document.getElementById("filters")?.reset());

  const findOpenMenu = () => document.querySelector(".dropdown[open]");
  const closeMenuOnLeaving = event => {
    const menu = findOpenMenu();
    if (menu && !menu.contains(event.target)) menu.open = false;
  };
  document.addEventListener("click", closeMenuOnLeaving);
  document.addEventListener("focusin", closeMenuOnLeaving);
  document.addEventListener("invalid", event => event.target.closest("details")?.toggleAttribute("open", true), {capture: true});
  document.addEventListener("keydown", event => {
    const menu = findOpenMenu();
    if (!menu || event.key !== "Escape") return;
    menu.open = false;
    menu.querySelector("summary").focus();
  });
})();
