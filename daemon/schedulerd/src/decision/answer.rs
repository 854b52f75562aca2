//! The text of an answer (SVC-32, SVC-33).

use std::fmt::Write as _;
use std::path::Path;

use pengine::Severity;
use pengine::cib::Escaped;
use pengine_host::pacemaker::Series;

use super::decide::Decision;
use crate::envelope::Envelope;

/// The parts of an answer.
#[derive(Debug)]
pub struct Answer<'a> {
    /// The envelope of the request.
    pub request: &'a Envelope,
    /// The plan.
    pub decision: &'a Decision,
    /// The file of the saved input.
    pub saved: Option<&'a Path>,
}

impl Answer<'_> {
    /// Returns the XML element.
    pub fn to_xml(&self) -> String {
        let mut text = String::with_capacity(self.decision.graph.len() + 1000);
        text.push_str("<message");
        let mut put = |name: &str, value: &str| {
            // Writing into a string can't fail.
            let _ = write!(text, " {name}=\"{}\"", Escaped(value));
        };
        put("origin", "pengine-schedulerd");
        put("subt", "response");
        for name in ["t", "version", "reference", "crm_task"] {
            put(name, self.request.get(name).unwrap_or_default());
        }
        put("crm_sys_to", self.request.get("crm_sys_from").unwrap_or_default());
        put("crm_sys_from", self.request.get("crm_sys_to").unwrap_or_default());
        if let Some(source) = self.request.get("src") {
            put("crm_host_to", source);
        }
        if let Some(saved) = self.saved {
            put("crm-tgraph-in", &saved.display().to_string());
        }
        // Controllers up to 2.1 read these.
        let Decision { graph, series, .. } = self.decision;
        let number = |is_so| if is_so { "1" } else { "0" };
        put("graph-errors", number(*series == Series::Error));
        put("graph-warnings", number(*series == Series::Warning));
        put("config-errors", number(self.decision.has(Severity::Error)));
        put("config-warnings", number(self.decision.has(Severity::Warning)));
        text.push_str("><crm_xml>");
        write_graph(&mut text, graph);
        text.push_str("</crm_xml></message>");
        text
    }
}

/// Writes a graph without indentation, and with the old name of the time limit for fencing.
fn write_graph(out: &mut String, graph: &str) {
    const NEW: &str = " fencing-timeout=\"";
    const OLD: &str = " stonith-timeout=\"";
    // Line feeds in values are escaped, so each line begins with a tag.
    let mut lines = graph.lines().map(str::trim_start).skip_while(|line| line.starts_with("<?"));
    let root = lines.next().unwrap_or_default();
    let value = |name: &str| root.split_once(name).and_then(|(_, rest)| rest.split_once('"')).map(|(value, _)| value);
    let missing = match (value(NEW), value(OLD)) {
        (Some(timeout), None) => format!("{OLD}{timeout}\""),
        (None, Some(timeout)) => format!("{NEW}{timeout}\""),
        _ => String::new(),
    };
    let name_end = root.find([' ', '/', '>']).unwrap_or(root.len());
    out.push_str(&root[..name_end]);
    out.push_str(&missing);
    out.push_str(&root[name_end..]);
    lines.for_each(|line| out.push_str(line));
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_answer_repeats_what_the_controller_looks_for() {
        let request = r#"<m t="crmd" subt="request" version="3.0" reference="pe_calc-dc-1" crm_task="pe_calc" crm_sys_to="pengine" crm_sys_from="dc" src="a&amp;b">"#;
        let decision = Decision {
            graph: "<transition_graph fencing-timeout=\"60s\">\n  <synapse id=\"0\"/>\n</transition_graph>\n".to_owned(),
            series: Series::Warning,
            problems: vec![(Severity::Error, String::new())],
            actions: Vec::new(),
            most_inputs: None,
        };
        let request = Envelope::read(request).unwrap();
        let answer = Answer { request: &request, decision: &decision, saved: Some(Path::new("/x/pe-warn-1.bz2")) };
        assert_eq!(
            answer.to_xml(),
            "<message origin=\"pengine-schedulerd\" subt=\"response\" t=\"crmd\" version=\"3.0\" reference=\"pe_calc-dc-1\" \
             crm_task=\"pe_calc\" crm_sys_to=\"dc\" crm_sys_from=\"pengine\" crm_host_to=\"a&amp;b\" \
             crm-tgraph-in=\"/x/pe-warn-1.bz2\" graph-errors=\"0\" graph-warnings=\"1\" config-errors=\"1\" \
             config-warnings=\"0\"><crm_xml><transition_graph stonith-timeout=\"60s\" fencing-timeout=\"60s\">\
             <synapse id=\"0\"/></transition_graph></crm_xml></message>"
        );
    }
}
