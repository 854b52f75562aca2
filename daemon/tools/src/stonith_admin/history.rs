//! The history of fencing, and how `stonith_admin` shows it.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::{Reply, Request};
use pengine_controller::core::HISTORY_SECTION;

use super::super::session::{Session, ToolError, unexpected_reply};
use crate::xml;

/// One fencing.
#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) action: String,
    pub(crate) target: String,
    pub(crate) client: String,
    pub(crate) origin: String,
    pub(crate) caller: Option<String>,
    pub(crate) progress: Progress,
}

/// How far a fencing has come. Times are seconds since the epoch.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    Pending,
    Succeeded { at: i64 },
    Failed { at: i64, reason: String },
}

/// The history of one node, or of all with `*`. The newest entry comes first.
pub(crate) fn read(session: &mut Session<'_>, node: &str) -> Result<Vec<Entry>, ToolError> {
    let mut entries = match session.ask_cluster(&Request::Cib { section: Some(HISTORY_SECTION.to_owned()) })?? {
        Reply::Cib { xml, .. } => parse(&xml)?,
        other => return Err(unexpected_reply(other)),
    };
    entries.retain(|entry| node == "*" || entry.target.eq_ignore_ascii_case(node));
    entries.reverse();
    Ok(entries)
}

fn parse(xml: &str) -> Result<Vec<Entry>, ToolError> {
    let document = format!("<cib validate-with=\"pacemaker-4.0\"><configuration/><status>{xml}</status></cib>");
    let cib = Cib::parse(document).map_err(ToolError::unusable)?;
    Ok(cib.root().descendants().filter(|element| element.name() == "fence_event").map(Entry::of).collect())
}

/// When one of these entries last fenced its target.
pub(super) fn last_fenced(entries: &[Entry]) -> Option<i64> {
    entries.iter().filter(|entry| entry.fences()).filter_map(Entry::succeeded_at).max()
}

/// A time in the local zone.
pub(super) fn time_text(epoch_s: i64, format: &str) -> String {
    let time = Timestamp::from_second(epoch_s).unwrap_or_default().to_zoned_datetime(TimeZone::system());
    time.strftime(format).to_string()
}

/// A time as Pacemaker's history has it.
pub(super) fn exact_time(epoch_s: i64) -> String {
    time_text(epoch_s, "%F %T %:z").replace(" +00:00", "Z")
}

impl Entry {
    fn of(element: ElementRef<'_>) -> Self {
        let text = |name| element.attr(name).unwrap_or_default().to_owned();
        let progress = match (element.attr("completed").and_then(|at| at.parse().ok()), element.attr("failure")) {
            (None, _) => Progress::Pending,
            (Some(at), None) => Progress::Succeeded { at },
            (Some(at), Some(reason)) => Progress::Failed { at, reason: reason.to_owned() },
        };
        let caller = element.attr("caller").map(str::to_owned);
        Self { action: text("action"), target: text("target"), client: text("client"), origin: text("origin"), caller, progress }
    }

    /// Whether it fences its target, and doesn't unfence it.
    pub(super) fn fences(&self) -> bool {
        self.action != "on"
    }

    pub(super) fn succeeded_at(&self) -> Option<i64> {
        if let Progress::Succeeded { at } = self.progress { Some(at) } else { None }
    }

    pub(crate) fn line(&self) -> String {
        let Self { target, client, origin, .. } = self;
        let action = match self.action.as_str() {
            "off" => "turning off",
            "on" => "unfencing",
            action => action,
        };
        let completed = |at: &i64| format!(", completed='{}'", exact_time(*at));
        let (status, end) = match &self.progress {
            Progress::Pending => ("pending".to_owned(), String::new()),
            Progress::Succeeded { at } => ("successful".to_owned(), completed(at)),
            Progress::Failed { at, reason } => (format!("failed ({reason})"), completed(at)),
        };
        let caller = self.caller.as_ref().map(|caller| format!("delegate={caller}, ")).unwrap_or_default();
        format!("{action} of {target} {status}: {caller}client={client}, origin={origin}{end}\n")
    }

    fn element(&self) -> String {
        let (status, at, reason) = match &self.progress {
            Progress::Pending => ("pending", None, None),
            Progress::Succeeded { at } => ("success", Some(*at), None),
            Progress::Failed { at, reason } => ("failed", Some(*at), Some(reason.as_str())),
        };
        let completed = at.map(exact_time);
        let attributes = [
            ("status", Some(status)),
            ("extended-status", self.succeeded_at().is_none().then_some(status)),
            ("exit-reason", reason),
            ("action", Some(&self.action)),
            ("target", Some(&self.target)),
            ("client", Some(&self.client)),
            ("origin", Some(&self.origin)),
            ("delegate", self.caller.as_deref()),
            ("completed", completed.as_deref()),
        ];
        xml::element(
            "fence_event",
            &attributes.into_iter().filter_map(|(name, value)| Some((name, value?))).collect::<Vec<_>>(),
            "",
        )
    }
}

/// A history as XML.
pub(crate) fn element(entries: &[Entry]) -> String {
    xml::element("fence_history", &[], &entries.iter().map(Entry::element).collect::<String>())
}
