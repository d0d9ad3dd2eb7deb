(() => {
  const ended = document.getElementById("ended");
  let looking = false;
  const look = async () => {
    if (looking || document.hidden) return;
    looking = true;
    try {
      const answer = await fetch(location.href, {cache: "no-store", signal: AbortSignal.timeout(20000)});
      const page = new DOMParser().parseFromString(await answer.text(), "text/html");
      const main = document.querySelector("main"), next = page.querySelector("main");
      ended.hidden = true;
      if (!next || !getSelection().isCollapsed) return;
      inZone(next);
      if (next.innerHTML === main.innerHTML) return;
      const focused = main.contains(document.activeElement) && document.activeElement.id;
      main.replaceWith(next);
      document.title = page.title;
      if (focused) document.getElementById(focused)?.focus({preventScroll: true});
    } catch {
      ended.hidden = false;
    } finally {
      looking = false;
    }
  };
  setInterval(look, 2000);
  document.addEventListener("visibilitychange", look);
})();
