//! Groups troubles into incidents, and knows which notices one recipient is still owed.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine::outcome::{EffectKind, Tense};
use pengine_controller::core::{Course, Survey, Trouble};
use pengine_controller::verdict::short_list;
use serde::{Deserialize, Serialize};

use super::notice::{Minority, Notice};

/// How many notices wait for a recipient that is down. Beyond that the oldest ones are dropped.
const MAX_OWED: usize = 20;
/// How many troubles a notice lists.
const MAX_DETAILS: usize = 10;
/// How many characters of each it has.
const MAX_LENGTH: usize = 500;

/// The incidents of one recipient. Times are in seconds since the epoch. The next coordinator reads it, so a new field needs a default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ledger {
    /// Each change raises it, so that the newest copy can be found.
    pub(super) revision: u64,
    /// What happened until this time has been seen.
    seen_until: i64,
    /// The incident whose troubles are still being collected.
    new: Option<Incident>,
    reported: Vec<Incident>,
    /// The oldest comes first.
    pub(super) owed: VecDeque<Notice>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Incident {
    notice: Notice,
    /// Its resources and nodes, with the time since when each is well again.
    subjects: BTreeMap<String, Option<i64>>,
    /// Something has failed, so it is reported even if it is over before that.
    has_failure: bool,
    /// The resources that have been waiting for their start since one of its subjects was unwell, such as the address of a primary.
    #[serde(default)]
    waiting: BTreeSet<String>,
}

impl Ledger {
    /// The ledger of a new recipient, who isn't told about failures that are over.
    pub(super) fn starting_at(now: i64) -> Self {
        Self { seen_until: now - 1, ..Self::default() }
    }

    pub(super) fn is_collecting(&self) -> bool {
        self.new.is_some()
    }

    /// Takes note that the recipient has got the oldest notice.
    pub(super) fn note_delivery(&mut self) {
        self.owed.pop_front();
        self.revision = self.revision.saturating_add(1);
    }

    /// Takes note of the state of the cluster.
    pub(super) fn observe(&mut self, now: i64, delay_s: u32, survey: &Survey) {
        // The clock may have been set back.
        self.seen_until = self.seen_until.min(now);
        // More may happen in the present second, so that waits for the next look.
        let unseen = self.seen_until + 1..now;
        let (mut troubled, mut failed, mut unwell) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        for Trouble { subject, course, .. } in &survey.troubles {
            match *course {
                Course::Lasting => _ = troubled.insert(subject),
                Course::Happened(at) if unseen.contains(&at) => {
                    self.seen_until = self.seen_until.max(at);
                    troubled.insert(subject);
                    failed.insert(subject);
                }
                Course::Happened(at) if at != now => continue,
                Course::Background => continue,
                Course::Happened(_) | Course::Unfinished => {}
            }
            unwell.insert(subject);
        }
        troubled.retain(|&subject| self.reported.iter().all(|incident| !incident.subjects.contains_key(subject)));
        for subject in troubled {
            let incident = self.new.get_or_insert_with(|| Incident::new(now, self.revision));
            incident.subjects.insert(subject.clone(), None);
            incident.has_failure |= failed.contains(subject);
        }
        self.new.iter_mut().chain(&mut self.reported).for_each(|incident| incident.follow(now, &unwell, survey));
        let is_due = |since: i64| now.abs_diff(since) >= u64::from(delay_s);
        self.end_incidents(is_due);
        self.new.take_if(|incident| !incident.has_failure && incident.subjects.values().all(Option::is_some));
        if let Some(incident) = &mut self.new {
            incident.describe(survey);
        }
        if let Some(incident) = self.new.take_if(|incident| is_due(incident.notice.began)) {
            self.owed.push_back(incident.notice.clone());
            self.reported.push(incident);
        }
        self.owed.drain(..self.owed.len().saturating_sub(MAX_OWED));
    }

    /// A subject that has been well for long enough leaves its incident, so that its next trouble begins a new one.
    fn end_incidents(&mut self, is_due: impl Fn(i64) -> bool) {
        self.reported.retain_mut(|incident| {
            let last_recovery = incident.subjects.values().flatten().max().copied();
            incident.subjects.retain(|_, well_since| !well_since.is_some_and(&is_due));
            if incident.subjects.is_empty() {
                self.owed.push_back(Notice { ended: last_recovery, ..incident.notice.clone() });
            }
            !incident.subjects.is_empty()
        });
    }
}

impl Incident {
    fn new(now: i64, revision: u64) -> Self {
        let notice = Notice { id: format!("{now}-{revision}"), began: now, ..Notice::default() };
        Self { notice, subjects: BTreeMap::new(), has_failure: false, waiting: BTreeSet::new() }
    }

