//! Writes the graph as XML (GRAPH section 8).

use crate::cib::{Escaped, write_attribute, write_escaped};
use crate::model::SchedulerState;
use crate::plan::selection::inputs::Selection;
use crate::transition::element::priority;
use crate::transition::header::header;
use crate::transition::{Details, GraphAction, Transition};
use std::fmt::{self, Write};

use rustc_hash::FxHashMap;

use super::attributes::Name;
use super::element::{ElementBody, ElementHeader, ElementWriter};
use super::graph::SHUTDOWN_LOCK;

/// The graph of the selected actions as XML text. It equals [`Transition::to_xml`], but doesn't build a [`Transition`].
pub(crate) fn graph(run: &SchedulerState<'_>, selection: &Selection) -> String {
    let mut text = String::new();
    // Writing into a string can't fail.
    let _ = write_graph(run, selection, &mut text);
    text
}

fn write_graph(run: &SchedulerState<'_>, selection: &Selection, out: &mut impl Write) -> fmt::Result {
    let mut writer = GraphWriter::begin(out, &header(run), selection.chosen.is_empty())?;
    for &id in &selection.chosen {
        let (element, body) = ElementWriter::new(run, id).element();
        let inputs = selection.triggers(id).map(|first| ElementWriter::new(run, first).header());
        writer.synapse(priority(run, id), &element, Some(&body), inputs)?;
    }
    writer.end()
}

impl Transition {
    /// The graph as XML text, indented by two spaces per level.
    #[must_use]
    pub fn to_xml(&self) -> String {
        let mut text = String::new();
        // Writing into a string can't fail.
        let _ = self.write_xml(&mut text);
        text
    }

    /// Writes the graph as XML.
    ///
    /// # Errors
    ///
    /// Those of `out`.
    pub fn write_xml(&self, out: &mut impl Write) -> fmt::Result {
        let actions = self.by_number();
        let mut writer = GraphWriter::begin(out, &self.header, self.synapses.is_empty())?;
        for synapse in &self.synapses {
            let inputs = synapse.inputs.iter().filter_map(|number| actions.get(number)).map(|action| action.as_header());
            let body = synapse.action.details.as_deref().map(Details::as_body);
            writer.synapse(synapse.priority, &synapse.action.as_header(), body.as_ref(), inputs)?;
        }
        writer.end()
    }

    /// All actions by their numbers, including those that are only inputs.
    fn by_number(&self) -> FxHashMap<u32, &GraphAction> {
        let actions = self.synapses.iter().map(|synapse| &synapse.action);
        actions.chain(&self.absent).map(|action| (action.id, action)).collect()
    }
}

impl GraphAction {
    fn as_header(&self) -> ElementHeader<'_> {
        let names = self.attributes.iter().map(|(name, value)| (*name, value.as_str().into())).collect();
        ElementHeader { kind: self.kind, number: self.id, names }
    }
}

impl Details {
    fn as_body(&self) -> ElementBody<'_> {
        let Self { resource, attributes, params, downed, maintenance } = self;
        ElementBody {
            resource: resource.as_ref().map(|pairs| pairs.iter().map(|(name, value)| (*name, value.as_str())).collect()),
            attributes: attributes.iter().map(|(name, value)| (Name::plain(&**name), value.as_str().into())).collect(),
            params: params.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect(),
            downed: downed.as_ref().map(|ids| ids.iter().map(String::as_str).collect()),
            maintenance: maintenance.as_ref().map(|nodes| nodes.iter().map(|(id, on)| (id.as_str(), *on)).collect()),
        }
    }
}

/// Writes a graph, synapse by synapse.
struct GraphWriter<'o, W> {
    out: &'o mut W,
    synapses: usize,
    empty: bool,
}

