//! Makes sure that each request of a person is in a saved input of its own, also if no action follows from it.

use pengine::history::Requested;
use pengine_control::Version;
use serde::{Deserialize, Serialize};

use super::{Core, RequestSource};

/// The number that an input has in place of a transition's, if none was planned from it.
pub const NO_TRANSITION: u32 = 0;

/// What the saved inputs lack.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct RequestRecord {
    /// The request that no input has yet: the values of [`Requested::ATTRIBUTES`].
    waiting: Option<[String; 4]>,
    /// The node that this request has confirmed to be off.
    #[serde(default)]
    confirmed_off: Option<String>,
    /// The configuration of the last input.
    last: Option<Version>,
}

impl RequestRecord {
    /// Takes the attributes for the next input, which has this version.
    pub(super) fn take(&mut self, version: Version) -> Vec<(&'static str, String)> {
        self.last = Some(Version { num_updates: 0, ..version });
        let request = self.waiting.take().into_iter().flat_map(|values| Requested::ATTRIBUTES.into_iter().zip(values));
        request.chain(self.confirmed_off.take().map(|node| (Requested::CONFIRMED_OFF, node))).collect()
    }

    pub(super) fn note_confirmation(&mut self, node: &str) {
        self.confirmed_off = Some(node.to_owned());
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.waiting.is_some()
    }
}

impl Core {
    /// Must come before a request takes effect. The input after it then differs from the one before it only by this request.
    pub(super) fn record_state_before(&mut self, source: &RequestSource) {
        let has_unrecorded_change = self.requested.last != Some(Version { num_updates: 0, ..self.document.version() });
        if self.requested.is_waiting() || source.author.is_some() && has_unrecorded_change {
            self.keep_input(NO_TRANSITION, None);
        }
    }

    /// Notes a request that has just taken effect, for the input of the next decision.
    pub(super) fn record_request(&mut self, source: &RequestSource, what: String) {
        let node = source.node.as_ref().unwrap_or(&self.settings.node);
        let author = source.author.as_ref().filter(|_| self.keeps_inputs);
        self.requested.waiting = author.map(|author| [what, author.user.clone(), author.client.clone(), node.clone()]);
    }
}
