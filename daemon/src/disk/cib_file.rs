//! The configuration file of the administrator. The daemon reads it at the first start, and again at SIGHUP.

use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine::agent::{MaskedValue, SecretNames};
use pengine::cib::EditableCib;
use pengine::cib::edit::add_first_stickiness;
use pengine::crm_language::{is_language, parse};
use pengine::{Cib, CibError, Excess, Settings};
use pengine_host::files::ReadError;

use super::folder::{self, Durability};
use super::store::Store;

/// The file in the store with the text that was read last.
const LAST_READ: &str = "last-read";

/// The first configuration of a daemon without a configuration file.
pub const EMPTY: &str = r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="0" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
</cib>
"#;

/// A configuration file, and whether its text was read before.
#[derive(Debug, Clone)]
pub struct CibFile {
    file: PathBuf,
    /// The folder of the store.
    folder: PathBuf,
}

/// Why there is no configuration.
#[derive(Debug, thiserror::Error)]
pub enum ConfigurationError {
    /// It is a copy without passwords, such as a reader gets.
    #[error("the configuration can't be used: {0}")]
    Masked(MaskedValue),
    /// The file can't be read.
    #[error("{}: {source}", file.display())]
    Unreadable {
        /// The file.
        file: PathBuf,
        /// What is wrong with it.
        source: ReadError,
    },
    /// It is in the configuration language, and has errors.
    #[error("{}: {errors}", file.display())]
    Invalid {
        /// The file.
        file: PathBuf,
        /// What is wrong with it.
        errors: String,
    },
    /// It is no CIB.
    #[error("{}: {source}", place.display())]
    NoCib {
        /// The file, or the folder of the store.
        place: PathBuf,
        /// What is wrong with it.
        source: CibError,
    },
    /// It is larger than pengine supports.
    #[error("the configuration can't be used: {0}")]
    PastLimit(#[from] Excess),
    /// It can't be saved.
    #[error("can't save the configuration in {}: {source}", folder.display())]
    NotSaved {
        /// The store.
        folder: PathBuf,
        /// What the system said.
        source: io::Error,
    },
}

impl CibFile {
    /// A configuration file for a store.
    #[must_use]
    pub fn new(file: PathBuf, store: &Store) -> Self {
        Self { file, folder: store.folder().to_owned() }
    }

    /// The file.
    #[must_use]
    pub fn file(&self) -> &Path {
        &self.file
    }

    /// The CIB in the file. A text in the configuration language becomes XML.
    ///
    /// # Errors
    ///
    /// [`ConfigurationError::Unreadable`] and [`ConfigurationError::Invalid`].
    pub fn read(&self) -> Result<String, ConfigurationError> {
        Self::read_at(&self.file)
    }

    /// The same for a file that belongs to no store.
    pub(crate) fn read_at(file: &Path) -> Result<String, ConfigurationError> {
        Self::read_with_form(file).map(|(xml, _)| xml)
    }

    /// The same, and whether the file is in the configuration language.
    fn read_with_form(file: &Path) -> Result<(String, bool), ConfigurationError> {
        let unreadable = |source| ConfigurationError::Unreadable { file: file.to_owned(), source };
        let text = pengine_host::files::read(file).map_err(unreadable)?;
        if !is_language(&text) {
            return Ok((text, false));
        }
        match parse(&text) {
            Ok((cib, _)) => Ok((cib.to_xml(), true)),
            Err(errors) => {
                let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
                Err(ConfigurationError::Invalid { file: file.to_owned(), errors: errors.join("; ") })
            }
        }
    }

    /// The text that was read last.
    ///
    /// # Errors
    ///
    /// [`ConfigurationError::Unreadable`].
    pub fn last_read(&self) -> Result<String, ConfigurationError> {
        let file = self.folder.join(LAST_READ);
        fs::read_to_string(&file).map_err(|error| ConfigurationError::Unreadable { file, source: error.into() })
    }

    fn was_ever_read(&self) -> bool {
        self.folder.join(LAST_READ).exists()
    }

