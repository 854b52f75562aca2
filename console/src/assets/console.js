"use strict";

const byId = (id) => document.getElementById(id);

// The overview changes while the cluster does.
function followCluster() {
  const page = document.querySelector("[data-live]");
  if (!page) return;
  let events;
  let waiting;
  let heard = new Date();
  // Without a sign of life, nobody knows whether everything is still well.
  const expectNews = (within) => {
    clearTimeout(waiting);
    waiting = setTimeout(() => {
      byId("since").textContent = heard.toLocaleString("sv-SE", { timeZoneName: "short" });
      byId("lost").hidden = false;
      byId("verdict").hidden = true;
    }, within);
  };
  const hear = () => {
    expectNews(20000);
    heard = new Date();
    byId("lost").hidden = true;
    byId("verdict").hidden = false;
  };
  const connect = () => {
    events = new EventSource(page.dataset.live);
    events.onopen = hear;
    events.addEventListener("alive", hear);
    events.onmessage = (message) => {
      hear();
      for (const [id, html] of Object.entries(JSON.parse(message.data))) {
        const old = byId(id);
        if (old) replace(old, html);
      }
      filterServices();
    };
    // The browser tries again by itself, but not after an error status: then the session has ended.
    events.onerror = () => {
      expectNews(2000);
      if (events.readyState === EventSource.CLOSED) setTimeout(() => location.reload(), 3000);
    };
  };
  connect();
  // A hidden page needs no events. Its state is old when it comes back, so it is loaded again.
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) {
      clearTimeout(waiting);
      events.close();
    }
    else if (events.readyState === EventSource.CLOSED) location.reload();
  });
}

// Parts of a table can't be parsed alone, so the template gets the right element around them.
function replace(old, html) {
  const template = document.createElement("template");
  template.innerHTML = html;
  const element = template.content.firstElementChild;
  const focused = old.contains(document.activeElement) && document.activeElement.getAttribute("href");
  if (old.querySelector("#all[open]")) element.querySelector("#all")?.setAttribute("open", "");
  old.replaceWith(element);
  if (!["board", "verdict", "digest"].includes(element.id)) element.classList.add("new");
  if (focused) element.querySelector(`[href="${CSS.escape(focused)}"]`)?.focus();
}

// The search and the choices above the table.
function filterServices() {
  const form = byId("filter");
  if (!form) return;
  const { text, state, node, group } = Object.fromEntries(new FormData(form));
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  let shown = 0;
  let all = 0;
  for (const body of document.querySelectorAll("#board tbody")) {
    const name = body.querySelector(".group")?.textContent.trim() ?? "";
    let visible = 0;
    for (const row of body.querySelectorAll("tr[data-state]")) {
      const title = `${name} ${row.cells[0].textContent}`.toLowerCase();
      const fits =
        words.every((word) => title.includes(word)) &&
        (!state || row.dataset.state === state) &&
        (!node || row.dataset.nodes.split(" ").includes(node)) &&
        (!group || name === group);
      row.hidden = !fits;
      if (fits) visible += 1;
      all += 1;
    }
    body.hidden = visible === 0;
    shown += visible;
  }
  const services = all === 1 ? "1 resource" : `${all} resources`;
  form.querySelector("output").value = shown === all ? services : `${shown} of ${services}`;
}

function startFilter() {
  const form = byId("filter");
  if (!form) return;
  form.hidden = false;
  form.addEventListener("input", () => {
    // A search shows its results, also if the table is folded.
    byId("all")?.setAttribute("open", "");
    filterServices();
  });
  form.addEventListener("submit", (event) => event.preventDefault());
  document.addEventListener("keydown", (event) => {
    if (event.key === "/" && !event.target.closest("input, textarea, select")) {
      event.preventDefault();
      form.elements.text.focus();
    }
  });
  filterServices();
  // The browser fills the fields again when somebody goes back.
  window.addEventListener("pageshow", filterServices);
}

// A form that takes a while says so, and can't be sent twice.
function guardForms() {
  document.addEventListener("submit", (event) => {
    const button = event.submitter;
    if (!button || event.defaultPrevented) return;
    setTimeout(() => {
      button.disabled = true;
      button.classList.add("busy");
    });
  });
  window.addEventListener("pageshow", () => {
    for (const button of document.querySelectorAll("button.busy")) {
      button.disabled = false;
      button.classList.remove("busy");
    }
  });
}

