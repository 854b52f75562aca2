//! The fencer alone. A stand-in for the executor passes on the fencing that the scheduler asks for, and runs no resource.
#![allow(clippy::unwrap_used)]

mod devices;
mod members;
mod races;
mod requests;
mod watchdogs;

use pengine::careful::{Policy, decide};
use pengine_control::FenceAction;

use super::{Fencer, FencerInput, clear_history, deadline, history_text};
use crate::core::context::{Context, Signal};
use crate::core::executor::{ActionPlace, ExecutorInput};
use crate::core::members::changes::follow_membership;
use crate::core::shared::ActionKey;
use crate::core::tests::bench::{self, *};
use crate::core::{
    Ask, CoreInput, CoreOutput, CorosyncState, Document, FenceRequest, Now, ReportSource, ResumeState, Settings, SharedState,
    Takeover,
};

type Bench = bench::Bench<FencerAlone>;

struct FencerAlone {
    context: Context,
    fencer: Fencer,
    /// When the scheduler is asked next, in milliseconds.
    due_ms: Option<u64>,
    not_before_ms: u64,
}

impl FencerAlone {
    fn send(&mut self, input: FencerInput) {
        self.context.tell(input);
        self.route();
    }

    fn route(&mut self) {
        let now_ms = self.context.now.monotonic_ms;
        for signal in self.context.take_signals() {
            match signal {
                Signal::Fencer(input) => self.fencer.handle(&mut self.context, input),
                Signal::Executor(ExecutorInput::Interrupt { .. }) => self.due_ms = Some(now_ms),
                Signal::Executor(ExecutorInput::DecideAfter { delay_ms, .. }) => self.due_ms = Some(now_ms + delay_ms),
                Signal::Executor(ExecutorInput::DecideNotBefore(at_ms)) => self.not_before_ms = at_ms,
                _ => {}
            }
            self.route();
        }
    }

    fn next_decision(&self) -> Option<u64> {
        self.due_ms.filter(|_| !self.context.shared.fencing.is_active()).map(|due_ms| due_ms.max(self.not_before_ms))
    }

    fn ask_scheduler(&mut self) {
        self.due_ms = None;
        let plan = decide(self.context.document.cib(), &self.context.engine_settings(), Policy::Careful).to_plan();
        for step in &plan.steps {
            if let Some((order, target)) = step.fencing().zip(step.node()) {
                let action = ActionKey { transition: self.context.transition_key(0), action: step.id };
                let place = ActionPlace { transition: 0, at: 0 };
                self.send(FencerInput::Action { place, action, target: target.to_owned(), order: Box::new(order.clone()) });
            }
        }
    }
}

impl Coordinator for FencerAlone {
    fn take_over(settings: Settings, document: Document, resume: ResumeState, takeover: Takeover, now: Now) -> Self {
        Self {
            fencer: Fencer::new(&document),
            context: Context::new(settings, document, resume, takeover, now),
            due_ms: None,
            not_before_ms: 0,
        }
    }

    fn react(&mut self, now: Now, input: CoreInput) -> Vec<CoreOutput> {
        self.context.set_time(now);
        match input {
            CoreInput::MembershipChanged(membership) => {
                self.context.members.set_online(membership);
                self.send(FencerInput::ShutOutFenced);
                follow_membership(&mut self.context);
            }
            CoreInput::WorkerReported(report) => {
                let ReportSource::Command(command) = report.source else { unreachable!("nothing recurs") };
                self.context.commands.finish(&command);
                self.send(FencerInput::StepEnded(Box::new((command, report.result))));
            }
            CoreInput::Call(address, call) => match call.what {
                Ask::Fence(request) => self.send(FencerInput::Request { address, request, origin: None, key: call.terms.key }),
                Ask::ClearFencingHistory { node } => clear_history(&mut self.context, node),
                other => unreachable!("the fencer can't answer {other:?}"),
            },
            _ if self.next_decision().is_some_and(|due_ms| due_ms <= now.monotonic_ms) => self.ask_scheduler(),
            _ => {}
        }
        self.send(FencerInput::Continue);
        self.context.take_outputs()
    }

    fn deadline(&self) -> Option<u64> {
        self.next_decision().into_iter().chain(deadline(&self.context)).min()
    }

    fn context(&self) -> &Context {
        &self.context
    }
}
