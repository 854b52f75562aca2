//! What a practice cluster begins with.

use std::path::{Path, PathBuf};

use pengine::cib::EditableCib;
use pengine::cib::edit::add_first_stickiness;
use pengine::crm_language::{LoadMode, LoadOptions, is_language, load, parse};
use pengine::{Cib, Settings, Snapshot};

use crate::past::Past;

const EXAMPLE: &str = include_str!("example.crm");

/// Why a file has no configuration to practise with.
#[derive(Debug, thiserror::Error)]
#[error("{}", reasons.iter().map(|reason| format!("{}: {reason}", file.display())).collect::<Vec<_>>().join("\n"))]
pub struct FileError {
    file: PathBuf,
    reasons: Vec<String>,
}

/// The configuration of a practice cluster, and what has happened before it opens.
#[derive(Debug)]
pub struct Setup {
    pub(crate) cib: Cib,
    pub(crate) past: Past,
}

impl Setup {
    /// A configuration in a file: a CIB, or a text in the language of `crm configure`. Nothing has happened yet.
    ///
    /// # Errors
    ///
    /// [`FileError`].
    pub fn read(file: &Path) -> Result<Self, FileError> {
        let text =
            pengine_host::files::read(file).map(pengine::crm_language::pasted::tidy).map_err(|error| vec![error.to_string()]);
        let cib = text.and_then(cib_of).map_err(|reasons| FileError { file: file.to_owned(), reasons })?;
        Ok(Self { cib, past: Past::None })
    }

    /// Three nodes with a web server, a database and a mail server. They have had failures, and people have changed them.
    ///
    /// # Errors
    ///
    /// None in practice, because the text is part of the program.
    pub fn example() -> Result<Self, FileError> {
        let cib = cib_of(EXAMPLE.to_owned()).map_err(|reasons| FileError { file: "the example".into(), reasons })?;
        Ok(Self { cib, past: Past::FailuresAndChanges })
    }

    /// The same cluster after a service and a node have failed, and were mended. A large cluster would take too long for that.
    #[must_use]
    pub fn with_failures(self) -> Self {
        Self { past: Past::failures_if_small(&self.cib), ..self }
    }
}

fn cib_of(text: String) -> Result<Cib, Vec<String>> {
    let xml = if is_language(&text) {
        let (mut cib, _) = parse(&text).map_err(|errors| errors.iter().map(ToString::to_string).collect::<Vec<_>>())?;
        add_first_stickiness(&mut cib);
        cib.to_xml()
    } else {
        text
    };
    let cib = Cib::parse(xml).map_err(|error| vec![error.to_string()])?;
    cib.check_limits(&Settings::default()).map_err(|excess| vec![excess.to_string()])?;
    if cib.section("nodes").is_some_and(|nodes| nodes.children().next().is_some()) { Ok(cib) } else { completed(&cib) }
}

/// A configuration without nodes is a part of one, as guides print it. It gets nodes, and a fence device if it needs one.
fn completed(part: &Cib) -> Result<Cib, Vec<String>> {
    let mut text = "node alice\nnode bob\nnode carol\n".to_owned();
    if Snapshot::read(part, &Settings::default()).misses_fence_device() {
        text += "primitive practice-power stonith:fence_dummy params pcmk_host_list=\"alice bob carol\"\n";
    }
    let mut cib = EditableCib::parse(&part.to_xml()).map_err(|error| vec![error.to_string()])?;
    load(&mut cib, &text, &LoadOptions::new(LoadMode::Add))
        .map_err(|errors| Vec::from_iter(errors.iter().map(ToString::to_string)))?;
    Cib::parse(cib.to_xml()).map_err(|error| vec![error.to_string()])
}
