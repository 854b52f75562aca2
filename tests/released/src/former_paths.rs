//! The paths of the release 0dc477e that only aliases keep.

use pengined::cli::Surroundings as _;
use pengined::cluster::{Base as _, LastTerm as _, Member as _, NodeId as _, Term as _, View as _};
use pengined::core::{
    AgentFacts as _, Effect as _, Event as _, Finding as _, Heritage as _, Order as _, Recorded as _, Source as _,
};
use pengined::disk::sha256 as _;
use pengined::drive::{Clock as _, Drive as _, Ended as _, Hands as _};
use pengined::inbox::Outlet as _;
use pengined::life::run as _;
use pengined::membership::Source as _;
use pengined::node::{Alone as _, Effect as _, Event as _};
use pengined::operation::{
    LogFormat as _, LogTarget as _, Logging as _, Metrics as _, Notifier as _, Reloader as _, Signal as _, Signals as _,
    narration as _,
};
use pengined::tools::Outcome as _;
use pengined::worker::Deed as _;
