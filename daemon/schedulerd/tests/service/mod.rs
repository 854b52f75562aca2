//! The service, asked by a program that talks like Pacemaker's controller.

mod failures;
mod garbage;
mod plans;
mod shadow;