impl<'o, W: Write> GraphWriter<'o, W> {
    fn begin(out: &'o mut W, header: &[(&'static str, String)], empty: bool) -> Result<Self, fmt::Error> {
        out.write_str("<transition_graph")?;
        for (name, value) in header {
            write_attribute(out, name, value)?;
        }
        out.write_str(if empty { "/>\n" } else { ">\n" })?;
        Ok(Self { out, synapses: 0, empty })
    }

    fn end(self) -> fmt::Result {
        if self.empty { Ok(()) } else { self.out.write_str("</transition_graph>\n") }
    }

    fn synapse<'a>(
        &mut self,
        priority: i32,
        action: &ElementHeader<'_>,
        body: Option<&ElementBody<'_>>,
        inputs: impl Iterator<Item = ElementHeader<'a>>,
    ) -> fmt::Result {
        write!(self.out, "  <synapse id=\"{}\"", self.synapses)?;
        self.synapses += 1;
        if priority > 0 {
            write!(self.out, " priority=\"{priority}\"")?;
        }
        self.out.write_str(">\n    <action_set>\n")?;
        self.action(action, body)?;
        self.out.write_str("    </action_set>\n")?;
        let mut inputs = inputs.peekable();
        if inputs.peek().is_none() {
            return self.out.write_str("    <inputs/>\n  </synapse>\n");
        }
        self.out.write_str("    <inputs>\n")?;
        for input in inputs {
            self.out.write_str("      <trigger>\n        <")?;
            self.names(&input, false)?;
            self.out.write_str("/>\n      </trigger>\n")?;
        }
        self.out.write_str("    </inputs>\n  </synapse>\n")
    }

    fn action(&mut self, action: &ElementHeader<'_>, body: Option<&ElementBody<'_>>) -> fmt::Result {
        self.out.write_str("      <")?;
        self.names(action, true)?;
        let Some(body) = body else { return self.out.write_str("/>\n") };
        self.out.write_str(">\n")?;
        if let Some(resource) = &body.resource {
            self.out.write_str("        <primitive")?;
            for (name, value) in resource {
                write_attribute(self.out, name, value)?;
            }
            self.out.write_str("/>\n")?;
        }
        self.attributes(body)?;
        self.nodes(body)?;
        writeln!(self.out, "      </{}>", action.kind.as_str())
    }

    /// Writes the name and attributes of an element. The lock time is left out among inputs.
    fn names(&mut self, action: &ElementHeader<'_>, with_lock: bool) -> fmt::Result {
        self.out.write_str(action.kind.as_str())?;
        for (name, value) in action.names.iter().filter(|(name, _)| with_lock || *name != SHUTDOWN_LOCK) {
            write_attribute(self.out, name, value)?;
        }
        Ok(())
    }

    fn attributes(&mut self, body: &ElementBody<'_>) -> fmt::Result {
        self.out.write_str("        <attributes")?;
        for (name, value) in &body.attributes {
            self.out.write_str(" ")?;
            for piece in name.pieces() {
                self.out.write_str(piece)?;
            }
            self.out.write_str("=\"")?;
            write_escaped(self.out, value)?;
            self.out.write_str("\"")?;
        }
        if body.params.is_empty() {
            return self.out.write_str("/>\n");
        }
        self.out.write_str(">\n")?;
        for (name, value) in &body.params {
            self.out.write_str("          <param")?;
            write_attribute(self.out, "name", name)?;
            write_attribute(self.out, "value", value)?;
            self.out.write_str("/>\n")?;
        }
        self.out.write_str("        </attributes>\n")
    }

    fn nodes(&mut self, body: &ElementBody<'_>) -> fmt::Result {
        if let Some(downed) = &body.downed {
            self.out.write_str("        <downed>\n")?;
            for id in downed {
                writeln!(self.out, "          <node id=\"{}\"/>", Escaped(id))?;
            }
            self.out.write_str("        </downed>\n")?;
        }
        if let Some(maintenance) = &body.maintenance {
            self.out.write_str("        <maintenance>\n")?;
            for (id, on) in maintenance {
                let on = u8::from(*on);
                writeln!(self.out, "          <node id=\"{}\" node_in_maintenance=\"{on}\"/>", Escaped(id))?;
            }
            self.out.write_str("        </maintenance>\n")?;
        }
        Ok(())
    }
}
