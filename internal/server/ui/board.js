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
      ended.hidden = next !== null;
      if (!next || !getSelection().isCollapsed) return;
      localizeTimes(next);
      const focused = document.activeElement;
      const parts = main.querySelector("#filters") && next.querySelector("#filters") ? ["#summary", "#results"] : ["main"];
      for (const part of parts) {
        const shown = document.querySelector(part), fresh = page.querySelector(part);
        if (shown.innerHTML !== fresh.innerHTML) shown.replaceWith(fresh);
      }
      document.title = page.title;
      if (!focused.isConnected) document.getElementById(focused.id)?.focus({preventScroll: true});
    } catch {
      ended.hidden = false;
    } finally {
      refreshing = false;
    }
  };
  setInterval(refresh, 2000);
  document.addEventListener("visibilitychange", refresh);
})();
