//! Plans a CIB file and prints the actions of the transition.
//!
//! `cargo run --example plan_file [FILE]`; without a file it plans a small web service whose node is in standby.

use std::error::Error;
use std::time::{SystemTime, UNIX_EPOCH};
use std::{env, fs};

use pengine::simulate::EffectiveTime;
use pengine::transition::Action;
use pengine::{Cib, Settings, schedule};

const SAMPLE: &str = include_str!("../../fixtures/web-standby/cib.xml");

fn main() -> Result<(), Box<dyn Error>> {
    let text = env::args().nth(1).map_or_else(|| Ok(SAMPLE.to_owned()), fs::read_to_string)?;
    let cib = Cib::parse(text)?;

    // The library reads no clock. A file with a time of its own is planned for this time, any other one for the present.
    let clock = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs().try_into()?;
    let settings = Settings { now: EffectiveTime::of(&cib, None, clock).now, ..Settings::default() };

    for synapse in schedule(&cib, &settings).transition().synapses {
        // The other actions call no agent.
        if let Action::Work(work) = synapse.action.to_action() {
            println!("{work}");
        }
    }
    Ok(())
}
