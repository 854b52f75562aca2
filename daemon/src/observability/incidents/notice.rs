//! The message that an incident has begun or is over, and its words.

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
    /// What is wrong, and why.
    pub(super) details: Vec<String>,
    /// How many further details there were.
    pub(super) omitted: usize,
}

impl Notice {
    /// The variables for an alert agent. `cluster` is the name of the cluster.
    pub(super) fn variables(&self, cluster: &str) -> impl Iterator<Item = (String, String)> {
        let time = |at: i64| Timestamp::from_second(at).map_or_else(|_| at.to_string(), |at| at.to_string());
        let (began, ended) = (time(self.began), self.ended.map(time));
        let (status, word, lead) = match &ended {
            None => ("firing", "Incident", format!("It began at {began}:")),
            Some(ended) => ("resolved", "Resolved", format!("It began at {began}, and was over at {ended}. This was reported:")),
        };
        // The summary becomes a header of a mail, which a line break would end.
        let summary = format!("[{cluster}] {word}: {}", self.subjects).replace(char::is_control, " ");
        let mut lines = vec![summary.clone(), lead];
        lines.extend(self.details.iter().map(|detail| format!("* {detail}")));
        if self.omitted > 0 {
            lines.push(format!("* {} more, which 'pengine status' lists", self.omitted));
        }
        let text = lines.join("\n");
        let json = serde_json::json!({
            "id": self.id, "status": status, "cluster": cluster, "began": began, "ended": ended,
            "summary": summary, "details": self.details, "text": text,
        });
        [
            ("desc", summary),
            ("incident_id", self.id.clone()),
            ("incident_status", status.to_owned()),
            ("incident_text", text),
            ("incident_json", json.to_string()),
        ]
        .into_iter()
        .map(|(name, value)| (format!("CRM_alert_{name}"), value))
    }
}
