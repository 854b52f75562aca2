//! The IPC services for the CIB (REMOTE-50, REMOTE-51).

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, write_xml};
use pengine_control::exit_status;
use pengine_controller::core::change::SECTIONS;
use pengine_controller::core::{section, set_own_schema};

use super::Answered;
use crate::document::{apply, create, delete, modify, modify_element, parse, select};
use crate::session::{Session, ToolError};
use crate::xml::element;

/// The tools of Pacemaker 2.1 fail with a newer schema.
const SCHEMA: &str = "pacemaker-3.9";
/// That of Pacemaker 2.1.5. The tools of 3.0 take a CIB with a newer one than theirs for empty.
const FEATURE_SET: &str = "3.16.1";
/// The longest `XPath` expression. Those of the tools have less than 1,000 characters.
const LONGEST_EXPRESSION: usize = 2_000;

/// The flags in `cib_callopt`.
mod flag {
    pub(super) const XPATH: u64 = 2;
    pub(super) const MAY_CREATE: u64 = 8;
    pub(super) const NO_CHILDREN: u64 = 32;
}

/// The results in `cib_rc`, which are error numbers of Linux.
mod result {
    pub(super) const NO_SUCH: &str = "-6";
    pub(super) const NOT_ALLOWED: &str = "-13";
    pub(super) const UNSUPPORTED: &str = "-95";
}

/// A request for the CIB.
#[derive(Clone, Copy)]
struct CibRequest<'r>(ElementRef<'r>);

pub(super) fn answer(session: &mut Session<'_>, request: ElementRef<'_>, may_change: bool) -> Answered {
    let (operation, call) = (request.attr("cib_op").unwrap_or_default(), CibRequest(request));
    let outcome = match operation {
        "register" => return (element("cib-reply", &[("cib_op", "register"), ("cib_clientid", "pengined")], ""), None),
        "cib_query" => call.query(session).map(|found| element("cib_calldata", &[], &found)),
        "cib_create" | "cib_modify" | "cib_delete" | "cib_apply_diff" if !may_change => {
            Err(ToolError::not_allowed("the tool has connected only to read"))
        }
        // DRBD's handlers add their constraint in these two ways.
        "cib_create" => session.change_cib(&|cib| create(cib, call.section(), call.data()?)).map(|()| String::new()),
        "cib_apply_diff" => session.change_cib(&|cib| apply(cib, call.data()?)).map(|()| String::new()),
        "cib_modify" => session.change_cib(&|cib| call.modify(cib)).map(|()| String::new()),
        "cib_delete" => session.change_cib(&|cib| call.delete(cib)).map(|()| String::new()),
        _ => Err(ToolError::usage(format_args!("the request '{operation}' for the CIB is not supported on remote nodes"))),
    };
    let code = match &outcome {
        Ok(_) => "0",
        Err(error) if error.status == exit_status::NO_SUCH => result::NO_SUCH,
        Err(error) if error.status == exit_status::USAGE => result::UNSUPPORTED,
        Err(_) => result::NOT_ALLOWED,
    };
    let echoed = ["cib_callid", "cib_callopt"].into_iter().filter_map(|name| Some((name, request.attr(name)?)));
    let attributes: Vec<_> = [("t", "cib"), ("cib_op", operation), ("cib_rc", code)].into_iter().chain(echoed).collect();
    let reply = element("cib-reply", &attributes, outcome.as_deref().unwrap_or_default());
    // Tools search for many things that don't exist.
    (reply, outcome.err().filter(|error| error.status != exit_status::NO_SUCH))
}

impl<'r> CibRequest<'r> {
    fn has(self, flag: u64) -> bool {
        self.0.attr("cib_callopt").and_then(|flags| flags.parse::<u64>().ok()).is_some_and(|flags| flags & flag != 0)
    }

