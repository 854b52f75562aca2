//! Tests in which the parts of a core work together.
#![allow(clippy::unwrap_used)]

mod addresses;
pub(super) mod bench;
mod fenceable_nodes;
mod fencing;

use super::context::Context;
use super::{Core, CoreInput, CoreOutput, Document, Now, ResumeState, Settings, Takeover};
use bench::Coordinator;

type Bench = bench::Bench<Core>;

impl Coordinator for Core {
    fn take_over(settings: Settings, document: Document, resume: ResumeState, takeover: Takeover, now: Now) -> Self {
        Self::take_over(settings, document, resume, takeover, now)
    }

    fn react(&mut self, now: Now, input: CoreInput) -> Vec<CoreOutput> {
        self.react(now, input)
    }

    fn deadline(&self) -> Option<u64> {
        self.deadline()
    }

    fn context(&self) -> &Context {
        &self.context
    }

    fn transitions(&self) -> u32 {
        self.transitions()
    }
}
