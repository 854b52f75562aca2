//! `pengine resource move` and `ban`.

use std::time::Duration;

use clap::Args;
use pengine::Cib;
use pengine::cib::edit::moves;
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine_control::{Change, CibChange, ClientError, Reply, Request, Step, Version, exit_status};
use pengine_controller::core::Ask;
use pengine_controller::core::change::Move;
use pengine_host::duration::parse_lifetime;

use super::super::output::print_warning;
use super::super::{CommandError, real_now, status};
use super::change::{ChangeArgs, Submission, original_of, repeat_if_stale};
use super::{Daemon, unexpected_reply};

#[derive(Debug, Args)]
pub(super) struct BanArgs {
    /// The id of a primitive, group, clone or bundle
    resource: String,
    /// The node's name
    #[arg(group = "place")]
    node: Option<String>,
    /// The same as NODE
    #[arg(long = "node", value_name = "NODE", group = "place")]
    named_node: Option<String>,
    /// Only the promoted role of a promotable clone; the instance itself stays
    #[arg(long, alias = "master")]
    promoted: bool,
    /// Let the constraint end after this time, such as 30min or 2h
    #[arg(long, value_name = "TIME", value_parser = Lifetime::parse)]
    lifetime: Option<Lifetime>,
    /// Don't ask for confirmation, even if the resource can't run on any node afterwards
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    change: ChangeArgs,
    /// For a move to a node: also ban the present node, so that no stickiness or constraint holds the resource there
    #[arg(long, requires = "place")]
    away: bool,
}

/// How long a constraint lasts.
#[derive(Debug, Clone)]
struct Lifetime {
    time: Duration,
    /// What the user's text means, if people often expect something else.
    surprise: Option<String>,
}

impl Lifetime {
    fn parse(text: &str) -> Result<Self, String> {
        let surprise = match text.trim_start_matches(|letter: char| letter.is_ascii_digit()) {
            "" => Some(format!("--lifetime {text} means seconds; write {text}min or {text}h for a longer time")),
            "M" => Some(format!("--lifetime {text} means minutes; write P{text} for months")),
            _ => None,
        };
        Ok(Self { time: parse_lifetime(text)?, surprise })
    }
}

#[derive(Debug, Args)]
pub(super) struct MoveArgs {
    #[command(flatten)]
    common: BanArgs,
    /// Wait for the move, and then remove its constraint; refused if the resource would move back
    #[arg(long, conflicts_with = "lifetime")]
    once: bool,
}

impl BanArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        self.make(daemon, &self.wish(true))
    }

    fn wish(&self, is_ban: bool) -> Move {
        Move {
            resource: self.resource.clone(),
            node: self.node.clone().or_else(|| self.named_node.clone()),
            is_ban,
            is_of_primary: self.promoted,
            lifetime_s: self.lifetime.as_ref().map(|lifetime| lifetime.time.as_secs()),
            bans_origin: self.away,
        }
    }

    fn make(&self, daemon: &Daemon, wish: &Move) -> Result<(), CommandError> {
        if !self.promoted {
            self.change.warn(daemon, &wish.command(), self.yes)?;
        }
        if !self.promoted && self.lifetime.is_none() && !self.away {
            return self.change.make(daemon, wish.command());
        }
        if let Some(surprise) = self.lifetime.as_ref().and_then(|lifetime| lifetime.surprise.as_ref()) {
            print_warning(surprise);
        }
        self.change.make(daemon, Submission::from(wish.command()).by_ask(Ask::Move(wish.clone())))
    }
}

/// The CIB with the constraints of a move in it, and the version that it is made from.
fn with_move(daemon: &Daemon, args: &ChangeArgs, wish: &Move) -> Result<(Cib, Version), CommandError> {
    let (xml, version) = daemon.cib_text(None)?;
    let mut cib = Cib::parse(xml).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
    wish.make(&mut cib, !args.is_forced(), real_now()).map_err(|rejection| ClientError::Refused(rejection.into()))?;
    Ok((cib, version))
}

