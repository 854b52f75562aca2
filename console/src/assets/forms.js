
// A button moves the choice of a row to the row above it.
for (const button of document.querySelectorAll("[data-earlier]")) {
  const row = button.parentElement;
  const [own, above] = [row, row.previousElementSibling].map((at) => at.querySelector("select"));
  button.hidden = false;
  button.addEventListener("click", () => {
    [own.value, above.value] = [above.value, own.value];
    above.focus();
  });
}
