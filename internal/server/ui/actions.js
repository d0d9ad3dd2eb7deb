(() => {
  const actions = document.querySelector(".actions");
  const isShared = field => ["name", "note"].includes(field.name);
  const isUnsaved = field => field.value !== ("unsaved" in field.dataset ? "" : field.defaultValue);
  actions?.addEventListener("input", ({target}) => {
    if (!isShared(target)) return;
    for (const field of actions.querySelectorAll("input, textarea")) {
      if (field !== target && field.name === target.name) field.value = target.value;
    }
  });
  actions?.addEventListener("submit", event => {
    const others = [...actions.querySelectorAll("input")].filter(field => field.form !== event.target && !isShared(field));
    const unsaved = others.find(isUnsaved);
    if (!unsaved) return;
    if (confirm("This action does not save what you entered under “" + unsaved.labels[0].textContent + "”. Continue?")) return;
    event.preventDefault();
    unsaved.closest("details").open = true;
    unsaved.focus();
  });
})();
