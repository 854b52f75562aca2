//! The service, asked by a program that talks like Pacemaker's controller.
#![allow(clippy::unwrap_used, clippy::panic)]

#[path = "../support/mod.rs"]
mod support;

mod failures;
mod garbage;
mod plans;
mod shadow;
