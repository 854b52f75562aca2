//! Replaces the data by a copy from the primary. The old data stays usable until the copy is complete.
//!
//! The new data directory is made beside the old one. A tablespace or a linked `pg_wal` may be a volume of its own, so its copy is made
//! in a directory inside it, and is then moved up.

use std::collections::BTreeMap;
use std::fs::{self, DirBuilder};
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, symlink};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use super::Order;
use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::{Instance, RESERVE};
use crate::program::output;
use crate::server::status::tablespaces;
use crate::state_file::{Data, StateFile};

/// The endings of the directories. The next copy deletes what is `OLD`, and nothing deletes what is `KEPT`.
const NEW: &str = "pengine-new";
const OLD: &str = "pengine-old";
const KEPT: &str = "pengine-kept";
/// PostgreSQL gives lower numbers only to what `initdb` makes.
const FIRST_USER_OID: u32 = 16384;

/// A directory to which the data directory has a link.
#[derive(Debug)]
struct Volume {
    link: PathBuf,
    location: PathBuf,
    is_wal: bool,
}

pub(crate) fn old_copy(instance: &Instance) -> PathBuf {
    files::with_suffix(&instance.datadir, OLD)
}

/// Whether anybody has made a database or a table. What doesn't look like a data directory counts as a user's data, too.
pub(crate) fn has_user_data(instance: &Instance) -> Result<bool> {
    let is_made_by_user = |name: &String| name.parse::<u32>().is_ok_and(|oid| oid >= FIRST_USER_OID);
    let base = instance.datadir.join("base");
    let databases = files::names(&base)?;
    for database in &databases {
        if is_made_by_user(database) || files::names(&base.join(database))?.iter().any(is_made_by_user) {
            return Ok(true);
        }
    }
    Ok(!files::names(&instance.datadir.join("pg_tblspc"))?.is_empty() || databases.is_empty() && !instance.is_empty()?)
}

fn make_directory(path: &Path) -> Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(path).at(path)
}

/// How much room a file or a directory takes on a device.
fn size_on(device: u64, path: &Path) -> Result<u64> {
    let Some(found) = fs::symlink_metadata(path).if_present(path)?.filter(|found| found.dev() == device) else { return Ok(0) };
    if found.is_dir() {
        files::names(path)?.iter().map(|name| size_on(device, &path.join(name))).sum()
    } else {
        Ok(found.blocks() * 512)
    }
}

fn relink(link: &Path, target: &Path) -> Result<()> {
    files::remove(link)?;
    symlink(target, link).at(link)?;
    link.parent().map_or(Ok(()), files::sync)
}

impl Order {
    pub(super) fn copy(&self) -> Result<()> {
        let (instance, floor) = (&self.instance, self.job.floor);
        let (volumes, new) = (self.prepare_volumes()?, files::with_suffix(&instance.datadir, NEW));
        self.stop_server()?;
        let data = StateFile::open(instance)?.get().data;
        if data == Data::Intact {
            self.keep_discarded_commits()?;
        }
        if let Err(error) = self.fetch(&volumes, &new) {
            // Half a copy would only fill the disk until the next attempt.
            self.remove_copies(&volumes, NEW)?;
            return Err(error);
        }

        let is_precious = matches!(data, Data::Damaged { is_precious: true, .. });
        self.update(|state| state.data = Data::Damaged { floor, is_precious })?;
        let is_worthless = is_precious && !has_user_data(instance)?;
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs();
        let ending = if is_precious && !is_worthless { format!("{KEPT}-{now}") } else { OLD.to_owned() };
        for volume in &volumes {
            self.swap_volume(volume, &new, &ending)?;
        }
        let old = files::with_suffix(&instance.datadir, &ending);
        if files::exists(&instance.datadir)? {
            files::rename(&instance.datadir, &old)?;
        }
        files::rename(&new, &instance.datadir)?;
        // The old links go last, because an interrupted copy finds the volume of the WAL by its link.
        for volume in &volumes {
            if files::exists(&old.join(&volume.link))? {
                relink(&old.join(&volume.link), &volume.location.join(&ending))?;
            }
        }
        self.update(|state| (state.data, state.wants_copy) = (Data::Intact, false))?;
        if is_worthless { self.remove_copies(&volumes, OLD) } else { Ok(()) }
    }

