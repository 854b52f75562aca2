//! Takes the secrets out of the state directory of a node that another cluster manager has taken over.

use std::fs::{self, File};
use std::io;
use std::path::Path;

use pengine::agent::SecretNames;
use pengine::{Audience, Cib, Settings};
use pengine_host::agents::AgentCatalog;
use pengine_host::files::{self, GzipPacker, Packing, pack_bzip2};

use super::folder::{self, Durability};
use super::{CONFIGURATION, INPUTS, archive, destroyed};

/// Deletes the saved configurations, and masks the saved inputs. These still explain the cluster's past, and give the same plans.
pub(crate) fn forget_secrets(state: &Path, agents: &AgentCatalog) -> io::Result<()> {
    let earlier = folder::numbered(state, destroyed::PREFIX)?.into_iter().map(|(_, path)| path);
    for state in earlier.chain([state.to_owned()]) {
        if state.join(CONFIGURATION).exists() {
            fs::remove_dir_all(state.join(CONFIGURATION))?;
        }
        let inputs = state.join(INPUTS);
        if inputs.exists() {
            folder::remove_drafts(&inputs)?;
            for (_, path) in folder::numbered(&inputs, archive::PREFIX)? {
                mask_input(&inputs, &path, agents)?;
            }
        }
    }
    Ok(())
}

fn mask_input(inputs: &Path, path: &Path, agents: &AgentCatalog) -> io::Result<()> {
    let (modified, bytes) = (fs::metadata(path)?.modified()?, fs::read(path)?);
    let Some(cib) = files::text(&bytes).ok().and_then(|text| Cib::parse(text).ok()) else {
        // Nothing can use a damaged input, but a password in it may still be legible.
        return folder::remove(path);
    };
    let text = masked_input(&agents.secret_names([cib.root()]), &cib).to_xml();
    let packed = match Packing::of_name(path) {
        Some(Packing::Bzip2) => pack_bzip2(&text)?,
        Some(_) => GzipPacker::default().pack(&text)?,
        None => text.into_bytes(),
    };
    folder::write(inputs, &path.file_name().unwrap_or_default().to_string_lossy(), &[&packed], Durability::Durable)?;
    // Inputs are selected by the times of their files.
    File::open(path)?.set_modified(modified)
}

/// A saved input as a reader gets it. Rules may choose between parameters by the time, so the input's own time applies.
pub(crate) fn masked_input(names: &SecretNames, cib: &Cib) -> Cib {
    let now = cib.root().attr("execution-date").and_then(|time| time.parse().ok()).unwrap_or_default();
    names.view_for(Audience::Reader, cib, &Settings { now, ..Settings::default() })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::disk::{Archive, EMPTY, Store};

    #[test]
    fn no_password_remains_and_the_inputs_do() {
        let resource = r#"<resources><primitive id="p" class="lsb" type="absent"><instance_attributes id="a">
            <nvpair id="w" name="password" value="hunter2"/></instance_attributes></primitive></resources>"#;
        let (state, cib) = (tempfile::tempdir().unwrap(), EMPTY.replace("<resources/>", resource));
        Store::open(state.path(), 5).unwrap().0.save(&cib).unwrap();
        let input = Archive::open(state.path(), 5).unwrap().keep(1, &cib).unwrap().unwrap();
        let time = || fs::metadata(&input).unwrap().modified().unwrap();
        let before = time();
        forget_secrets(state.path(), &AgentCatalog::new()).unwrap();
        let text = files::read(&input).unwrap();
        assert!(text.contains(r#"value="******""#) && !text.contains("hunter2") && time() == before, "{text}");
        assert!(Store::open(state.path(), 5).unwrap().1.document.is_none());
    }
}
