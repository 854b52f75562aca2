//! Shows the state of a cluster in the formats of Pacemaker's `crm_mon`, section by section.

pub(crate) mod facts;
mod html;
mod selection;
mod text;

use std::collections::BTreeSet;

use crate::read::constraints;
use crate::report::document::status::ClusterStatus;
use crate::report::status::StatusOptions;
use crate::report::xml;
use crate::schedule::Snapshot;

#[doc(hidden)]
pub use selection::Selection;

/// A section of the output.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Section {
    Stack,
    Dc,
    Times,
    Counts,
    Options,
    MaintMode,
    Nodes,
    Resources,
    Attributes,
    Failcounts,
    Operations,
    Failures,
    Tickets,
    Bans,
}

impl Section {
    /// All sections.
    pub const ALL: [Self; 14] = [
        Self::Stack,
        Self::Dc,
        Self::Times,
        Self::Counts,
        Self::Options,
        Self::MaintMode,
        Self::Nodes,
        Self::Resources,
        Self::Attributes,
        Self::Failcounts,
        Self::Operations,
        Self::Failures,
        Self::Tickets,
        Self::Bans,
    ];

    /// The sections about the cluster as a whole.
    pub const SUMMARY: [Self; 5] = [Self::Stack, Self::Dc, Self::Times, Self::Counts, Self::Options];

    /// The default sections of the text output.
    pub const USUAL: [Self; 8] =
        [Self::Stack, Self::Dc, Self::Times, Self::Counts, Self::MaintMode, Self::Nodes, Self::Resources, Self::Failures];
}

/// The output format.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Form {
    /// Nested lists.
    #[default]
    Text,
    /// An HTML page. The number is the interval in seconds at which the browser reloads it.
    Html(Option<u64>),
    /// XML with the root element `pacemaker-result`, which shows the command line.
    Xml(String),
    /// XML with the root element `crm_mon`, for older programs.
    OldXml,
}

/// The options for showing a state.
#[derive(Debug, Clone, Default)]
pub struct View {
    /// The output format.
    pub form: Form,
    /// The sections to show.
    pub sections: BTreeSet<Section>,
    /// Show only bans whose ids start with this text.
    pub ban_prefix: String,
    /// Show inactive resources, too. XML always has them.
    pub inactive: bool,
    /// List resources below their nodes.
    pub by_node: bool,
    /// Show operations with times and results.
    pub timing: bool,
}

impl View {
    /// A message in place of the state, in the same format.
    #[must_use]
    pub fn notice(&self, text: &str) -> String {
        match &self.form {
            Form::Text => format!("{text}\n"),
            Form::Html(refresh) => html::page(text, *refresh),
            Form::Xml(_) | Form::OldXml => xml::notice(text),
        }
    }

    fn has(&self, section: Section) -> bool {
        self.sections.contains(&section)
    }
}

impl Snapshot<'_> {
    /// The state as `crm_mon` shows it. `now` is the current time in seconds since the epoch.
    #[must_use]
    pub fn monitor(self, view: &View, now: i64) -> String {
        self.monitor_selected(view, &Selection::default(), now)
    }

    /// The same for a part of the state. XML is only limited to whole nodes and outermost resources.
    #[doc(hidden)]
    #[must_use]
    pub fn monitor_selected(mut self, view: &View, selection: &Selection, now: i64) -> String {
        let run = &mut self.run;
        // Bans are constraints, and ticket constraints change the state of resources.
        constraints::read(run);
        match &view.form {
            Form::Text => text::write(run, view, selection, now),
            Form::Html(refresh) => html::page(&text::write(run, view, selection, now), *refresh),
            Form::Xml(_) | Form::OldXml => {
                let status = ClusterStatus::of(run, StatusOptions { pending: true, attributes: true, failures: true });
                let history = facts::histories(run);
                xml::monitor(run, view, selection, &status, &history, now)
            }
        }
    }
}
