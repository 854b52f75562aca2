"use strict";
// The page hides what doesn't change. Without this script, it shows everything.
document.documentElement.classList.add("changes");
addEventListener("DOMContentLoaded", () => {
  const form = document.getElementById("filter");
  if (!form) {
    // Nobody could make the hidden parts visible.
    document.documentElement.classList.remove("changes");
    return;
  }
  const { words, node, state, all } = form.elements;
  const texts = (part, selector) => new Set(Array.from(part.querySelectorAll(selector), (at) => at.textContent));
  const lists = Array.from(document.querySelectorAll(".list"), (list) => {
    const items = Array.from(list.querySelectorAll("tbody > .same, tbody > tr, li li, details"), (item) => ({
      item,
      text: (item.querySelector("summary") ?? item).textContent.toLowerCase(),
      nodes: texts(item, "i"),
      states: texts(item, "b"),
      same: item.classList.contains("same"),
    }));
    const note = document.createElement("p");
    note.className = "note";
    list.after(note);
    const has = (kind) => items.some((at) => at[kind].size > 0);
    return { list, items, note, hasNodes: has("nodes"), hasStates: has("states") };
  });
  const rows = document.querySelectorAll(".plan tbody tr").length;
  const offer = (select, names) => select.append(...[...names].sort().map((name) => new Option(name, name)));
  offer(node, texts(document, ".plan i"));
  offer(state, texts(document, ".plan b"));

  const filter = () => {
    document.documentElement.classList.toggle("changes", !all.checked);
    const wanted = words.value.toLowerCase().split(/\s+/).filter(Boolean);
    let planned = 0;
    for (const { list, items, note, hasNodes, hasStates } of lists) {
      let [shown, same] = [0, 0];
      for (const at of items) {
        const matches =
          wanted.every((word) => at.text.includes(word)) &&
          (!hasNodes || !node.value || at.nodes.has(node.value)) &&
          (!hasStates || !state.value || at.states.has(state.value));
        at.item.hidden = !matches;
        if (matches && at.same && !all.checked) same += 1;
        else if (matches) shown += 1;
      }
      for (const step of list.querySelectorAll("[data-step]")) step.hidden = !step.querySelector("li:not([hidden])");
      list.hidden = shown === 0;
      const nothing = same > 0 ? "Nothing changes here." : "Nothing matches.";
      note.textContent = `${shown === 0 ? nothing : ""} ${same > 0 ? `Hidden, because they stay the same: ${same}.` : ""}`;
      if (list.matches(".plan")) planned += shown;
    }
    form.querySelector("output").textContent = `${planned} of ${rows}`;
    dispatchEvent(new Event("filtered"));
  };
  form.addEventListener("input", filter);
  form.addEventListener("submit", (event) => event.preventDefault());
  document.getElementById("summary")?.addEventListener("click", (event) => {
    const action = event.target.closest("a")?.dataset.state;
    if (!action) return;
    form.reset();
    state.value = action;
    filter();
  });
  // Headers of tables stay below the search, whose height depends on the width of the page.
  const measure = () => document.documentElement.style.setProperty("--bar", `${form.offsetHeight}px`);
  addEventListener("resize", measure);
  form.hidden = false;
  measure();
  filter();
});
