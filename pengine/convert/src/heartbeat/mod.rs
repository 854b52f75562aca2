//! The files of heartbeat: `haresources`, `ha.cf` and `authkeys`.

mod authkeys;
mod fence_plugins;
mod ha_cf;
mod haresources;
mod options;
mod scripts;

pub(super) use authkeys::{is_authkeys_line, note_authkeys};
pub(super) use fence_plugins::{FencePlugin, convert_parameters};
pub(super) use ha_cf::{HaCf, is_ha_cf_line};
pub(super) use haresources::{convert_haresources, is_haresources_line};
pub(super) use options::set_stickiness;
