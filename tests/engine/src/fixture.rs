//! Fixtures: small clusters with their expected outputs.
#![allow(clippy::panic)]

use std::fs;
use std::path::{Path, PathBuf};

use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings};

use crate::REAL_NOW;

/// A folder of `fixtures/`.
#[derive(Debug, Clone)]
pub struct Fixture {
    /// The name of the folder.
    pub name: String,
    /// The folder.
    pub folder: PathBuf,
}

impl Fixture {
    /// The folder with all fixtures.
    #[must_use]
    pub fn root() -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures")
    }

    /// The fixture with this name.
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), folder: Self::root().join(name) }
    }

    /// All fixtures, sorted by name.
    ///
    /// # Panics
    ///
    /// If their folder can't be read.
    #[must_use]
    pub fn all() -> Vec<Self> {
        let entries = fs::read_dir(Self::root()).unwrap_or_else(|error| panic!("{}: {error}", Self::root().display()));
        let folders = entries.flatten().filter(|entry| entry.path().is_dir());
        let mut names: Vec<String> = folders.filter_map(|entry| entry.file_name().into_string().ok()).collect();
        names.sort();
        names.iter().map(|name| Self::named(name)).collect()
    }

    /// Reads a file of the fixture.
    ///
    /// # Panics
    ///
    /// If the file can't be read.
    #[must_use]
    pub fn text(&self, file: &str) -> String {
        let path = self.folder.join(file);
        fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    }

    /// Reads the CIB of the fixture, with settings for its time.
    ///
    /// # Panics
    ///
    /// If the CIB can't be read.
    #[must_use]
    pub fn cib(&self) -> (Cib, Settings) {
        let cib = Cib::parse(self.text("cib.xml")).unwrap_or_else(|error| panic!("{}: {error}", self.name));
        let now = EffectiveTime::of(&cib, None, REAL_NOW).now;
        (cib, Settings { now, sanitized: true, ..Settings::default() })
    }
}