    fn wal_volume(&self) -> Result<Option<Volume>> {
        let link = self.instance.wal_directory();
        let is_link = fs::symlink_metadata(&link).if_present(&link)?.is_some_and(|found| found.is_symlink());
        let location = is_link.then(|| fs::read_link(&link).at(&link)).transpose()?;
        Ok(location.map(|location| Volume {
            link: "pg_wal".into(),
            location: self.instance.datadir.join(location),
            is_wal: true,
        }))
    }

    /// Makes room for the copy, and fails unless there is enough of it.
    fn prepare_volumes(&self) -> Result<Vec<Volume>> {
        let mut volumes = Vec::from_iter(self.wal_volume()?);
        let mut needs: BTreeMap<u64, (PathBuf, u64)> = BTreeMap::new();
        for tablespace in tablespaces(&self.instance, &self.primary)? {
            let mut place = self.instance.state_directory();
            if tablespace.location.is_absolute() {
                make_directory(&tablespace.location)?;
                place.clone_from(&tablespace.location);
                let link = Path::new("pg_tblspc").join(tablespace.oid.to_string());
                volumes.push(Volume { link, location: tablespace.location, is_wal: false });
            }
            needs.entry(fs::metadata(&place).at(&place)?.dev()).or_insert((place, 2 * RESERVE)).1 += tablespace.size;
        }
        self.remove_copies(&volumes, NEW)?;
        let old_copies = volumes.iter().map(|volume| volume.location.join(OLD)).chain([old_copy(&self.instance)]);
        let old_copies: Vec<PathBuf> = old_copies.collect();
        for (device, (path, needed)) in needs {
            let reclaimed: u64 = old_copies.iter().map(|old| size_on(device, old)).sum::<Result<_>>()?;
            if files::free_space(&path)? + reclaimed < needed {
                // A rounded figure keeps the message the same while the database grows.
                return Err(Error::NoRoom { path, needed_mb: (needed >> 20).next_multiple_of(100) });
            }
        }
        self.remove_copies(&volumes, OLD)?;
        Ok(volumes)
    }

    fn remove_copies(&self, volumes: &[Volume], ending: &str) -> Result<()> {
        files::remove_all(&files::with_suffix(&self.instance.datadir, ending))?;
        volumes.iter().try_for_each(|volume| files::remove_all(&volume.location.join(ending)))
    }

    fn fetch(&self, volumes: &[Volume], new: &Path) -> Result<()> {
        let mut command = self.instance.command("pg_basebackup");
        command.args(["--no-password", "--checkpoint=fast", "--wal-method=stream", "--no-manifest", "--dbname", &self.primary.0]);
        command.arg("--pgdata").arg(new);
        for Volume { location, is_wal, .. } in volumes {
            let escaped = |path: &Path| path.to_string_lossy().replace('=', "\\=");
            if *is_wal {
                command.arg("--waldir").arg(location.join(NEW));
            } else {
                command.arg("--tablespace-mapping").arg(format!("{}={}", escaped(location), escaped(&location.join(NEW))));
            }
        }
        output(&mut command, Duration::MAX).map(drop)
    }

    /// Moves the old contents of a volume down and the new ones up.
    fn swap_volume(&self, volume: &Volume, new_data: &Path, ending: &str) -> Result<()> {
        let (location, new, old) = (&volume.location, volume.location.join(NEW), volume.location.join(ending));
        let fetched = files::names(&new)?;
        make_directory(&old)?;
        for name in files::names(location)? {
            // Another version of PostgreSQL may have its directory in the same tablespace.
            let is_ours =
                if volume.is_wal { !name.starts_with("pengine-") && name != "lost+found" } else { fetched.contains(&name) };
            if is_ours {
                fs::rename(location.join(&name), old.join(&name)).at(&old)?;
            }
        }
        files::sync(&old)?;
        for name in fetched {
            fs::rename(new.join(&name), location.join(&name)).at(&new)?;
        }
        files::remove_all(&new)?;
        files::sync(location)?;
        relink(&new_data.join(&volume.link), location)
    }

    /// `pg_rewind` deletes all that the primary lacks in a volume.
    pub(super) fn refuse_precious_volumes(&self) -> Result<()> {
        let tablespaces = self.instance.datadir.join("pg_tblspc");
        let links = files::names(&tablespaces)?.into_iter().map(|name| tablespaces.join(name));
        for link in links.chain([self.instance.wal_directory()]) {
            if files::names(&link)?.iter().any(|name| name.starts_with(KEPT)) {
                return Err(Error::Refused(
                    "a rewind would delete the data that an earlier copy has kept in a tablespace or beside the WAL",
                ));
            }
        }
        Ok(())
    }
}
