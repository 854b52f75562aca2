//! The secrets of all resources. A service that uses another one may print its password.

use std::sync::{Mutex, MutexGuard, PoisonError};

use pengine::Cib;
use pengine::agent::SecretValues;

/// Nothing is forgotten, because a service may run with its former password for long.
#[derive(Debug, Default)]
pub(super) struct KnownSecrets(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    all: SecretValues,
    /// The newest configuration, until a call needs its secrets. Many changes may come in a row.
    unread: Option<String>,
}

impl KnownSecrets {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn note_configuration(&self, xml: String) {
        self.state().unread = Some(xml);
    }

    /// The secrets of a call, with all others. Only calls tell the stored secrets and those that an agent marks as private.
    pub(super) fn beside(&self, own: SecretValues) -> SecretValues {
        let mut state = self.state();
        match state.unread.take().map(|xml| Cib::parse(&xml)) {
            Some(Ok(cib)) => state.all.learn(&SecretValues::in_document(cib.root())),
            Some(Err(error)) => tracing::warn!("the passwords of the configuration can't be found to mask them: {error}"),
            None => {}
        }
        state.all.learn(&own);
        own.beside(&state.all)
    }
}
