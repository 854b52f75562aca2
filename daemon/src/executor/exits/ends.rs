//! Judges the ends of a service's processes. Only that of its main process can be a crash (EXEC-33).

use std::collections::BTreeSet;

use pengine_controller::core::ExitKind;

use super::search::Service;

#[derive(Debug)]
pub(super) struct Ends {
    /// The living processes of which any may be the main one.
    candidates: BTreeSet<i32>,
    /// The service has had more candidates before, so the main one may not have been found.
    is_incomplete: bool,
    is_over: bool,
}

impl Ends {
    /// `usual` is the number of candidates that the service had at its last successful monitor.
    pub(super) fn of(service: &Service, usual: usize) -> Self {
        let candidates: BTreeSet<i32> = service.candidates.iter().map(|process| process.id).collect();
        Self { is_incomplete: candidates.len() < usual, candidates, is_over: false }
    }

    /// What the end of one process means for the service.
    pub(super) fn judge(&mut self, process: i32, kind: ExitKind) -> ExitKind {
        if !self.candidates.remove(&process) {
            // A script that restarts the service may begin by killing a helper.
            return ExitKind::Clean;
        }
        // A script that has ended the main process may kill the others.
        self.is_over = kind != ExitKind::Crash || self.candidates.is_empty();
        let may_be_helper = self.is_incomplete || !self.candidates.is_empty();
        if kind == ExitKind::Crash && may_be_helper { ExitKind::Unknown } else { kind }
    }

    /// Whether no later end can be a crash.
    pub(super) fn is_over(&self) -> bool {
        self.is_over
    }
}

#[cfg(test)]
mod tests {
    use pengine_controller::core::ExitKind::{Clean, Crash, Unknown};

    use super::super::search::Process;
    use super::*;

    /// The judgements on some ends, until the watch is over.
    fn judged(candidates: &[i32], usual: usize, exits: &[(i32, ExitKind)]) -> Vec<ExitKind> {
        let candidates = candidates.iter().map(|&id| Process { started: 0, id }).collect();
        let mut ends = Ends::of(&Service { candidates, ..Service::default() }, usual);
        exits.iter().map_while(|&(process, kind)| (!ends.is_over()).then(|| ends.judge(process, kind))).collect()
    }

    /// EXEC-33: it is a crash only if the main process is surely among those that have crashed.
    #[test]
    fn only_the_main_process_can_crash() {
        assert_eq!(judged(&[1], 1, &[(2, Crash), (1, Clean)]), [Clean, Clean]);
        assert_eq!(judged(&[1], 1, &[(2, Crash), (1, Crash)]), [Clean, Crash]);
        assert_eq!(judged(&[1, 2], 2, &[(2, Crash), (1, Clean)]), [Unknown, Clean]);
        assert_eq!(judged(&[1, 2], 2, &[(1, Clean), (2, Crash)]), [Clean]);
        assert_eq!(judged(&[1, 2], 2, &[(2, Crash), (1, Crash)]), [Unknown, Crash]);
        assert_eq!(judged(&[2], 2, &[(2, Crash)]), [Unknown], "only a part of the service had returned");
    }
}
