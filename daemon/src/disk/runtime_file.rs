//! Small files for the next run of the daemon. A reboot removes them.

use std::marker::PhantomData;
use std::path::{Path, PathBuf};
use std::{fs, io};

use serde::Serialize;
use serde::de::DeserializeOwned;
use tracing::warn;

use super::folder::{self, Access, Durability};

/// The folder of these files, in the agents' folder. The daemon removes it after a reboot.
pub const RUNTIME_FOLDER: &str = "memory";

/// A file with one value.
#[derive(Debug)]
pub struct RuntimeFile<T> {
    folder: PathBuf,
    what: &'static str,
    kind: PhantomData<fn(&T)>,
}

impl<T: Serialize + DeserializeOwned + Default> RuntimeFile<T> {
    /// Opens and reads the file in the folder `agents`. `what` is its name, also in messages.
    ///
    /// # Errors
    ///
    /// The file can't be read, or its folder can't be created.
    pub fn open(agents: &Path, what: &'static str) -> io::Result<(Self, T)> {
        let file = Self { folder: agents.join(RUNTIME_FOLDER), what, kind: PhantomData };
        folder::create(&file.folder, Access::Owner)?;
        let path = file.folder.join(file.file());
        let kept = match fs::read(&path) {
            Ok(text) => serde_json::from_slice(&text).unwrap_or_else(|error| {
                warn!("{} can't be read, so the daemon begins without {what}: {error}", path.display());
                T::default()
            }),
            Err(error) if error.kind() == io::ErrorKind::NotFound => T::default(),
            Err(error) => return Err(error),
        };
        Ok((file, kept))
    }

    /// Keeps a value. When this returns, it survives the end of the daemon. If it can't be kept, the old one is removed,
    /// because a wrong value is worse than none.
    pub fn keep(&self, value: &T) {
        let text = serde_json::to_vec(value).map_err(io::Error::from);
        let kept = text.and_then(|text| folder::write(&self.folder, &self.file(), &[&text], Durability::Visible));
        if let Err(error) = kept {
            warn!("{} can't be kept for the next run of the daemon: {error}", self.what);
            if let Err(error) = folder::remove(&self.folder.join(self.file())) {
                warn!("the next run of the daemon may use outdated {}, because they can't be removed: {error}", self.what);
            }
        }
    }

    fn file(&self) -> String {
        format!("{}.json", self.what)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn a_saved_value_is_read_again_unless_it_is_damaged() {
        let folder = tempfile::tempdir().unwrap();
        let open = || RuntimeFile::<BTreeMap<String, String>>::open(folder.path(), "words").unwrap();
        let (file, none) = open();
        assert!(none.is_empty());
        let words = BTreeMap::from([("a".to_owned(), "b".to_owned())]);
        file.keep(&words);
        assert_eq!(open().1, words);
        fs::write(folder.path().join("memory/words.json"), "{").unwrap();
        assert!(open().1.is_empty());
    }
}
