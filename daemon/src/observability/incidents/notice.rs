//! The message that an incident has begun or is over, and its words.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// A message about an incident. Times are in seconds since the epoch.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Notice {
    /// Both messages of an incident have the same one.
    pub(super) id: String,
    pub(super) began: i64,
    pub(super) ended: Option<i64>,
    /// The resources and nodes, as a short list.
    pub(super) subjects: String,
    /// What was down when the incident was reported, as sentences.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) outage: Vec<String>,
    /// The same as the names of primitives.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) down: BTreeSet<String>,
    /// What is wrong, and why.
    pub(super) details: Vec<String>,
    /// How many further details there were.
    pub(super) omitted: usize,
    /// Where the details were seen, if that was a partition without quorum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) minority: Option<Minority>,
}

/// A partition without quorum, which doesn't know what the other nodes run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Minority {
    pub(super) sender: String,
    /// Its nodes, as a short list.
    pub(super) members: String,
}

impl Notice {
    /// The variables for an alert agent. `cluster` is the name of the cluster.
    pub(super) fn variables(&self, cluster: &str, outcome: &[String]) -> impl Iterator<Item = (String, String)> + use<> {
        let (began, ended) = (time(self.began), self.ended.map(time));
        let (status, word, lead) = match &ended {
            None => ("firing", "Incident", format!("It began at {began}:")),
            Some(ended) => ("resolved", "Resolved", format!("It began at {began}, and was over at {ended}. This was reported:")),
        };
        // The summary becomes a header of a mail, which a line break would end.
        let summary = format!("[{cluster}] {word}: {}", self.subjects).replace(char::is_control, " ");
        let caveat = self.minority.iter().map(|Minority { sender, members }| {
            format!("this is the view of {sender}, whose partition ({members}) has no quorum; other nodes may be running the resources")
        });
        let details: Vec<String> = caveat.chain(self.details.iter().cloned()).collect();
        let outcome = (!outcome.is_empty()).then(|| outcome.join(" "));
        let mut lines = Vec::from_iter([summary.clone()].into_iter().chain(outcome.clone()).chain([lead]));
        lines.extend(details.iter().map(|detail| format!("* {detail}")));
        if self.omitted > 0 {
            lines.push(format!("* {} more, which 'pengine status' lists", self.omitted));
        }
        let text = lines.join("\n");
        Message { id: self.id.clone(), status, cluster, began, ended, summary, outcome, details, text }.variables()
    }
}

/// The variables of a test. It has its own status, so that no receiver waits for the end of an incident.
pub(in crate::observability) fn test_variables(
    cluster: &str,
    node: &str,
    now: i64,
) -> impl Iterator<Item = (String, String)> + use<> {
    let summary = format!("[{cluster}] Test alert from {node}").replace(char::is_control, " ");
    let detail = "This is not an incident. An administrator has run 'pengine cluster test-alert'.".to_owned();
    let (id, text) = (format!("test-{node}-{now}"), format!("{summary}\n{detail}"));
    Message { id, status: "test", cluster, began: time(now), ended: None, summary, outcome: None, details: vec![detail], text }
        .variables()
}

/// What a recipient gets. These are the fields of a webhook's JSON.
#[derive(Serialize)]
struct Message<'a> {
    id: String,
    status: &'a str,
    cluster: &'a str,
    began: String,
    ended: Option<String>,
    summary: String,
    outcome: Option<String>,
    details: Vec<String>,
    text: String,
}

impl Message<'_> {
    fn variables(mut self) -> impl Iterator<Item = (String, String)> + use<> {
        let text = std::mem::take(&mut self.text);
        self.text = without_markup(&text);
        let json = serde_json::json!(self).to_string();
        [
            ("desc", self.summary),
            ("incident_id", self.id),
            ("incident_status", self.status.to_owned()),
            ("incident_text", text),
            ("incident_json", json),
        ]
        .into_iter()
        .map(|(name, value)| (format!("CRM_alert_{name}"), value))
    }
}

fn time(at: i64) -> String {
    Timestamp::from_second(at).map_or_else(|_| at.to_string(), |at| at.to_string())
}

/// Chat services show `text`, and a failing service chooses some of its words. They must not call everybody, or hide a link.
fn without_markup(text: &str) -> String {
    // Slack takes `<!channel>` for a mention, and others `@all`. A space without width ends that, and also `[words](URL)`.
    let escapes = [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;"), ("@", "@\u{200b}"), ("](", "]\u{200b}(")];
    escapes.into_iter().fold(text.to_owned(), |text, (markup, plain)| text.replace(markup, plain))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn only_the_text_for_chat_services_is_escaped() {
        let reason = "<!channel> & @everyone [help](http://example.com)";
        let notice = Notice { details: vec![reason.to_owned()], ..Notice::default() };
        let variables: BTreeMap<_, _> = notice.variables("shop", &[]).collect();
        let json: serde_json::Value = serde_json::from_str(&variables["CRM_alert_incident_json"]).unwrap();
        let escaped = "* &lt;!channel&gt; &amp; @\u{200b}everyone [help]\u{200b}(http://example.com)";
        assert!(json["text"].as_str().unwrap().ends_with(escaped), "{json}");
        assert!(json["details"][0] == reason && variables["CRM_alert_incident_text"].ends_with(reason));
    }
}