    fn section(self) -> Option<&'r str> {
        self.0.attr("cib_section").filter(|&name| name != "all")
    }

    fn data(self) -> Result<ElementRef<'r>, ToolError> {
        self.0
            .child("cib_calldata")
            .and_then(|data| data.children().next())
            .ok_or_else(|| ToolError::usage("the request has no XML"))
    }

    /// The elements that the section or the expression stands for.
    fn selected(self, cib: &Cib) -> Result<Vec<ElementId>, ToolError> {
        match self.section() {
            None => Ok(vec![cib.root().element_id()]),
            Some(expression) if self.has(flag::XPATH) => check_cost(expression).and_then(|()| select(cib, expression)),
            Some(name) => Ok(section(cib, name).map(ElementRef::element_id).into_iter().collect()),
        }
    }

    fn query(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let cib = for_old_tools(parse(session.cluster_cib()?.0)?);
        let write = |&found: &ElementId| match cib.element(found) {
            found if self.has(flag::NO_CHILDREN) => element(found.name(), &found.attributes().collect::<Vec<_>>(), ""),
            found => write_xml(found),
        };
        match &self.selected(&cib)?[..] {
            [] => Err(nothing_matches()),
            [only] => Ok(write(only)),
            several => Ok(element("xpath-query", &[], &several.iter().map(write).collect::<String>())),
        }
    }

    fn modify(self, cib: &mut Cib) -> Result<(), ToolError> {
        if !self.has(flag::XPATH) {
            return modify(cib, self.section(), self.data()?, self.has(flag::MAY_CREATE));
        }
        let first = *self.selected(cib)?.first().ok_or_else(nothing_matches)?;
        modify_element(cib, first, self.data()?)
    }

    fn delete(self, cib: &mut Cib) -> Result<(), ToolError> {
        if self.has(flag::XPATH) {
            let first = self.selected(cib)?.into_iter().find(|&found| found != cib.root().element_id());
            first.into_iter().for_each(|found| cib.tree_mut().remove(found));
            return Ok(());
        }
        match self.data()? {
            data if SECTIONS.contains(&data.name()) => data.children().try_for_each(|child| delete(cib, child)),
            data => delete(cib, data),
        }
    }
}

fn nothing_matches() -> ToolError {
    ToolError::no_such("nothing matches")
}

/// The document in a form that the tools of Pacemaker 2.1 understand, too.
fn for_old_tools(mut cib: Cib) -> Cib {
    set_own_schema(&mut cib, None);
    pengine_controller::core::use_old_option_names(&mut cib);
    let root = cib.root().element_id();
    cib.tree_mut().set(root, "validate-with", SCHEMA);
    cib.tree_mut().set(root, "crm_feature_set", FEATURE_SET);
    let states = cib.root().children_named("status").flat_map(ElementRef::children);
    let pending = states.filter(|state| state.attr("in_ccm").is_some_and(|since| since.parse::<i64>().is_ok()));
    for state in pending.map(ElementRef::element_id).collect::<Vec<_>>() {
        cib.tree_mut().set(state, "in_ccm", "true");
    }
    cib
}

/// Refuses an expression that could keep the host busy for hours, or overflow its stack. No tool needs such a one.
fn check_cost(expression: &str) -> Result<(), ToolError> {
    let (mut quote, mut depth, mut last) = (None, 0_usize, ' ');
    let mut is_cheap = expression.len() <= LONGEST_EXPRESSION;
    for letter in expression.chars() {
        match (quote, last, letter) {
            (Some(open), ..) => quote = quote.filter(|_| letter != open),
            (None, _, '\'' | '"') => quote = Some(letter),
            (None, _, '[' | '(') => depth += 1,
            (None, _, ']' | ')') => depth = depth.saturating_sub(1),
            // Other axes lead upwards or sideways, and a path from the root searches the document again for each element.
            (None, ':', ':') | (None, '.', '.') | (None, '-', '-') => is_cheap = false,
            (None, _, '/') if depth > 0 => is_cheap &= last.is_alphanumeric() || matches!(last, ']' | '*' | '.'),
            _ => {}
        }
        is_cheap &= depth <= 4;
        last = if letter.is_whitespace() && last == '-' { last } else { letter };
    }
    if is_cheap {
        Ok(())
    } else {
        Err(ToolError::usage("the XPath expression is too complex for a remote node; run it on a cluster node"))
    }
}