    /// Notes since when each subject is well again.
    fn follow(&mut self, now: i64, unwell: &BTreeSet<&String>, survey: &Survey) {
        self.waiting.retain(|resource| !survey.is_complete || survey.starting.contains(resource));
        if self.subjects.keys().any(|subject| unwell.contains(subject)) {
            self.waiting.extend(survey.starting.iter().cloned());
        }
        for (subject, well_since) in &mut self.subjects {
            if unwell.contains(subject) {
                *well_since = None;
            } else if survey.is_complete && self.waiting.is_empty() {
                well_since.get_or_insert(now);
            }
        }
    }

    /// Keeps the earlier words if a cleanup has left none.
    fn describe(&mut self, survey: &Survey) {
        let own = survey.troubles.iter().filter(|trouble| self.subjects.contains_key(&trouble.subject));
        let texts: Vec<&String> = own.filter_map(|trouble| trouble.text.as_ref()).collect();
        self.notice.subjects = short_list(self.subjects.keys().map(String::as_str));
        let mut outage = survey.outage.clone().about(|name| self.subjects.contains_key(name));
        // A partition without quorum doesn't know what the other nodes run.
        outage.effects.retain(|_| outage.no_quorum.is_none());
        self.notice.outage = outage.sentences(Tense::Present);
        self.notice.down = outage.resources(EffectKind::is_outage).into_iter().map(str::to_owned).collect();
        if !texts.is_empty() {
            self.notice.details = texts.iter().take(MAX_DETAILS).map(|text| text.chars().take(MAX_LENGTH).collect()).collect();
            self.notice.omitted = texts.len().saturating_sub(MAX_DETAILS);
            let members = || short_list(survey.members.iter().map(String::as_str));
            self.notice.minority = survey.without_quorum.clone().map(|sender| Minority { sender, members: members() });
        }
    }
}

#[cfg(test)]
mod tests {
    use Course::{Background, Happened, Lasting, Unfinished};

    use super::*;

    /// Looks at these times with a delay of 10 seconds, and returns what is owed afterwards.
    fn look(ledger: &mut Ledger, times: &[i64], troubles: &[(&str, Course)]) -> Vec<String> {
        let trouble = |&(subject, course): &(&str, Course)| Trouble { subject: subject.to_owned(), course, text: None };
        let survey = Survey { troubles: troubles.iter().map(trouble).collect(), is_complete: true, ..Survey::default() };
        for &now in times {
            ledger.observe(now, 10, &survey);
        }
        let words = |notice: Notice| format!("{} {}", if notice.ended.is_some() { "over" } else { "new" }, notice.subjects);
        ledger.owed.drain(..).map(words).collect()
    }

    #[test]
    fn troubles_that_come_together_are_one_incident_which_hides_no_later_one() {
        let ledger = &mut Ledger::starting_at(0);
        assert!(look(ledger, &[1], &[("n2", Lasting)]).is_empty());
        assert_eq!(look(ledger, &[5, 11, 30], &[("n2", Lasting), ("web", Lasting)]), ["new n2, web"]);
        assert!(look(ledger, &[40, 50], &[("n2", Unfinished)]).is_empty());
        assert_eq!(look(ledger, &[60, 70], &[("n2", Unfinished), ("web", Lasting)]), ["new web"]);
        assert_eq!(look(ledger, &[80, 90, 100], &[("web", Background)]), ["over n2, web", "over web"]);
    }

    #[test]
    fn a_failure_counts_once_even_if_it_is_over_and_a_passing_state_never() {
        let ledger = &mut Ledger::starting_at(100);
        assert!(look(ledger, &[101], &[("db", Lasting), ("old", Happened(50)), ("n2", Unfinished)]).is_empty());
        assert!(look(ledger, &[105, 120], &[]).is_empty());
        assert_eq!(look(ledger, &[130, 135, 140, 145], &[("web", Happened(130))]), ["new web"]);
        // It fails again before the incident is over.
        assert!(look(ledger, &[148, 153], &[("web", Happened(146))]).is_empty());
        assert_eq!(look(ledger, &[163, 200, 300], &[("web", Happened(146))]), ["over web"]);
    }

    #[test]
    fn nothing_is_over_while_a_new_coordinator_finds_out_what_runs() {
        let ledger = &mut Ledger::starting_at(0);
        assert_eq!(look(ledger, &[1, 11], &[("web", Lasting)]), ["new web"]);
        for now in [20, 40] {
            ledger.observe(now, 10, &Survey::default());
        }
        assert!(look(ledger, &[50, 70], &[("web", Lasting)]).is_empty());
    }
}
