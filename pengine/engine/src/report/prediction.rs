//! What a prediction has to say beyond its outcome.

use crate::analysis::audit::situation::Prediction;

impl Prediction {
    /// A sentence for each failure that the cluster doesn't react to.
    #[must_use]
    pub fn unnoticed_text(&self) -> Vec<String> {
        let sentence = |(name, node): &(String, String)| {
            format!(
                "The cluster would take {name} on {node} for healthy, and not recover it. That happens in maintenance, \
                 without a monitor for its role, and with on-fail=ignore."
            )
        };
        self.unnoticed.iter().map(sentence).collect()
    }
}
