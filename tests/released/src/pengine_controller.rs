//! Uses each public item of the released `pengine_controller`. `generate.py` writes this file.

use crate::{Is, type_of};
use pengine_controller::Change as _;
use pengine_controller::Controller as _;
use pengine_controller::Error as _;
use pengine_controller::Event as _;
use pengine_controller::Instance as _;
use pengine_controller::Job as _;
use pengine_controller::JobId as _;
use pengine_controller::NodeStatus as _;
use pengine_controller::Notice as _;
use pengine_controller::Outcome as _;
use pengine_controller::Preview as _;
use pengine_controller::Problem as _;
use pengine_controller::ResourceStatus as _;
use pengine_controller::Status as _;
use pengine_controller::Time as _;
use pengine_controller::Capacity as _;
use pengine_controller::ErrorKind as _;
use pengine_controller::Overcommitment as _;
use pengine_controller::ProblemKind as _;
