//! Tells the library's model of votes what a report shows of corosync and sbd.

use std::path::Path;

use pengine::Cib;
use pengine::audit::Premises;
use pengine::votes::{Counting, DeviceState};

use super::input::Source;
use super::output::{print_note, print_warning};
use super::{corosync_conf, report_files};

/// The timeout of sbd's watchdog if its file sets none, in seconds.
const USUAL_WATCHDOG_S: u64 = 5;

/// Notes the votes of a report in its CIB. Returns the given premises with the nodes that corosync knows.
pub(super) fn note_votes(source: &Source, cib: &mut Cib, given: Premises) -> Premises {
    let Some((report, (path, text))) = source.report().zip(source.report().and_then(report_files::corosync_conf)) else {
        return given;
    };
    let conf = match corosync_conf::Section::parse(&text) {
        Ok(conf) => conf,
        Err(error) => {
            print_warning(format_args!("the votes in {} are ignored: {error}", path.display()));
            return given;
        }
    };
    if let Some(counting) = counting_in(report, &conf) {
        let counting = if conf.has_quorum_flag("last_man_standing") { counting.for_last_men_in(cib) } else { counting };
        print_note(format_args!("counting votes as configured in {}", path.display()));
        counting.note_in(cib);
    }
    conf.voters().fold(given, Premises::voter)
}

fn counting_in(report: &Path, conf: &corosync_conf::Section) -> Option<Counting> {
    let mut counting = conf.counting()?;
    if let Some(device) = &mut counting.device {
        let states = report_files::quorum_states(report).into_iter().filter_map(|(_, text)| device_state_in(&text));
        device.state = states.min().unwrap_or(device.state);
        counting.watchdog_ms = report_files::sbd_settings(report).iter().filter_map(|(_, text)| diskless_watchdog_ms(text)).min();
    }
    Some(counting)
}

/// What the output of `corosync-quorumtool -s` says of a configured device. Its table has flags such as `A,NV,NMW` for each node.
fn device_state_in(output: &str) -> Option<DeviceState> {
    let local = output.lines().find(|line| line.trim_end().ends_with("(local)"))?;
    Some(match local.split_whitespace().find(|word| word.contains(',')) {
        Some(flags) if flags.starts_with("A,V") => DeviceState::Voting,
        Some(flags) if flags.starts_with("A,") => DeviceState::Silent,
        _ => DeviceState::Stopped,
    })
}

/// None if these settings of sbd name disks.
fn diskless_watchdog_ms(settings: &str) -> Option<u64> {
    let value = |name: &str| {
        let last = settings.lines().rev().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix('='));
        last.map(|value| value.trim_matches(['"', '\'', ' '])).filter(|value| !value.is_empty())
    };
    let seconds = value("SBD_WATCHDOG_TIMEOUT").map_or(Some(USUAL_WATCHDOG_S), |text| text.parse().ok())?;
    value("SBD_DEVICE").is_none().then(|| seconds.saturating_mul(1000))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_device_and_the_watchdog_are_read_from_their_texts() {
        let state =
            |flags: &str| device_state_in(&format!("Flags: Quorate\n   1   1   {flags} oak (local)\n   2   1   A,V,NMW elm\n"));
        let states = [DeviceState::Voting, DeviceState::Silent, DeviceState::Stopped, DeviceState::Stopped];
        assert_eq!(["A,V,NMW", "A,NV,NMW", "NR", ""].map(state), states.map(Some));
        assert_eq!(diskless_watchdog_ms("#SBD_DEVICE=/dev/sdb\nSBD_WATCHDOG_TIMEOUT=\"35\"\n"), Some(35_000));
        assert_eq!(diskless_watchdog_ms("SBD_DEVICE=/dev/sdb\n"), None);
    }
}
