(() => {
  const ended = document.getElementById("ended");
  let refreshing = false;
  const refresh = async () => {
    if (refreshing || document.hidden) return;
    refreshing = true;
    try {
      const response = await fetch(location.href, {cache: "no-store", signal: AbortSignal.timeout(20000)});
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      const main = document.querySelector("main"), next = page.querySelector("main");
      ended.hidden = true;
      if (!next || !getSelection().isCollapsed) return;
      localizeTimes(next);
      if (next.innerHTML === main.innerHTML) return;
      const focused = main.contains(document.activeElement) && document.activeElement.id;
      main.replaceWith(next);
      document.title = page.title;
      if (focused) document.getElementById(focused)?.focus({preventScroll: true});
    } catch {
      ended.hidden = false;
    } finally {
      refreshing = false;
    }
  };
  setInterval(refresh, 2000);
  document.addEventListener("visibilitychange", refresh);
})();
