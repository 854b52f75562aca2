//! Writes the document as the input of a decision. It has the history of each resource on each node, of which few change between
//! two decisions. So it keeps their texts.

mod list;

use std::collections::{HashMap, HashSet};
use std::fmt::Write;

use pengine::Cib;
use pengine::TextPart;
use pengine::cib::{ElementId, ElementRef, Escaped, write_xml};

use super::StateChange;
use super::status_change::StatusChange;
use list::{ListText, key};

/// The elements on the way from the root to the histories and to the attributes of nodes.
const PATHS: [&[&str]; 5] =
    [&["cib"], &["status"], &["node_state"], &["lrm", "transient_attributes"], &["lrm_resources", "instance_attributes"]];

/// The attribute with the time of the decision. With it, a simulation comes to the same result.
const TIME: &str = "execution-date";

/// Texts of the last input.
#[derive(Debug, Default)]
pub(super) struct InputWriter {
    configurations: HashMap<ElementId, Vec<TextPart>>,
    histories: HashMap<ElementId, ListText>,
    attributes: HashMap<ElementId, ListText>,
    /// The keys of the histories and attributes that have changed since, by node.
    changed: HashMap<String, HashSet<String>>,
}

/// An input that is being written.
#[derive(Default)]
struct Output {
    parts: Vec<TextPart>,
    /// What comes after the last part.
    text: String,
}

impl Output {
    fn extend(&mut self, parts: impl IntoIterator<Item = TextPart>) {
        self.parts.push(TextPart::new(&std::mem::take(&mut self.text)));
        self.parts.extend(parts);
    }
}

/// A copy of a document has to write everything anew. Few copies are ever written.
impl Clone for InputWriter {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl InputWriter {
    /// Notes what a change of the state concerns.
    pub fn note(&mut self, change: &StateChange) {
        // Only the coordinator writes inputs.
        if self.histories.is_empty() && self.attributes.is_empty() {
            return;
        }
        match change {
            StateChange::Result(recorded) => {
                for name in recorded.failure().attribute_names().iter().chain([&recorded.operation.resource]) {
                    self.note_entry(&recorded.operation.node, name);
                }
            }
            StateChange::RecurringCancelled { node, key } => self.note_entry(node, &key.resource),
            StateChange::Attribute { node, name, value: Some(_) } => self.note_entry(node, name),
            StateChange::Attribute { value: None, .. } => self.attributes.clear(),
            _ => *self = Self::default(),
        }
    }

    /// Like [`Self::note`], for the other kind of change.
    pub fn note_status_change(&mut self, change: &StatusChange) {
        match change {
            _ if self.histories.is_empty() && self.attributes.is_empty() => {}
            StatusChange::OperationPending { operation, .. } => self.note_entry(&operation.node, &operation.resource),
            _ => *self = Self::default(),
        }
    }

    /// Notes that the configuration has changed.
    pub fn note_configuration(&mut self) {
        self.configurations.clear();
    }

    fn note_entry(&mut self, node: &str, name: &str) {
        self.changed.entry(node.to_ascii_lowercase()).or_default().insert(key(name));
    }

    /// Writes the document with the time of the decision. The `status` element gets the attributes of a request.
    pub fn write(&mut self, cib: &Cib, epoch_s: i64, request: &[(&str, String)]) -> Vec<TextPart> {
        let mut output = Output::default();
        self.write_element(&mut output, cib.root(), 0, Additions { time: &epoch_s.to_string(), request }, "");
        self.changed.clear();
        output.extend([]);
        output.parts
    }

