// Draws only the actions that match the search, without gaps.
addEventListener("DOMContentLoaded", () => {
  const svg = document.querySelector("#drawing svg");
  if (!svg) return;
  const [width, height] = ["width", "height"].map((name) => Number(svg.querySelector("rect").getAttribute(name)));
  // The list of the steps has the same actions in the same order.
  const actions = document.querySelectorAll("#transition .steps li li");
  const corners = new Map();
  const columns = Array.from(svg.querySelectorAll("g[data-step]"), (column) =>
    Array.from(column.children, (element) => {
      const [x, y] = element.getAttribute("transform").match(/\d+/g).map(Number);
      const card = { element, action: actions[corners.size], x, y, now: y };
      corners.set(`${x} ${y}`, card);
      return card;
    }),
  );
  // A line begins at the right side of a card, and ends at the left side of another one.
  const paths = Array.from(svg.querySelectorAll(".line"), (path) => {
    const lines = path.getAttribute("d").split("M").slice(1);
    const ends = lines.map((line) => {
      const [x, y, bend, , into, , endX, endY] = line.match(/\d+/g).map(Number);
      const [from, to] = [corners.get(`${x - width} ${y - height / 2}`), corners.get(`${endX} ${endY - height / 2}`)];
      return { from, to, x, bend, into, endX };
    });
    return { path, ends };
  });
  const draw = ({ from, to, x, bend, into, endX }) => {
    const [y, endY] = [from.now + height / 2, to.now + height / 2];
    return `M${x} ${y}C${bend} ${y} ${into} ${endY} ${endX} ${endY}`;
  };
  addEventListener("filtered", () => {
    let rows = 1;
    for (const column of columns) {
      const shown = column.filter((card) => !card.action.hidden);
      shown.forEach((card, row) => (card.now = column[row].y));
      for (const { element, action, x, now } of column) {
        element.toggleAttribute("hidden", action.hidden);
        element.setAttribute("transform", `translate(${x} ${now})`);
      }
      rows = Math.max(rows, shown.length);
    }
    for (const { path, ends } of paths) {
      const shown = ends.filter(({ from, to }) => !from.action.hidden && !to.action.hidden);
      path.setAttribute("d", shown.map(draw).join(""));
    }
    const longest = columns.find((column) => column.length >= rows);
    svg.setAttribute("height", longest[rows - 1].y + height + columns[0][0].y);
  });
});