    /// Remembers that a text was read.
    ///
    /// # Errors
    ///
    /// The system's error.
    pub fn remember(&self, text: &str) -> io::Result<()> {
        folder::write(&self.folder, LAST_READ, &[text.as_bytes()], Durability::Visible)?;
        Ok(())
    }
}

/// The configuration for the start: the saved one, or else the one in a file, or else `empty`. It is saved afterwards.
///
/// # Errors
///
/// [`ConfigurationError`].
pub fn first_configuration(
    store: &mut Store,
    saved: Option<String>,
    file: Option<&CibFile>,
    empty: &str,
) -> Result<Cib, ConfigurationError> {
    let parse = |text: String, place: &Path| {
        pengine_controller::core::parse_noting_schema(text)
            .map_err(|source| ConfigurationError::NoCib { place: place.to_owned(), source })
    };
    if let Some(text) = saved {
        // The file is ignored this time, so its text must not count as new at the next SIGHUP.
        if let Some(file) = file.filter(|file| !file.was_ever_read()) {
            let kept = file.read().map(|text| file.remember(&text));
            drop(kept);
        }
        return parse(text, store.folder());
    }
    // XML comes from a cluster that exists, or from a program that means what it says.
    let (read, is_new) = match file {
        Some(file) => CibFile::read_with_form(&file.file)?,
        None => (empty.to_owned(), empty == EMPTY),
    };
    let text = if is_new { of_new_cluster(&read, store.folder())? } else { read.clone() };
    let cib = parse(text.clone(), file.map_or(store.folder(), CibFile::file))?;
    SecretNames::check_unmasked(cib.root()).map_err(ConfigurationError::Masked)?;
    // Only a new configuration is judged. A saved one has to open, so that it can be repaired.
    cib.check_limits(&Settings { now: jiff::Timestamp::now().as_second(), ..Settings::default() })?;
    let kept = store.save(&text).and_then(|()| file.map_or(Ok(()), |file| file.remember(&read)));
    kept.map_err(|source| ConfigurationError::NotSaved { folder: store.folder().to_owned(), source })?;
    Ok(cib)
}

/// A configuration with the defaults that only a new cluster gets.
fn of_new_cluster(xml: &str, place: &Path) -> Result<String, ConfigurationError> {
    let mut cib = EditableCib::parse(xml).map_err(|source| ConfigurationError::NoCib { place: place.to_owned(), source })?;
    add_first_stickiness(&mut cib);
    Ok(cib.to_xml())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const ONE: &str = r#"<cib validate-with="none" epoch="1"/>"#;
    const TWO: &str = r#"<cib validate-with="none" epoch="2"/>"#;

    fn epoch(cib: &Cib) -> Option<String> {
        cib.root().attr("epoch").map(str::to_owned)
    }

    #[test]
    fn an_initial_file_is_read_only_once() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cib.xml.bz2");
        for (text, is_news) in [(ONE, false), (TWO, true)] {
            fs::write(&path, pengine_host::files::pack_bzip2(text).unwrap()).unwrap();
            let (mut store, loaded) = Store::open(folder.path(), 10).unwrap();
            let file = CibFile::new(path.clone(), &store);
            let cib = first_configuration(&mut store, loaded.document, Some(&file), EMPTY).unwrap();
            assert_eq!(epoch(&cib).as_deref(), Some("1"), "with a file of {text}");
            assert_eq!(file.last_read().unwrap() != file.read().unwrap(), is_news);
        }
    }

    #[test]
    fn without_a_file_the_first_configuration_is_empty_and_saved() {
        let folder = tempfile::tempdir().unwrap();
        let (mut store, loaded) = Store::open(folder.path(), 10).unwrap();
        let cib = first_configuration(&mut store, loaded.document, None, EMPTY).unwrap();
        assert!(cib.resources().is_some_and(|resources| resources.children().next().is_none()));
        assert!(Store::open(folder.path(), 10).unwrap().1.document.unwrap().contains(r#"name="resource-stickiness" value="1""#));
    }

    #[test]
    fn only_a_new_cluster_without_a_stickiness_gets_one() {
        let count = |saved: Option<&str>, text: &str| {
            let folder = tempfile::tempdir().unwrap();
            let path = folder.path().join("first");
            fs::write(&path, text).unwrap();
            let (mut store, _) = Store::open(folder.path(), 10).unwrap();
            let file = CibFile::new(path, &store);
            let cib = first_configuration(&mut store, saved.map(str::to_owned), Some(&file), EMPTY).unwrap();
            cib.to_xml().matches(r#"name="resource-stickiness""#).count()
        };
        assert_eq!([count(None, "primitive web apache"), count(None, "rsc_defaults resource-stickiness=0")], [1, 1]);
        let existing = [count(Some(EMPTY), "primitive web apache"), count(None, "property dc-version=2.1.5"), count(None, ONE)];
        assert_eq!(existing, [0; 3]);
    }

    #[test]
    fn a_file_that_is_no_cib_is_not_taken() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("cib.xml");
        fs::write(&file, "<html/>").unwrap();
        let (mut store, loaded) = Store::open(folder.path(), 10).unwrap();
        let source = CibFile::new(file, &store);
        let error = first_configuration(&mut store, loaded.document, Some(&source), EMPTY).unwrap_err();
        assert!(matches!(error, ConfigurationError::NoCib { .. }), "{error}");
        assert_eq!(Store::open(folder.path(), 10).unwrap().1.document, None);
    }

    #[test]
    fn a_text_in_the_configuration_language_becomes_xml() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("web.crm");
        let (store, _) = Store::open(folder.path(), 10).unwrap();
        let file = CibFile::new(path.clone(), &store);
        fs::write(&path, "primitive web apache\n").unwrap();
        assert!(file.read().unwrap().contains("<primitive id=\"web\""));
        fs::write(&path, "primitive web apache\ngroup all wbe\n").unwrap();
        let error = file.read().unwrap_err().to_string();
        assert!(error.contains("line 2, column 11: there is no resource 'wbe'"), "{error}");
    }
}
