//! The section with the plan: each node and service before and after the transition, and what is planned for it.
//!
//! The search of the page finds the names of nodes in `<i>`, and actions and states in `<b>`.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Write;

use crate::analysis::interruption::Interruption;
use crate::cib::Escaped;
use crate::report::document::{NodeAction, NodeStatus, NodeVerb, ResourceAction};

use super::nodes::{Node, SWITCH_ON, condition};
use super::services::{FAILED, Places, Service};

/// For how long each resource is away.
type Absences<'r> = HashMap<&'r str, String>;

pub(super) fn section(nodes: &[Node<'_>], services: &[Service<'_>], interruptions: &[Interruption]) -> String {
    let mut absences = Absences::new();
    for interruption in interruptions {
        let Some(text) = interruption.to_text() else { continue };
        let _ = write!(absences.entry(&interruption.resource).or_default(), ", {text}");
    }
    let mut page = String::from("<section id=\"plan\">\n<h2>Plan</h2>\n");
    table(&mut page, "Nodes", "Node", nodes, node_row);
    table(&mut page, "Services", "Service", services, |page, service| service_row(page, service, &absences));
    page + "</section>\n"
}

fn table<T>(page: &mut String, title: &str, kind: &str, entries: &[T], row: impl Fn(&mut String, &T)) {
    let _ = writeln!(page, "<h3>{title}</h3>");
    if entries.is_empty() {
        page.push_str("<p>There are none.</p>\n");
        return;
    }
    let _ = write!(
        page,
        "<table class=\"plan list\">\n<thead><tr><th scope=\"col\">{kind}</th><th scope=\"col\">Before</th><th scope=\"col\">After</th>\
         <th scope=\"col\">Planned action and reason</th></tr></thead>\n<tbody>\n"
    );
    entries.iter().for_each(|entry| row(page, entry));
    page.push_str("</tbody>\n</table>\n");
}

/// Begins a row. Rows without a change have a class, so that the page can hide them.
fn begin_row(page: &mut String, changes: bool, name: &str) {
    let class = if changes { "" } else { " class=\"same\"" };
    let _ = write!(page, "<tr{class}><th scope=\"row\">{name}");
}

fn node_row(page: &mut String, node: &Node<'_>) {
    begin_row(page, node.changes(), &format!("<i>{}</i>", Escaped(node.name)));
    page.push_str("</th>");
    for status in [node.before, node.after] {
        let _ = write!(page, "<td>{}</td>", status.map(node_state).unwrap_or_default());
    }
    let actions: Vec<String> = node.actions.iter().map(|action| node_action(action)).collect();
    let _ = writeln!(page, "<td>{}</td></tr>", actions.join("<br>"));
}

fn node_state(node: &NodeStatus) -> String {
    let condition = condition(node);
    let class = match condition {
        "online" => "good",
        "unclean" | "offline" => "bad",
        _ => "notable",
    };
    let services = match node.resources_running {
        0 => "no services".to_owned(),
        1 => "1 service".to_owned(),
        count => format!("{count} services"),
    };
    format!("<b class=\"{class}\">{condition}</b> <small>{services}</small>")
}

fn node_action(action: &NodeAction) -> String {
    let reason = Escaped(&action.reason.text);
    match (action.action, action.fencing.as_deref().unwrap_or_default()) {
        (NodeVerb::Fence, SWITCH_ON) => format!("<b>Unfence</b>: {reason}"),
        (NodeVerb::Fence, how) => format!("<b class=\"fence\">Fence</b> ({}): {reason}", Escaped(how)),
        (NodeVerb::Shutdown, _) => format!("<b>Shut down</b>: {reason}"),
    }
}

fn service_row(page: &mut String, service: &Service<'_>, absences: &Absences<'_>) {
    begin_row(page, service.changes(), &Escaped(service.name).to_string());
    if let Some(collective) = service.collective {
        let _ = write!(page, " <small>in {}</small>", Escaped(collective));
    }
    if let Some(restriction) = service.restriction {
        let _ = write!(page, " <small><b>{restriction}</b></small>");
    }
    page.push_str("</th>");
    for (places, others) in [(&service.before, &service.after), (&service.after, &service.before)] {
        let _ = write!(page, "<td>{}</td>", service_states(places, others));
    }
    let actions: Vec<String> = service.actions.iter().map(|action| service_action(action, absences)).collect();
    let _ = writeln!(page, "<td>{}</td></tr>", actions.join("<br>"));
}

/// Lists the nodes for each state. Those that differ from the other moment come first, and are marked.
fn service_states(places: &Places<'_>, others: &Places<'_>) -> String {
    if places.is_empty() {
        return "<b>Stopped</b>".to_owned();
    }
    let mut states: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    let (same, new): (Vec<_>, Vec<_>) = places.iter().partition(|(node, state)| others.get(*node) == Some(state));
    for (places, class) in [(new, " class=\"new\""), (same, "")] {
        for (node, state) in places {
            states.entry(state).or_default().push(format!("<i{class}>{}</i>", Escaped(node)));
        }
    }
    let states = states.into_iter().map(|(state, nodes)| {
        let class = if state == FAILED { "bad" } else { "good" };
        format!("<b class=\"{class}\">{state}</b> {}", nodes.join(", "))
    });
    states.collect::<Vec<String>>().join("<br>")
}

fn service_action(action: &ResourceAction, absences: &Absences<'_>) -> String {
    let mut line = format!("<b>{}</b>", action.action.as_str());
    if action.promotes_besides() {
        line += " and <b>Promote</b>";
    }
    match (&action.origin, &action.destination) {
        (Some(from), Some(to)) if from != to => {
            let _ = write!(line, " from <i>{}</i> to <i>{}</i>", Escaped(from), Escaped(to));
        }
        (_, Some(at)) | (Some(at), None) => {
            let _ = write!(line, " on <i>{}</i>", Escaped(at));
        }
        (None, None) => {}
    }
    if let Some(absence) = absences.get(action.resource.as_str()) {
        line.push_str(absence);
    }
    if action.blocked {
        line.push_str(" <strong>(can't be done)</strong>");
    }
    if let Some(reason) = &action.reason {
        let _ = write!(line, ": {}", Escaped(&reason.text));
    }
    line
}