    /// Writes an element. It calls itself only along [`PATHS`].
    fn write_element(
        &mut self,
        output: &mut Output,
        element: ElementRef<'_>,
        depth: usize,
        additions: Additions<'_>,
        node: &str,
    ) {
        let name = element.name();
        if name == "configuration" {
            return output.extend(self.configuration(element, depth));
        }
        if !PATHS.get(depth).is_some_and(|names| names.contains(&name)) || element.children().next().is_none() {
            return write_indented(&mut output.text, element, depth);
        }
        let node = if name == "node_state" { element.attr("uname").unwrap_or_default() } else { node };
        write_start(&mut output.text, element, depth, additions);
        if depth + 1 == PATHS.len() {
            let lists = if name == "lrm_resources" { &mut self.histories } else { &mut self.attributes };
            let changed = self.changed.get(&node.to_ascii_lowercase());
            output.extend(lists.entry(element.element_id()).or_default().parts(element, depth + 1, changed));
        } else {
            element.children().for_each(|child| self.write_element(output, child, depth + 1, additions, node));
        }
        indent(&mut output.text, depth);
        output.text.extend(["</", name, ">\n"]);
    }

    fn configuration(&mut self, element: ElementRef<'_>, depth: usize) -> Vec<TextPart> {
        let write = || {
            let mut text = String::new();
            write_indented(&mut text, element, depth);
            TextPart::split(&text)
        };
        self.configurations.entry(element.element_id()).or_insert_with(write).clone()
    }
}

/// What an input has beyond the document.
#[derive(Clone, Copy)]
struct Additions<'a> {
    time: &'a str,
    request: &'a [(&'a str, String)],
}

/// Writes the start tag of an element.
fn write_start(text: &mut String, element: ElementRef<'_>, depth: usize, Additions { time, request }: Additions<'_>) {
    indent(text, depth);
    text.extend(["<", element.name()]);
    let is_root = depth == 0;
    for (name, value) in element.attributes().filter(|(name, _)| !is_root || *name != TIME) {
        write_attribute(text, name, value);
    }
    if is_root {
        write_attribute(text, TIME, time);
    } else if depth == 1 {
        request.iter().for_each(|(name, value)| write_attribute(text, name, value));
    }
    text.push_str(">\n");
}

fn write_indented(text: &mut String, element: ElementRef<'_>, depth: usize) {
    for line in write_xml(element).split_inclusive('\n') {
        indent(text, depth);
        text.push_str(line);
    }
}

fn indent(text: &mut String, depth: usize) {
    text.extend(std::iter::repeat_n("  ", depth));
}

fn write_attribute(text: &mut String, name: &str, value: &str) {
    // Writing into a string can't fail.
    let _ = write!(text, " {name}=\"{}\"", Escaped(value));
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::{Document, RecurringKey};
    use super::*;

    const CIB: &str = r#"<cib validate-with="pacemaker-4.0" epoch="7">
  <configuration>
    <!-- the site -->
    <crm_config/>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache" description="a&lt;b"/>
    </resources>
  </configuration>
  <status>
    <node_state id="1" uname="alice">
      <transient_attributes id="1"/>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="apache">
            <lrm_rsc_op id="web_last_0" operation="start"/>
            <lrm_rsc_op id="web_monitor_10000" operation="monitor"/>
          </lrm_resource>
          <lrm_resource id="db" class="lsb" type="db"/>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="bob"/>
  </status>
</cib>
"#;

    #[test]
    fn an_input_is_the_document_with_the_time() {
        let parts = InputWriter::default().write(&Cib::parse(CIB).unwrap(), 1_700_000_000, &[]);
        let input: String = parts.iter().map(TextPart::as_str).collect();
        assert_eq!(input, CIB.replace("epoch=\"7\"", "epoch=\"7\" execution-date=\"1700000000\""));
    }

    #[test]
    fn changed_histories_are_written_anew() {
        let state = &CIB[CIB.find("<node_state").unwrap()..CIB.find("</status>").unwrap()];
        let mut document = Document::assemble(CIB, &[state.to_owned()]).unwrap();
        assert!(document.input(1).contains("web_monitor_10000"));
        let key = RecurringKey { resource: "web".to_owned(), action: "monitor".to_owned(), interval_ms: 10_000 };
        document.apply(&StateChange::RecurringCancelled { node: "alice".to_owned(), key });
        let input = document.input(2);
        assert!(input.contains("web_last_0") && !input.contains("web_monitor_10000"), "{input}");
    }
}
