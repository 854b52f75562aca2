//! The language of `crm configure`: reads a text into a CIB, and writes a CIB as text.
//!
//! ```
//! # use pengine_engine as pengine;
//! use pengine::cib::EditableCib;
//! use pengine::crm_language::{LoadMode, LoadOptions, WriteOptions, load, write};
//!
//! let mut cib = EditableCib::empty("pacemaker-4.0");
//! let text = "primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s";
//! load(&mut cib, text, &LoadOptions::new(LoadMode::Update)).map_err(|errors| errors[0].clone())?;
//! assert_eq!(write(&cib, &WriteOptions::default()), "primitive vip IPaddr2 \\\n\tparams ip=192.0.2.10 \\\n\top monitor interval=10s\n");
//! # Ok::<(), pengine::crm_language::LanguageError>(())
//! ```
//!
//! The behaviour is described in `docs/behaviour/14-crm-language.md`. Comments name its rules, such as LANG-1.

mod command;
mod dialect;
mod difference;
mod document;
// Only the programs of this project need it.
#[allow(missing_docs)]
pub mod draft;
mod edit;
mod error;
mod load;
mod modgroup;
pub mod pasted;
mod prompts;
mod read;
mod scores;
mod script;
mod shortcuts;
#[cfg(test)]
mod tests;
mod words;
mod write;

pub use dialect::Dialect;
pub use difference::{ChangeKind, CommandChange, difference, difference_hiding, difference_in_settings, have_same_settings};
pub use document::{is_language, parse, put_nodes_online};
pub use edit::{EditError, add_advised_monitors, element, leaves_unmonitored, names_monitor, remove, rename, set_value, value};
pub use error::{Choice, ErrorKind, Expected, LanguageError, Problem};
pub use load::{LoadMode, LoadOptions, load};
pub use modgroup::{GroupChange, modgroup};
pub use words::quote_word;
pub use write::{WriteOptions, write, write_hiding};

use crate::base::spelling;

/// The name that is most similar to a word, if any is similar enough.
fn nearest<'n>(word: &str, names: impl Iterator<Item = &'n str>) -> Option<String> {
    spelling::nearest(word, names).map(str::to_owned)
}
