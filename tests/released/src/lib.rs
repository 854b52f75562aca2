//! Uses each public item of the releases 160d11f, 684e2a44, 73a44d80 and 0abdb427 as a program of their time could.
//!
//! If this crate doesn't compile, a change breaks such programs. Take the change back; don't edit the generated modules.
// Nothing here is ever called, and released items may be deprecated.
#![allow(unused, deprecated, clippy::all)]

use std::marker::PhantomData;

/// Stands for exactly one type. A reference would also accept all types that turn into it.
type Is<T> = PhantomData<fn(&T) -> &T>;

fn type_of<T: ?Sized>(_: &T) -> Is<T> {
    PhantomData
}

mod former_paths;
#[rustfmt::skip]
mod pengine;
#[rustfmt::skip]
mod pengine_agents;
#[rustfmt::skip]
mod pengine_cli;
#[rustfmt::skip]
mod pengine_console;
#[rustfmt::skip]
mod pengine_control;
#[rustfmt::skip]
mod pengine_controller;
#[rustfmt::skip]
mod pengine_convert;
#[rustfmt::skip]
mod pengine_engine;
#[rustfmt::skip]
mod pengine_files;
#[rustfmt::skip]
mod pengine_host;
#[rustfmt::skip]
mod pengine_monitor;
#[rustfmt::skip]
mod pengine_pacemaker;
#[rustfmt::skip]
mod pengine_practice;
#[rustfmt::skip]
mod pengine_tools;
#[rustfmt::skip]
mod pengined;
