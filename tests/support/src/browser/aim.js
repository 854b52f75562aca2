// Prepares a click on the element that an XPath expression selects, or else on the button of the closed menu that hides it.
// Returns where to click, or null if a person couldn't do so now. Afterwards, `window.lastClick` says what the click has done.
const [path] = arguments;
const find = (path) => document.evaluate(path, document, null, XPathResult.FIRST_ORDERED_NODE_TYPE).singleNodeValue;
const menu = find(`(${path})[1]/ancestor::div[@class='items']/parent::details[not(@open)]/summary`);
const element = menu ?? find(path);
if (!element || document.readyState !== "complete") return null;

const visibleCentre = () => {
  const centres = [...element.getClientRects()].map((box) => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 }));
  return centres.find(({ x, y }) => element.contains(document.elementFromPoint(x, y)));
};
if (!visibleCentre()) element.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
const centre = visibleCentre();
if (!centre) return null;

window.lastClick = "missed";
window.aim?.abort();
window.aim = new AbortController();
const once = { once: true, signal: window.aim.signal };

// News from the cluster may move a neighbour under the pointer. A click on that must do nothing.
const checkTarget = (event) => {
  if (element.contains(event.target)) {
    window.lastClick = "stays";
  } else {
    event.preventDefault();
    event.stopPropagation();
  }
};
addEventListener("click", checkTarget, { ...once, capture: true });

// The next page is asked for only after the click has returned.
const noteDeparture = (event) => {
  const leaves = event.type === "submit" || event.target.closest("a[href]:not([href^='#'], [target])");
  if (leaves && !event.defaultPrevented) window.lastClick = "leaves";
};
addEventListener("click", noteDeparture, once);
addEventListener("submit", noteDeparture, once);
addEventListener("hashchange", () => (window.lastClick = "stays"), once);

return { ...centre, isMenu: menu !== null };