impl MoveArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let wish = self.common.wish(false);
        if self.once { repeat_if_stale(|| self.move_once(daemon, &wish)) } else { self.common.make(daemon, &wish) }
    }

    fn move_once(&self, daemon: &Daemon, wish: &Move) -> Result<(), CommandError> {
        let args = &self.common.change;
        let (present, read) = daemon.configuration()?;
        let (moved, version) = with_move(daemon, args, wish)?;
        let original =
            original_of(&present, Vec::new()).filter(|_| (read.admin_epoch, read.epoch) == (version.admin_epoch, version.epoch));
        let xml = moved.to_xml_without(|element| element.name() == "status");
        let edit = Change::Cib(CibChange::Replace { xml, base: Some(version) });
        let first = Submission::from(wish.command()).by_constraints(edit.clone()).made_from(original).for_a_moment();
        let clear = removal_of_new_moves(&present, &moved);
        refuse_return(daemon, args, &first, [edit, clear.clone()])?;
        if args.is_dry_run() {
            return args.make(daemon, first);
        }
        let (args, deadline) = (args.waiting(), args.deadline());
        let moved = args.carry_out(daemon, &first, deadline);
        if moved.as_ref().is_err_and(|error| error.is_stale) {
            return moved.map(drop);
        }
        let may_remain = |error: CommandError| {
            let advice =
                format!("The move's constraint may remain. To remove it, run 'pengine resource clear {}'", wish.resource);
            CommandError { message: format!("{}\n{advice}", error.message), ..error }
        };
        // The constraint must go also if the move has failed. If it was never saved, nothing has to go.
        let is_saved = moved.is_ok() || daemon.status().map_err(may_remain)?.version.epoch != version.epoch;
        let cleared = is_saved.then(|| args.carry_out(daemon, &Submission::from(clear.clone()).by_constraints(clear), deadline));
        // The wait after the removal may have timed out, too.
        let is_as_before = || daemon.configuration().is_ok_and(|(now, _)| new_moves(&present, now.root()).is_empty());
        let is_gone = cleared.as_ref().is_some_and(|cleared| cleared.is_ok() || is_as_before());
        let gone = if is_gone {
            "\nThe location constraint created for the move has been removed, so the resource may return to its previous node"
        } else {
            ""
        };
        let mut saved = moved.map_err(|error| CommandError { message: format!("{}{gone}", error.message), ..error })?;
        if let Some(cleared) = cleared {
            saved.version = cleared.map_err(|error| if is_gone { error } else { may_remain(error) })?.version;
        }
        args.show_saved(daemon, &saved)
    }
}

/// The ids of the constraints that a move has added or changed.
fn new_moves<'c>(before: &EditableCib, after: ElementRef<'c>) -> Vec<&'c str> {
    let known: Vec<String> = moves(before.root()).map(|found| write_xml(found.element)).collect();
    moves(after).filter(|found| !known.contains(&write_xml(found.element))).filter_map(|found| found.element.id()).collect()
}

/// The patch that removes them.
fn removal_of_new_moves(before: &EditableCib, after: &Cib) -> Change {
    let deletions: String =
        new_moves(before, after.root()).iter().map(|id| format!(r#"<delete><rsc_location id="{id}"/></delete>"#)).collect();
    Change::Cib(CibChange::Patch { xml: format!("<patch>{deletions}</patch>"), base: None })
}

/// Fails if removing the constraint after the move would interrupt anything again.
fn refuse_return(daemon: &Daemon, args: &ChangeArgs, first: &Submission, both: [Change; 2]) -> Result<(), CommandError> {
    let mut options = args.options(first);
    options.forecast = true;
    let (reply, details) = daemon.send(&Request::Outcome { changes: both.into() }, &options, None)?;
    let (Reply::Cib { .. }, alone) = (&reply, args.plan(daemon, first)?.forecast) else { return Err(unexpected_reply(reply)) };
    let refusal =
        |reason: String| Err(CommandError::new(exit_status::FAILED, format_args!("nothing was changed, because {reason}")));
    let (Some(alone), Some(whole)) = (alone, details.forecast) else {
        return refusal(
            "the daemon can't predict whether the resource would stay on its new node after --once removes the \
            move's constraint. Move it without --once, which keeps the constraint"
                .to_owned(),
        );
    };
    let later: Vec<String> = whole.actions.iter().skip(alone.actions.len()).take(3).map(Step::to_string).collect();
    if later.is_empty() {
        return Ok(());
    }
    let later = later.join(", ");
    refusal(format!(
        "the resource would not stay on its new node after --once removes the move's constraint. The cluster's next actions \
         would be: {later}. Increase the resource's resource-stickiness, or move it without --once, which keeps the \
         constraint"
    ))
}
