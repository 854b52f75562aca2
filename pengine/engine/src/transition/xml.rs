//! Writes the graph as XML (GRAPH section 8).

use crate::cib::{Escaped, write_attribute, write_escaped};
use crate::model::{ActionId, SchedulerState};
use crate::plan::selection::inputs::Selection;
use crate::transition::element::priority;
use crate::transition::header::header;
use crate::transition::{Details, ElementKind, GraphAction, Transition};
use std::fmt::{self, Write};
use std::ops::Range;

use rustc_hash::FxHashMap;

use super::attributes::{NODE_ID, NODE_NAME, Name};
use super::chunks::Chunks;
use super::element::{ElementBody, ElementWriter};
use super::graph::SHUTDOWN_LOCK;
use super::probe_text::ProbeText;
use super::repeated_names::RepeatedNames;

/// The graph of the selected actions as XML text. It equals [`Transition::to_xml`], but doesn't build a [`Transition`].
pub(crate) fn graph(run: &SchedulerState<'_>, selection: &Selection) -> String {
    let mut text = String::new();
    // Writing into a string can't fail.
    let _ = write_graph(run, selection, &mut text);
    text
}

/// Writes the same text.
pub(crate) fn write_graph(run: &SchedulerState<'_>, selection: &Selection, out: &mut dyn Write) -> fmt::Result {
    let mut writer = GraphWriter::begin(out, &header(run), selection.chosen.is_empty())?;
    let mut last_probe = None;
    for &id in &selection.chosen {
        let children = |out: &mut String| write_children_of(run, id, &mut last_probe, out);
        let inputs = selection.triggers(id).map(|first| ElementWriter::new(run, first));
        writer.synapse(priority(run, id), ElementWriter::new(run, id), Some(children), inputs)?;
    }
    writer.end()
}

fn write_children_of(
    run: &SchedulerState<'_>,
    id: ActionId,
    last_probe: &mut Option<ProbeText>,
    out: &mut String,
) -> fmt::Result {
    if last_probe.as_ref().is_some_and(|probe| probe.write_for(run, id, out)) {
        return Ok(());
    }
    let start = out.len();
    let node = write_children(&ElementWriter::new(run, id).body(), out)?;
    let node = node.map(|places| places.map(|place| place.start - start..place.end - start));
    *last_probe = node.and_then(|node| ProbeText::of(run, id, &out[start..], node));
    Ok(())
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
            let inputs = synapse.inputs.iter().filter_map(|number| actions.get(number)).copied();
            let body = synapse.action.details.as_deref().map(Details::as_body);
            let children = body.map(|body| move |out: &mut String| write_children(&body, out).map(drop));
            writer.synapse(synapse.priority, &synapse.action, children, inputs)?;
        }
        writer.end()
    }

    /// All actions by their numbers, including those that are only inputs.
    fn by_number(&self) -> FxHashMap<u32, &GraphAction> {
        let actions = self.synapses.iter().map(|synapse| &synapse.action);
        actions.chain(&self.absent).map(|action| (action.id, action)).collect()
    }
}

/// What the start tag of an action's element is written from.
trait Tag: Copy {
    fn element_kind(self) -> ElementKind;

    /// Writes the attributes. The lock time is left out among inputs.
    fn write_names(self, with_lock: bool, repeated: &mut RepeatedNames, out: &mut String) -> fmt::Result;
}

impl Tag for &GraphAction {
    fn element_kind(self) -> ElementKind {
        self.kind
    }

    fn write_names(self, with_lock: bool, _: &mut RepeatedNames, out: &mut String) -> fmt::Result {
        let mut names = self.attributes.iter().filter(|(name, _)| with_lock || *name != SHUTDOWN_LOCK);
        names.try_for_each(|(name, value)| write_attribute(out, name, value))
    }
}

impl Tag for ElementWriter<'_, '_> {
    fn element_kind(self) -> ElementKind {
        self.kind()
    }

