addEventListener("DOMContentLoaded", () => {
  const controls = document.querySelector("#transition .controls");
  if (!controls) return;
  const output = controls.querySelector("output");
  const drawing = document.getElementById("drawing");
  const last = Number(output.dataset.steps);
  const parts = [...document.querySelectorAll("#transition [data-step]")];
  let step = 0;
  // Step 0 shows the whole transition. Each other step highlights its actions.
  const show = (target) => {
    step = Math.max(0, Math.min(last, target));
    for (const part of parts) {
      const partStep = Number(part.dataset.step);
      part.classList.toggle("done", step > 0 && partStep < step);
      part.classList.toggle("now", partStep === step);
      part.classList.toggle("later", step > 0 && partStep > step);
    }
    output.textContent = step === 0 ? `All ${last} steps` : `Step ${step} of ${last}`;
    const cards = drawing.querySelector("g.now")?.getBBox();
    if (cards) drawing.scrollLeft = cards.x + cards.width / 2 - drawing.clientWidth / 2;
  };
  const go = { first: () => show(0), back: () => show(step - 1), next: () => show(step + 1), last: () => show(last) };
  const keys = { Home: go.first, ArrowLeft: go.back, ArrowRight: go.next, End: go.last };
  controls.addEventListener("click", (event) => go[event.target.dataset.go]?.());
  document.getElementById("transition").addEventListener("keydown", (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey || !keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  });
  controls.hidden = false;
  show(0);
});
