//! The IPC services for the CIB (REMOTE-50, IPC-10, IPC-11).

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, write_xml};
use pengine_control::exit_status;
use pengine_controller::core::change::SECTIONS;
use pengine_controller::core::{section, use_old_option_names};
use pengine_controller::rejection::DENIED_BY_ACLS;

use super::{Answered, IpcOrigin, IpcRequest, ack, cib_view, has_flag};
use crate::cibadmin::{bump, erase, remove, upgrade};
use crate::document::{
    Reliance, WriteBack, apply, create, delete, modify, modify_element, path_of, replace, replace_element, select,
};
use crate::session::{Session, ToolError, status};
use crate::xml::element;

/// The longest `XPath` expression. Those of the tools have less than 1,000 characters.
const LONGEST_EXPRESSION: usize = 2_000;
/// How deeply the brackets of an expression may be nested.
const DEEPEST: usize = 4;
/// The same for a user who may do everything.
const DEEPEST_OF_ROOT: usize = 16;

/// The changes that a remote node may ask for. DRBD's handlers add their constraint with the last two.
const CHANGES_OF_REMOTES: [&str; 4] = ["cib_modify", "cib_delete", "cib_create", "cib_apply_diff"];

/// The flags in `cib_callopt`.
mod flag {
    pub(super) const XPATH: u64 = 2;
    pub(super) const ALL_MATCHES: u64 = 4;
    pub(super) const MAY_CREATE: u64 = 8;
    pub(super) const NO_CHILDREN: u64 = 32;
    pub(super) const PATHS: u64 = 64;
}

/// A request for the CIB.
#[derive(Clone, Copy)]
struct CibRequest<'r> {
    element: ElementRef<'r>,
    origin: IpcOrigin,
}

pub(super) fn answer(session: &mut Session<'_>, request: &IpcRequest, may_change: bool) -> Answered {
    let call = CibRequest { element: request.payload(), origin: request.origin };
    let outcome = match call.operation() {
        "register" => return (element("cib-reply", &[("cib_op", "register"), ("cib_clientid", "pengined")], ""), None),
        "cib_notify" if call.origin != IpcOrigin::Remote => return (ack(0), None),
        "noop" => Ok(String::new()),
        "cib_query" => call.query(session),
        operation if call.origin == IpcOrigin::Remote && !CHANGES_OF_REMOTES.contains(&operation) => {
            Err(ToolError::usage(format_args!("the request '{operation}' for the CIB is not supported on remote nodes")))
        }
        _ if !may_change => Err(ToolError::not_allowed("the tool has connected only to read")),
        _ => call.change(session).map(|()| String::new()),
    };
    // Tools search for many things that don't exist.
    (reply(call.element, outcome.as_deref()), outcome.err().filter(|error| error.status != exit_status::NO_SUCH))
}

/// The answer to a request, with its data.
pub(super) fn reply(request: ElementRef<'_>, outcome: Result<&str, &ToolError>) -> String {
    // The tools turn these error numbers back into the same exit statuses.
    let code = match outcome.map_err(|error| error.status) {
        Ok(_) => "0",
        Err(_) if outcome.is_err_and(|error| error.message.contains(DENIED_BY_ACLS)) => "-13",
        Err(exit_status::NO_SUCH) => "-6",
        Err(exit_status::USAGE) => "-95",
        Err(status::EXISTS) => "-17",
        Err(status::NO_QUORUM) => "-202",
        Err(status::OUTDATED) => "-205",
        Err(status::UNUSABLE) => "-203",
        Err(exit_status::NOT_ALLOWED) => "-13",
        Err(exit_status::OUTCOME_UNKNOWN) => "-62",
        Err(_) => "-201",
    };
    let echoed = ["cib_op", "cib_callid", "cib_callopt"].into_iter().filter_map(|name| Some((name, request.attr(name)?)));
    let attributes: Vec<_> = [("t", "cib"), ("cib_rc", code)].into_iter().chain(echoed).collect();
    let data = outcome.ok().filter(|data| !data.is_empty()).map(|data| format!("<cib_calldata>{data}</cib_calldata>"));
    element("cib-reply", &attributes, &data.unwrap_or_default())
}

