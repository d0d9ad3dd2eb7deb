(() => {
  const found = [], name = e => e.outerHTML.slice(0, 120);
  const wide = document.documentElement;
  if (wide.scrollWidth > wide.clientWidth) found.push(`the page is ${wide.scrollWidth} pixels wide, and the window ${wide.clientWidth}`);
  // Colours as numbers: red, green, blue, and how much they cover.
  const parts = colour => { const [r, g, b, a = 1] = colour.match(/[\d.]+/g).map(Number); return [r, g, b, a]; };
  const over = (top, below) => [0, 1, 2].map(i => top[i] * top[3] + below[i] * (1 - top[3])).concat(1);
  const ground = e => e ? over(parts(getComputedStyle(e).backgroundColor), ground(e.parentElement)) : [255, 255, 255, 1];
  const light = colour => colour.slice(0, 3).map(v => v / 255).map(v => v <= .04045 ? v / 12.92 : ((v + .055) / 1.055) ** 2.4)
    .reduce((sum, v, i) => sum + v * [.2126, .7152, .0722][i], 0);
  const contrast = (a, b) => (Math.max(light(a), light(b)) + .05) / (Math.min(light(a), light(b)) + .05);
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const e = text.parentElement;
    if (!text.data.trim() || !e.checkVisibility() || e.closest("svg, script")) continue;
    const below = ground(e), ratio = contrast(over(parts(getComputedStyle(e).color), below), below);
    if (ratio < 4.5) found.push(`contrast ${ratio.toFixed(2)}: ${name(e)}`);
  }
  for (const e of document.querySelectorAll("a, button, input:not([type=hidden]), textarea, svg[role=img]")) {
    if (!e.checkVisibility()) continue;
    if (!(e.innerText || e.getAttribute("aria-label") || e.labels?.length)) found.push(`no name: ${name(e)}`);
    if (e.matches("a, button, input, textarea")) {
      e.focus();
      if (document.activeElement !== e) found.push(`not reached by keyboard: ${name(e)}`);
      if (e.getBoundingClientRect().height < 16) found.push(`hard to hit: ${name(e)}`);
    }
  }
  for (const t of document.querySelectorAll("time")) if (!/17:30/.test(t.textContent)) found.push(`not in the reader's zone: ${name(t)}`);
  return found;
})()