    fn write_names(self, with_lock: bool, repeated: &mut RepeatedNames, out: &mut String) -> fmt::Result {
        repeated.write(self, with_lock, out);
        Ok(())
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
struct GraphWriter<'o> {
    out: Chunks<'o>,
    repeated: RepeatedNames,
    synapses: usize,
    empty: bool,
}

impl<'o> GraphWriter<'o> {
    fn begin(out: &'o mut dyn Write, header: &[(&'static str, String)], empty: bool) -> Result<Self, fmt::Error> {
        let mut out = Chunks::new(out);
        out.text.push_str("<transition_graph");
        for (name, value) in header {
            write_attribute(&mut out.text, name, value)?;
        }
        out.text.push_str(if empty { "/>\n" } else { ">\n" });
        Ok(Self { out, repeated: RepeatedNames::default(), synapses: 0, empty })
    }

    fn end(mut self) -> fmt::Result {
        if !self.empty {
            self.out.text.push_str("</transition_graph>\n");
        }
        self.out.finish()
    }

    fn synapse<T: Tag>(
        &mut self,
        priority: i32,
        action: T,
        children: Option<impl FnOnce(&mut String) -> fmt::Result>,
        inputs: impl Iterator<Item = T>,
    ) -> fmt::Result {
        let out = &mut self.out.text;
        out.push_str("  <synapse id=\"");
        out.push_str(itoa::Buffer::new().format(self.synapses));
        self.synapses += 1;
        if priority > 0 {
            write!(out, "\" priority=\"{priority}")?;
        }
        out.push_str("\">\n    <action_set>\n      <");
        out.push_str(action.element_kind().as_str());
        action.write_names(true, &mut self.repeated, out)?;
        if let Some(write_children) = children {
            out.push_str(">\n");
            write_children(out)?;
            out.push_str("      </");
            out.push_str(action.element_kind().as_str());
        } else {
            out.push('/');
        }
        out.push_str(">\n    </action_set>\n");
        write_inputs(inputs, &mut self.repeated, out)?;
        self.out.pass_on()
    }
}

/// Writes the inputs of a synapse, and its end.
fn write_inputs(inputs: impl Iterator<Item = impl Tag>, repeated: &mut RepeatedNames, out: &mut String) -> fmt::Result {
    let mut inputs = inputs.peekable();
    if inputs.peek().is_none() {
        return out.write_str("    <inputs/>\n  </synapse>\n");
    }
    out.push_str("    <inputs>\n");
    for input in inputs {
        out.push_str("      <trigger>\n        <");
        out.push_str(input.element_kind().as_str());
        input.write_names(false, repeated, out)?;
        out.push_str("/>\n      </trigger>\n");
    }
    out.write_str("    </inputs>\n  </synapse>\n")
}

/// Writes the children of an action's element. Returns where the meta-attributes with the name and the id of its node have their values.
fn write_children(body: &ElementBody<'_>, out: &mut String) -> Result<Option<[Range<usize>; 2]>, fmt::Error> {
    if let Some(resource) = &body.resource {
        out.push_str("        <primitive");
        for (name, value) in resource {
            write_attribute(out, name, value)?;
        }
        out.push_str("/>\n");
    }
    let (mut node_name, mut node_id) = (None, None);
    out.push_str("        <attributes");
    for (name, value) in &body.attributes {
        out.push(' ');
        name.push_to(out);
        out.push_str("=\"");
        let start = out.len();
        write_escaped(out, value)?;
        match name.of_meta_attribute() {
            Some(NODE_NAME) => node_name = Some(start..out.len()),
            Some(NODE_ID) => node_id = Some(start..out.len()),
            _ => {}
        }
        out.push('"');
    }
    write_params(body, out)?;
    write_nodes(body, out)?;
    Ok(node_name.zip(node_id).map(Into::into))
}

/// Writes the rest of the `attributes` element.
fn write_params(body: &ElementBody<'_>, out: &mut String) -> fmt::Result {
    if body.params.is_empty() {
        return out.write_str("/>\n");
    }
    out.push_str(">\n");
    for (name, value) in &body.params {
        out.push_str("          <param");
        write_attribute(out, "name", name)?;
        write_attribute(out, "value", value)?;
        out.push_str("/>\n");
    }
    out.write_str("        </attributes>\n")
}

fn write_nodes(body: &ElementBody<'_>, out: &mut String) -> fmt::Result {
    if let Some(downed) = &body.downed {
        out.push_str("        <downed>\n");
        for id in downed {
            writeln!(out, "          <node id=\"{}\"/>", Escaped(id))?;
        }
        out.push_str("        </downed>\n");
    }
    if let Some(maintenance) = &body.maintenance {
        out.push_str("        <maintenance>\n");
        for (id, on) in maintenance {
            let on = u8::from(*on);
            writeln!(out, "          <node id=\"{}\" node_in_maintenance=\"{on}\"/>", Escaped(id))?;
        }
        out.push_str("        </maintenance>\n");
    }
    Ok(())
}
