//! The end of an episode: people also take their changes back.

use std::collections::BTreeMap;

use pengine::record::ticket_states;
use pengine_control::Reply;
use pengine_testing::unclean::VALUE;

use super::Life;
use super::setup::TICKET;
use crate::recovery::{LOOK_MS, RECOVERY_MS};
use crate::site::Quorum;
use crate::tools::ticket_change;
use crate::trace::Event;

impl Life {
    pub(super) fn recover(&mut self) {
        self.world.repair();
        let end = self.world.now + RECOVERY_MS;
        loop {
            let (first_call, node) = (self.world.look_after(), self.chance.u32(self.world.nodes()));
            let undone = self.world.is_whole().and_then(|()| self.undo_changes());
            match undone.and_then(|()| self.world.is_at_rest(&self.setup.wanted(), first_call, node)) {
                Ok(()) => break,
                Err(reason) => assert!(self.world.now < end, "the cluster doesn't recover: {reason}"),
            }
        }
        self.world.judge_rest();
        self.world.record(0, Event::Note("the cluster is at rest".to_owned()));
        self.episode = Default::default();
    }

    /// Allows all services to run again. It fails if there was something to do.
    fn undo_changes(&mut self) -> Result<(), String> {
        self.check_marks();
        let is_granted = |state: &BTreeMap<String, String>| state.get("granted").is_some_and(|value| value == "true");
        if self.setup.has("mail") && !ticket_states(self.world.document(1)).get(TICKET).is_some_and(is_granted) {
            // The ticket may have ended with the daemons that knew it (NODE-22).
            self.world.request_change(1, ticket_change(TICKET, true), false);
            return Err("the ticket isn't granted".to_owned());
        }
        if self.episode.is_reconfigured {
            self.setup.is_in_maintenance = false;
            let change = self.replacement();
            let request = self.world.request_change(1, change, false);
            self.world.record(1, Event::Note("is asked for the usual configuration".to_owned()));
            self.world.run_while(LOOK_MS, |world| world.reply(1, request).is_none());
            self.episode.is_reconfigured = !matches!(self.world.reply(1, request), Some(Reply::Changed { .. }));
            self.episode.may_lose_changes = true;
            return Err("the configuration can't be replaced".to_owned());
        }
        Ok(())
    }

    /// A refused change never takes effect. An acknowledged one lasts, unless a minority can have quorum (NODE-20, NODE-26).
    fn check_marks(&mut self) {
        self.read_replies();
        let both_can = self.setup.site.quorum != Quorum::Majority || self.setup.policy == "ignore";
        for mark in std::mem::take(&mut self.episode.refused_marks) {
            assert!(self.world.permanent_attribute(1, &mark).is_none(), "{mark} was refused and is in effect");
        }
        for mark in std::mem::take(&mut self.episode.marks).iter().filter(|_| !both_can && !self.episode.may_lose_changes) {
            assert!(self.world.permanent_attribute(1, mark) == Some(VALUE), "{mark} was acknowledged and is lost");
        }
    }
}
