//! Carries out a node's outputs on this machine.

use pengine_controller::core::{AgentCall, Banishment, CallId};
use pengine_node::{Input, Output};
use tracing::error;

use crate::disk::{ActionLogWriter, Disk, RuntimeChange, RuntimeWriter};
use crate::event_loop::EffectHandler;
use crate::executor::{AlertRunner, Executor};
use crate::release::RunningInstances;

/// The parts of the daemon that do what the node wants.
#[derive(Debug)]
pub(crate) struct Machine {
    pub(crate) executor: Executor,
    #[cfg(feature = "remote")]
    pub(crate) channels: crate::remote::Channels,
    pub(crate) alerts: AlertRunner,
    pub(crate) runtime: RuntimeWriter,
    pub(crate) running: RunningInstances,
    pub(crate) disk: Disk,
    /// None if no inputs are kept, either.
    pub(crate) action_log: Option<ActionLogWriter>,
    pub(crate) network: Network,
}

/// The connection to other nodes, if there can be any.
#[cfg(feature = "corosync")]
pub(crate) type Network = Option<crate::membership::Outgoing>;
/// There can be no other nodes.
#[cfg(not(feature = "corosync"))]
pub(crate) type Network = Option<std::convert::Infallible>;

impl EffectHandler for Machine {
    fn carry_out(&mut self, output: Output) -> Option<Input> {
        match output {
            // This write blocks, because the outputs that follow rely on it. The file is in memory.
            Output::KeepMemo(entry) => self.executor.keep_memo(&entry),
            Output::KeepInstance(change) => {
                self.running.note_change(&change);
                self.runtime.keep(RuntimeChange::Instance(change));
            }
            // A cluster must remember a revocation over a reboot. On a standalone node, a reboot ends all tickets.
            Output::KeepTickets(tickets) if self.network.is_some() => self.disk.keep_tickets(tickets),
            Output::KeepTickets(tickets) => self.runtime.keep(RuntimeChange::Tickets(tickets)),
            Output::KeepAttributes(attributes) => self.runtime.keep(RuntimeChange::Attributes(attributes)),
            Output::KeepSuccessions(successions) => self.disk.keep_successions(successions),
            Output::KeepTerm(last) => self.disk.keep_term(last),
            Output::Save { version, xml } => {
                self.executor.note_configuration(xml.clone());
                self.running.note_configuration(xml.clone());
                self.disk.save(version, xml);
            }
            Output::KeepAside { version, xml } => self.disk.keep_aside(version, xml),
            Output::Archive(input) => self.disk.archive(input),
            Output::LogActions(entries) => {
                if let Some(log) = &self.action_log {
                    log.append(entries);
                }
            }
            Output::Call(call) => self.call(call),
            Output::Cancel(call) => self.cancel(call),
            Output::Send(part) => self.send(part),
            Output::Alert(alert) => self.alerts.call(*alert),
            // The event loop handles these itself.
            Output::Answer(..) | Output::Publish(_) | Output::Exit | Output::Abort => {}
        }
        self.executor.wants_snapshot().then_some(Input::SnapshotWanted)
    }
}

impl Machine {
    fn call(&mut self, call: AgentCall) {
        #[cfg(feature = "remote")]
        if crate::remote::Channels::handle(&call) {
            return self.channels.call(call);
        }
        self.executor.call(call);
    }

    fn cancel(&mut self, call: CallId) {
        #[cfg(feature = "remote")]
        self.channels.cancel(call);
        self.executor.cancel(call);
    }

    fn send(&mut self, part: Vec<u8>) {
        #[cfg(feature = "corosync")]
        if let Some(network) = &self.network {
            network.send(part);
        }
        #[cfg(not(feature = "corosync"))]
        drop(part);
    }

    /// Follows `fencing-reaction` (STON-3). If the machine can't be reset, at least corosync ends.
    pub(crate) fn react_to_fencing(&self, reaction: Banishment) {
        if reaction == Banishment::Panic
            && let Err(failure) = rustix::system::reboot(rustix::system::RebootCommand::Restart)
        {
            error!("the machine can't be reset: {failure}");
        }
        #[cfg(feature = "corosync")]
        if self.network.is_some()
            && let Err(failure) = crate::membership::Corosync::end()
        {
            error!("{failure}");
        }
    }
}
