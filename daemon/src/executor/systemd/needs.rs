//! Reads what a unit needs for its start, without starting it.

use pengine::agent::{PathKind, mount_point_of_unit};
use pengine::readiness::{Gap, GapKind};

use super::Systemd;
use super::bus::{Bus, NO_SUCH_UNIT, reply_name};

/// The files that a unit names.
#[derive(Debug, Default)]
pub(in super::super) struct UnitNeeds {
    pub paths: Vec<(PathKind, String)>,
    /// The directories that systemd mounts first.
    pub mounts: Vec<String>,
    /// Other commands or services run first, and may create files.
    pub has_preparations: bool,
}

impl Systemd {
    /// What a unit needs, or why it can't be started at all.
    pub(in super::super) async fn needs_of(&self, name: &str) -> zbus::Result<Result<UnitNeeds, Gap>> {
        match self.read_needs(name).await {
            Err(error) if reply_name(&error).as_deref() == Some(NO_SUCH_UNIT) => Ok(Err(Gap::new(GapKind::Unit, name))),
            Err(error) => {
                self.bus.recover_from(&error).await;
                Err(error)
            }
            read => read,
        }
    }

    async fn read_needs(&self, name: &str) -> zbus::Result<Result<UnitNeeds, Gap>> {
        let unit = self.bus.unit(name).await?;
        match unit.load_state().await?.as_str() {
            "not-found" => return Ok(Err(Gap::new(GapKind::Unit, name))),
            "masked" => return Ok(Err(Gap::new(GapKind::MaskedUnit, name))),
            "bad-setting" | "error" => return Ok(Err(Gap::new(GapKind::BrokenUnit, name))),
            _ => {}
        }
        let Some(service) = Bus::service(name, &unit).await? else { return Ok(Ok(UnitNeeds::default())) };
        // The paths of such a service are not those of this machine.
        if !service.root_directory().await?.is_empty() || !service.root_image().await?.is_empty() {
            return Ok(Ok(UnitNeeds::default()));
        }
        let (preparations, others) = (service.exec_start_pre().await?, [unit.requires().await?, unit.wants().await?].concat());
        let has_preparations = !preparations.is_empty() || others.iter().any(|other| other.ends_with(".service"));
        let commands = preparations.into_iter().chain(service.exec_start().await?);
        let mut paths = Vec::from_iter(commands.filter(|command| !command.2).map(|command| (PathKind::Program, command.0)));
        let files = service.environment_files().await?.into_iter().filter(|(_, is_optional)| !is_optional);
        paths.extend(files.map(|(path, _)| (PathKind::Configuration, path)));
        Ok(Ok(UnitNeeds {
            paths,
            mounts: others.iter().filter_map(|other| mount_point_of_unit(other)).collect(),
            has_preparations,
        }))
    }
}
