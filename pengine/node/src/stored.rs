//! All that outlasts a daemon: what each copy survives, and which copy wins.
//!
//! | What | Copy | It survives | Which copy wins |
//! |---|---|---|---|
//! | configuration | the newest generation on each node's disk, with its [`Lineage`] | a power loss | the one that `cluster/ranking.rs` ranks first. A loser with changes of its own is set aside |
//! | last term | the file `term` | a power loss | the highest number. The next term's is one more |
//! | status section and shared state | the replica of each running daemon | the loss of any daemons but the last | that of the latest term with quorum, and then the highest applied index. Each running node supplies its own section |
//! | the node's own section, and its calls | the memo | a crash of the daemon, but no boot, graceful shutdown or fencing | the cluster's, if it has every report that the memo has seen handled. Otherwise the memo's (`Continuation`) |
//! | transient attributes | the replica: visible values in the status section, private and delayed ones in the shared state | as the replica | this one, as long as the cluster has it |
//! | | the memo of their node | as the memo | only if the cluster has dropped them. Values that were set since then win |
//! | | the memos of the other nodes | as the memo | only after all daemons have crashed, and only if that memo has got further than the node's own |
//! | | the memo's accepted updates | as the memo | always: no coordinator has seen them, so they are sent again. Their keys make them count once |
//! | | `attributes.json`, only on a standalone node | an exit that leaves services running, but no boot | only without a memo |
//! | started instances | one file for each, and the memo | any exit of the daemon, but no boot | the memo, because the files are written later. The files alone only say what to probe or stop |
//! | tickets | the replica | as the replica | that of the latest term with quorum, without what any copy has revoked |
//! | | the memo | as the memo | only if all members of the last term with quorum return before the first decision |
//! | | the file `tickets` | in a cluster a power loss; on a standalone node any exit | in a cluster it can only revoke. On a standalone node it counts |
//! | fenced daemons | the successions in the shared state, the memo and the file `successions` | a power loss | none: they are merged, and a fencing that any copy knows counts |
//!
//! # Invariants
//!
//! * A change is acknowledged only when enough disks have it that every later majority includes one of them.
//! * The file `term` never gives a configuration a later term than the one that it comes from ([`TermRecord`]).
//! * No disk starts a node with a configuration that was refused ([`NewestGeneration`]).
//! * The memo has each call before its agent starts, and each update before it is acknowledged.
//! * Nothing from a memo counts after its node was fenced, and no file on a disk grants a ticket in a cluster.

mod newest_generation;
mod term_record;

use pengine::Cib;
use pengine_controller::core::{Attributes, StartedInstance, Successions, Tickets};

pub use self::newest_generation::NewestGeneration;
pub use self::term_record::TermRecord;
use crate::lineage::Lineage;
use crate::recovery::Memo;
use crate::term::LastTerm;

/// What earlier daemons have left on a machine.
#[derive(Debug, Clone)]
pub struct Stored<'c> {
    /// The configuration that was saved last.
    pub cib: &'c Cib,
    /// Where that comes from.
    pub lineage: Lineage,
    /// None if the node has never been in a cluster.
    pub last_term: Option<LastTerm>,
    /// The tickets that the last daemon knew.
    pub tickets: Tickets,
    /// What earlier daemons knew of fenced nodes (STON-36).
    pub successions: Successions,
    /// The instances that were started since the boot, and not stopped.
    pub instances: Vec<StartedInstance>,
    /// The transient attributes of a standalone node.
    pub attributes: Attributes,
    /// What the last daemon was doing, if it has crashed.
    pub memo: Option<Memo>,
}

impl<'c> Stored<'c> {
    /// What a machine has on which no daemon has run.
    #[must_use]
    pub fn only(cib: &'c Cib) -> Self {
        Self {
            cib,
            lineage: Lineage::default(),
            last_term: None,
            tickets: Tickets::default(),
            successions: Successions::default(),
            instances: Vec::new(),
            attributes: Attributes::default(),
            memo: None,
        }
    }
}
