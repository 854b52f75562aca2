
// Puts CodeMirror in the place of the text area. That stays the field of the form, so each follows the other.
(() => {
  "use strict";
  const { Compartment, Decoration, EditorState, EditorView, HighlightStyle, StreamLanguage, tags } = CodeMirror;
  const text = document.querySelector("[data-check]");
  const remarks = document.getElementById("remarks");

  // Only the shape of the language. The server decides what is valid.
  const language = StreamLanguage.define({
    token(stream) {
      if (stream.sol() && stream.match(/^[a-z_]+(?=\s|$)/)) return "keyword";
      if (stream.eatSpace()) return null;
      if (!stream.string.slice(0, stream.pos).trim() && stream.match(/^#.*/)) return "comment";
      if (stream.match(/^(params|meta|op|utilization|attributes|rule)(?=\s|$)/)) return "keyword";
      if (stream.match(/^[\w$.#-]+(?==)/)) return "propertyName";
      if (stream.eat("=")) return "punctuation";
      if (stream.match(/^("([^"\\]|\\.)*"|'[^']*')/)) return "string";
      if (stream.string[stream.pos - 1] === "=" && stream.match(/^\S+/)) return "string";
      if (stream.match(/^[+-]?(inf|INFINITY|\d+):/)) return "number";
      if (stream.match(/^\\$/)) return "punctuation";
      if (!stream.match(/^[^\s=]+/)) stream.next();
      return null;
    },
  });
  const colours = HighlightStyle.define([
    { tag: tags.keyword, color: "var(--code-keyword)", fontWeight: "600" },
    { tag: tags.propertyName, color: "var(--accent)" },
    { tag: [tags.string, tags.number], color: "var(--code-value)" },
    { tag: [tags.comment, tags.punctuation], color: "var(--soft)" },
  ]);
  const theme = EditorView.theme({
    "&": { fontSize: ".875rem", height: "min(60vh, 44rem)" },
    "&.cm-focused": { outline: "none" },
    ".cm-scroller": { fontFamily: "ui-monospace, monospace", lineHeight: "1.6" },
    ".cm-content": { caretColor: "var(--text)" },
    ".cm-gutters": { backgroundColor: "var(--card)", borderColor: "var(--hair)", color: "var(--soft)" },
    ".mistake": { backgroundColor: "var(--bad)", boxShadow: "inset 3px 0 var(--danger)" },
  });

  const host = document.createElement("div");
  host.id = "editor";
  text.before(host);
  text.hidden = true;
  const marks = new Compartment();
  const view = new EditorView({
    // In a shadow root, CodeMirror needs no style element, which the content security policy forbids.
    parent: host.attachShadow({ mode: "open" }),
    doc: text.value,
    extensions: [
      CodeMirror.lineNumbers(),
      CodeMirror.history(),
      CodeMirror.keymap.of([...CodeMirror.standardKeymap, ...CodeMirror.historyKeymap]),
      CodeMirror.syntaxHighlighting(colours),
      language,
      theme,
      marks.of([]),
      EditorState.readOnly.of(text.readOnly),
      // The keyboard has to reach the text to scroll it, also if it is read-only.
      EditorView.contentAttributes.of({ "aria-label": text.getAttribute("aria-label"), tabindex: "0" }),
      // If Chromium replaced a selection itself, it would try to keep the colours with inline styles, which the policy forbids.
      EditorView.domEventHandlers({
        beforeinput({ inputType, data }, view) {
          if (inputType !== "insertText" || !data || view.state.readOnly || view.state.selection.main.empty) return false;
          view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type" });
          return true;
        },
      }),
      EditorView.updateListener.of((update) => {
        if (!update.docChanged || text.value === update.state.doc.toString()) return;
        text.value = update.state.doc.toString();
        text.dispatchEvent(new Event("input"));
      }),
    ],
  });
  const follow = () => {
    const { doc } = view.state;
    if (text.value !== doc.toString()) view.dispatch({ changes: { from: 0, to: doc.length, insert: text.value } });
  };
  text.addEventListener("input", follow);
  // A browser that fills the field again after Back sends no event for that.
  window.addEventListener("pageshow", follow);

  const lineOf = (remark, doc) => doc.line(Math.min(Math.max(Number(remark.dataset.line), 1), doc.lines));
  const markLines = () => {
    const found = [...remarks.querySelectorAll("[data-line]")];
    const mark = (remark) => Decoration.line({ class: "mistake", attributes: { title: remark.textContent } });
    const lines = ({ doc }) => Decoration.set(found.map((remark) => mark(remark).range(lineOf(remark, doc).from)), true);
    view.dispatch({ effects: marks.reconfigure(EditorView.decorations.compute(["doc"], lines)) });
  };
  new MutationObserver(markLines).observe(remarks, { childList: true });
  markLines();

  remarks.addEventListener("click", (event) => {
    const remark = event.target.closest("[data-line]");
    if (!remark) return;
    const { from, to } = lineOf(remark, view.state.doc);
    view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
    view.focus();
  });
})();
