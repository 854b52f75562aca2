//! A practice cluster inside the console, and the page that breaks it.

mod page;
mod running;

pub(crate) use page::routes;
pub(crate) use running::Running;
