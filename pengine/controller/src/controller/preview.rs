//! Tries a change on a copy of the controller.

use pengine::transition::Work;

use super::clients::own_call;
use super::{Change, Controller, Error, Status};
use crate::core::Rehearsal;

/// What a change leads to if all its jobs succeed, and nothing else happens. Promotion scores stay as they are.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Preview {
    /// The work that is still to come, in a possible order, without monitors.
    pub work: Vec<Work>,
    /// The state after that.
    pub status: Status,
}

impl Controller {
    /// Makes a change on a copy of the controller, and runs that until it has settled.
    ///
    /// # Errors
    ///
    /// The controller would refuse the change, at once or later.
    pub fn preview(&self, change: &Change) -> Result<Preview, Error> {
        let call = own_call(self.state.ask_for(change.clone())?);
        let mut rehearsal = Rehearsal::of(&self.state.core).following_nodes().keeping_attributes();
        rehearsal.call(call).map_err(Error::of)?;
        Ok(Preview { status: Status::of(&rehearsal.core), work: rehearsal.work })
    }
}
