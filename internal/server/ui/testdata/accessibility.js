(() => {
  const problems = [], name = e => e.outerHTML.slice(0, 120);
  const root = document.documentElement;
  if (root.scrollWidth > root.clientWidth) problems.push(`the page is ${root.scrollWidth} pixels wide, and the window ${root.clientWidth}`);
  // parseColor returns the red, green, blue and alpha components of a CSS color.
  const parseColor = color => { const [r, g, b, a = 1] = color.match(/[\d.]+/g).map(Number); return [r, g, b, a]; };
  const blend = (top, below) => [0, 1, 2].map(i => top[i] * top[3] + below[i] * (1 - top[3])).concat(1);
  const background = e => e ? blend(parseColor(getComputedStyle(e).backgroundColor), background(e.parentElement)) : [255, 255, 255, 1];
  const luminance = color => color.slice(0, 3).map(v => v / 255).map(v => v <= .04045 ? v / 12.92 : ((v + .055) / 1.055) ** 2.4)
    .reduce((sum, v, i) => sum + v * [.2126, .7152, .0722][i], 0);
  const contrast = (a, b) => (Math.max(luminance(a), luminance(b)) + .05) / (Math.min(luminance(a), luminance(b)) + .05);
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const e = text.parentElement;
    if (!text.data.trim() || !e.checkVisibility() || e.closest("svg, script")) continue;
    const below = background(e), ratio = contrast(blend(parseColor(getComputedStyle(e).color), below), below);
    if (ratio < 4.5) problems.push(`contrast ${ratio.toFixed(2)}: ${name(e)}`);
  }
  for (const e of document.querySelectorAll("a, button, input:not([type=hidden]), select, textarea, svg[role=img]")) {
    if (!e.checkVisibility()) continue;
    if (!(e.innerText || e.getAttribute("aria-label") || e.labels?.length)) problems.push(`no accessible name: ${name(e)}`);
    if (e.matches("a, button, input, select, textarea")) {
      e.focus();
      if (document.activeElement !== e) problems.push(`not focusable: ${name(e)}`);
      if (e.getBoundingClientRect().height < 16) problems.push(`target too small: ${name(e)}`);
    }
  }
  for (const t of document.querySelectorAll("time")) if (!/17:30/.test(t.textContent)) problems.push(`not in the user's time zone: ${name(t)}`);
  return problems;
})()