impl<'r> CibRequest<'r> {
    fn operation(self) -> &'r str {
        self.element.attr("cib_op").unwrap_or_default()
    }

    fn has(self, flag: u64) -> bool {
        has_flag(self.element.attr("cib_callopt"), flag)
    }

    fn section(self) -> Option<&'r str> {
        self.element.attr("cib_section").filter(|&name| name != "all")
    }

    fn data(self) -> Result<ElementRef<'r>, ToolError> {
        let data = self.element.child("cib_calldata").and_then(|data| data.children().next());
        data.ok_or_else(|| ToolError::usage("the request has no XML"))
    }

    /// The elements that the section or the expression stands for.
    fn selected(self, cib: &Cib) -> Result<Vec<ElementId>, ToolError> {
        match self.section() {
            None => Ok(vec![cib.root().element_id()]),
            Some(expression) if self.has(flag::XPATH) => {
                check_cost(expression, self.origin).and_then(|()| select(cib, expression))
            }
            Some(name) => Ok(section(cib, name).map(ElementRef::element_id).into_iter().collect()),
        }
    }

    fn query(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let cib = cib_view::read(session, self.origin)?;
        let write = |&found: &ElementId| match cib.element(found) {
            found if self.has(flag::PATHS) => element("xpath-query-path", &[("id", &path_of(found))], ""),
            found if self.has(flag::NO_CHILDREN) => element(found.name(), &found.attributes().collect::<Vec<_>>(), ""),
            found => write_xml(found),
        };
        match &self.selected(&cib)?[..] {
            [] => Err(nothing_matches()),
            [only] if !self.has(flag::PATHS) => Ok(write(only)),
            several => Ok(element("xpath-query", &[], &several.iter().map(write).collect::<String>())),
        }
    }

    fn change(self, session: &mut Session<'_>) -> Result<(), ToolError> {
        if let (Some((pcs, _)), "cib_replace") = (session.relayed_pcs, self.operation())
            && WriteBack::is_shape(self.section(), self.data()?)
        {
            let edit = WriteBack::find(session, pcs, self.data()?, use_old_option_names)?;
            return session.change_cib(&|cib| cib_view::edit(cib, |cib| edit.apply(cib)));
        }
        let steps: Vec<Self> = match self.operation() {
            "cib_replace" if self.section().is_none() && self.data()?.name() == "cib" => {
                return session.replace_cib(write_xml(self.data()?));
            }
            "cib_commit_transact" => self.data()?.children().map(|element| Self { element, ..self }).collect(),
            _ => vec![self],
        };
        let reliance = Reliance::of_all(steps.iter().map(|step| step.reliance()));
        let replacements = steps.iter().filter(|step| step.operation() == "cib_replace").filter_map(|step| step.data().ok());
        session.replace_in_cib(replacements, &reliance, &|cib| {
            cib_view::edit(cib, |cib| steps.iter().try_for_each(|step| step.edit(cib)))
        })
    }

    fn reliance(self) -> Reliance {
        match (self.operation(), self.data()) {
            ("cib_replace", Ok(data)) => Reliance::of_replacement(data),
            ("cib_apply_diff", Ok(patch)) => Reliance::of_patch(patch),
            ("cib_create" | "cib_modify" | "cib_delete", _) => Reliance::NOTHING,
            _ => Reliance::Everything,
        }
    }

    fn edit(self, cib: &mut Cib) -> Result<(), ToolError> {
        match self.operation() {
            "cib_bump" => bump(cib),
            "cib_erase" => erase(cib),
            "cib_upgrade" => upgrade(cib),
            "cib_apply_diff" => apply(cib, self.data()?)?,
            _ if self.has(flag::XPATH) => self.edit_selected(cib)?,
            "cib_create" => create(cib, self.section(), self.data()?)?,
            "cib_replace" => replace(cib, self.section(), self.data()?)?,
            "cib_modify" => match (self.data()?, section(cib, "status").map(ElementRef::element_id)) {
                // This is how `crm_ticket` writes.
                (data, Some(state)) if data.name() == "status" => modify_element(cib, state, data)?,
                (data, _) => modify(cib, self.section(), data, self.has(flag::MAY_CREATE))?,
            },
            "cib_delete" => match self.data()? {
                data if SECTIONS.contains(&data.name()) => data.children().try_for_each(|child| delete(cib, child))?,
                data => delete(cib, data)?,
            },
            _ => return Err(self.unsupported()),
        }
        Ok(())
    }

    fn edit_selected(self, cib: &mut Cib) -> Result<(), ToolError> {
        let mut selected = self.selected(cib)?;
        if selected.is_empty() && self.operation() != "cib_delete" {
            return Err(nothing_matches());
        }
        if !self.has(flag::ALL_MATCHES) {
            selected.truncate(1);
        }
        selected.into_iter().try_for_each(|present| match self.operation() {
            "cib_delete" => remove(cib, present),
            "cib_modify" => modify_element(cib, present, self.data()?),
            "cib_replace" => replace_element(cib, present, self.data()?),
            "cib_create" => self.data().map(|data| _ = cib.tree_mut().add_copy(Some(present), data)),
            _ => Err(self.unsupported()),
        })
    }

    fn unsupported(self) -> ToolError {
        ToolError::usage(format_args!("the request '{}' for the CIB is not supported", self.operation()))
    }
}

fn nothing_matches() -> ToolError {
    ToolError::no_such("nothing matches")
}

/// Refuses an expression that could keep the daemon busy for hours, or overflow its stack. No tool needs such a one.
fn check_cost(expression: &str, origin: IpcOrigin) -> Result<(), ToolError> {
    let (mut quote, mut depth, mut deepest, mut last) = (None, 0_usize, 0, ' ');
    let (mut is_cheap, mut is_flat) = (true, expression.len() <= LONGEST_EXPRESSION);
    for letter in expression.chars() {
        match (quote, last, letter) {
            (Some(open), ..) => quote = quote.filter(|_| letter != open),
            (None, _, '\'' | '"') => quote = Some(letter),
            (None, _, '[' | '(') => depth += 1,
            (None, _, ']' | ')') => depth = depth.saturating_sub(1),
            (None, '-', '-') => is_flat = false,
            // Other axes lead upwards or sideways, and a path from the root searches the document again for each element.
            (None, ':', ':') | (None, '.', '.') => is_cheap = false,
            (None, _, '/') if depth > 0 => is_cheap &= last.is_alphanumeric() || matches!(last, ']' | '*' | '.'),
            _ => {}
        }
        deepest = deepest.max(depth);
        last = if letter.is_whitespace() && last == '-' { last } else { letter };
    }
    let (is_allowed, advice) = match origin {
        IpcOrigin::Local { is_privileged: true } => (deepest <= DEEPEST_OF_ROOT, "; use /var/lib/pengine/tools/cibadmin"),
        IpcOrigin::Local { .. } => (is_cheap && deepest <= DEEPEST, "; use /var/lib/pengine/tools/cibadmin"),
        IpcOrigin::Remote => (is_cheap && deepest <= DEEPEST, " for a remote node; run it on a cluster node"),
    };
    if is_flat && is_allowed {
        Ok(())
    } else {
        Err(ToolError::usage(format_args!("the XPath expression is too complex{advice}")))
    }
}
