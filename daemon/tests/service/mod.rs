//! The daemon as a service of a machine: its mode, and its problems there.

mod documents;
mod full_disk;
mod hanging;
mod modes;
mod released_folder;
mod stalled_disk;
mod surroundings;