// The text of the configuration is checked while somebody types.
function checkText(text) {
  const form = text.form;
  let waiting;
  let last = 0;
  text.addEventListener("input", () => {
    clearTimeout(waiting);
    waiting = setTimeout(async () => {
      const number = (last += 1);
      const request = { method: "POST", body: new URLSearchParams(new FormData(form)) };
      const answer = await fetch(text.dataset.check, request).catch(() => null);
      if (number !== last) return;
      byId("ended").hidden = answer?.status !== 401;
      byId("unchecked").hidden = answer?.ok || answer?.status === 401;
      byId("remarks").innerHTML = answer?.ok ? await answer.text() : "";
    }, 400);
  });
}

// This tab keeps the text that somebody has begun. So it outlives the session, and a look at other pages. Once its plan has appeared,
// only Back leads to it.
const KEPT = "text";

function keepText(text) {
  const { base } = text.form.elements;
  const user = byId("user").textContent;
  const keep = (isSent) => sessionStorage.setItem(KEPT, JSON.stringify({ user, text: text.value, base: base.value, isSent }));
  const kept = JSON.parse(sessionStorage.getItem(KEPT));
  // With another base, the text may have been applied.
  const isBack = performance.getEntriesByType("navigation")[0]?.type === "back_forward" && kept?.base === base.value;
  if (!("present" in text.dataset)) keep(false);
  else if (kept?.user === user && kept.text !== text.value && (!kept.isPlanned || isBack)) {
    text.value = kept.text;
    base.value = kept.base ?? "";
    byId("kept").hidden = false;
    text.dispatchEvent(new Event("input"));
  }
  text.addEventListener("input", () => keep(false));
  text.form.addEventListener("submit", () => keep(true));
  byId("kept").querySelector("button").addEventListener("click", () => {
    sessionStorage.removeItem(KEPT);
    location.replace(location.href);
  });
}

function startEditor() {
  const text = document.querySelector("[data-check]");
  if (text) {
    if (text.readOnly) return;
    checkText(text);
    keepText(text);
  } else if (location.pathname === "/changes") {
    const kept = JSON.parse(sessionStorage.getItem(KEPT));
    if (kept?.isSent) sessionStorage.setItem(KEPT, JSON.stringify({ ...kept, isPlanned: true }));
  }
}

// Nobody else who uses this tab later may see the text.
function forgetTextWithLogOut() {
  document.querySelector("[action='/logout']")?.addEventListener("submit", () => sessionStorage.removeItem(KEPT));
}

// When the cluster can't be reached, the page tries again by itself.
function retryLater() {
  if (!document.querySelector("[data-retry]")) return;
  setTimeout(async () => {
    const answer = await fetch(location.href).catch(() => null);
    if (!answer || answer.status === 502) retryLater();
    else location.replace(location.href);
  }, 3000);
}

// A page that waits for something loads itself again.
function reloadLater() {
  const waiting = document.querySelector("[data-reload]");
  if (waiting) setTimeout(() => location.reload(), Number(waiting.dataset.reload));
}

// A page that doesn't follow the cluster says when it has become old.
function watchVersion() {
  const notice = byId("stale");
  if (!notice) return;
  setTimeout(async () => {
    if (!document.hidden) {
      const version = await fetch(notice.dataset.source).then((answer) => answer.text()).catch(() => null);
      notice.hidden = version === notice.dataset.version;
    }
    watchVersion();
  }, 2000);
}

// A menu closes after a click elsewhere, and with the escape key.
function closeMenus() {
  const close = (kept) => {
    for (const menu of document.querySelectorAll(".menu[open]")) menu.open = menu.contains(kept);
  };
  document.addEventListener("click", (event) => close(event.target));
  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    event.target.closest(".menu")?.querySelector("summary").focus();
    close(null);
  });
}

// Each time also says how long ago it was.
function showAges() {
  const words = new Intl.RelativeTimeFormat("en");
  for (const time of document.querySelectorAll("time")) {
    const seconds = (Date.now() - Date.parse(time.dateTime)) / 1000;
    const [length, unit] = [[86400, "day"], [3600, "hour"], [60, "minute"]].find(([length]) => seconds >= length) ?? [];
    if (unit) time.dataset.age = words.format(-Math.floor(seconds / length), unit);
  }
  setTimeout(showAges, 30000);
}

closeMenus();
showAges();
startFilter();
startEditor();
forgetTextWithLogOut();
reloadLater();
watchVersion();
retryLater();
followCluster();
guardForms();
