//! Compares the plans for one saved input.

use std::error::Error;
use std::io::Write as _;
use std::path::Path;
use std::time::Duration;

use pengine::comparison::compare;
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings, schedule};
use pengine_host::pacemaker::CrmSimulate;
use pengine_host::time_zone::with_assumed_zone;

use crate::record::{Verdict, now};

/// How many differences are reported. The first ones explain the others.
const MOST_DIFFERENCES: usize = 5;

/// How long `crm_simulate` may take.
const TIME_LIMIT: Duration = Duration::from_secs(200);

/// Schedules a saved input with both schedulers.
pub fn compare_file(path: &Path) -> Verdict {
    comparison(path).unwrap_or_else(|error| Verdict::Failed(error.to_string()))
}

fn comparison(path: &Path) -> Result<Verdict, Box<dyn Error>> {
    let text = pengine_host::files::read(path)?;
    // `crm_simulate` needs a file that the scheduler doesn't replace meanwhile.
    let mut copy = tempfile::Builder::new().suffix(".xml").tempfile()?;
    copy.write_all(text.as_bytes())?;
    let cib = with_assumed_zone(Cib::parse(text)?);
    let settings = Settings { now: EffectiveTime::of(&cib, None, now()).now, ..Settings::default() };
    cib.check_limits(&settings)?;
    let ours = schedule(&cib, &settings).transition();
    let program = CrmSimulate::find().ok_or("'crm_simulate' is not installed (Debian: pacemaker-cli-utils)")?;
    let theirs = program.graph_of_complete_cib(copy.path(), TIME_LIMIT)?;
    let comparison = compare(&ours, &theirs)?;
    if comparison.agrees() {
        return Ok(Verdict::Agrees);
    }
    let mut lines = comparison.to_lines();
    let more = lines.len().saturating_sub(MOST_DIFFERENCES);
    lines.truncate(MOST_DIFFERENCES);
    if more > 0 {
        lines.push(format!("and {more} more; 'pengine history --compare' shows them"));
    }
    Ok(Verdict::Differs(lines))
}
