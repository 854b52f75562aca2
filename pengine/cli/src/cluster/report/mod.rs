//! `pengine cluster report`: collects a support bundle from all nodes.

mod bundle;
pub(crate) mod crm_report;

use std::path::{Path, PathBuf};

use clap::Args;
use pengine::Cib;
use pengine::agent::SecretNames;
use pengine_host::files::{Durability, NewFile};

use self::bundle::{Bundle, CIB};
use super::super::live::other_inputs::other_inputs;
use super::super::output::{print_note, print_warning};
use super::super::socket::SocketArg;
use super::super::time;
use super::super::{CommandError, real_now, status};
use super::machine::{Machine, Member};
use super::remote_nodes::addresses;
use super::{doctor, print_line};

const SCRIPT: &str = include_str!("collect.sh");
const ENDING: &str = ".tar.bz2";
/// The file in which the script says what it could not collect.
const GAPS: &str = "gaps.txt";
const LIMITS: &str = "\
Each node's journal.txt has at most the newest 200,000 lines of that time, and its kernel.txt the newest 20,000.
A command that collects something is ended after 30 seconds. Whatever these limits have cut is listed below.
The values of secret parameters, and text that has the form of a password, are masked. A secret in another form may remain.
";

#[derive(Debug, Args)]
pub(super) struct ReportArgs {
    /// The name of the archive; it gets the ending .tar.bz2 [default: pengine-report-DATE-TIME]
    #[arg(value_name = "FILE")]
    output: Option<PathBuf>,
    /// The start of the span of time, such as 2h, '3 days' or '2026-12-24 08:00'
    #[arg(long, value_name = "TIME", default_value = "24h")]
    since: String,
    /// Its end [default: now]
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Collect only from this node; may be repeated
    #[arg(long, value_name = "NODE")]
    node: Vec<String>,
    /// Collect only from this machine
    #[arg(long, conflicts_with = "node")]
    local: bool,
    /// Also mask the parameters with this name; may be repeated
    #[arg(long, value_name = "NAME")]
    mask: Vec<String>,
}

impl ReportArgs {
    pub(super) fn run(&self, members: &[Member<'_>], socket: &SocketArg, is_dry_run: bool) -> Result<(), CommandError> {
        let now = real_now();
        let (since, until) = (time::parse(&self.since)?, self.until.as_deref().map_or(Ok(now), time::parse)?);
        if since > until {
            return Err(CommandError::new(
                status::USAGE,
                "the end of the report's period (--until) is earlier than its start \
                (--since)",
            ));
        }
        let (root, path) = self.names(now);
        let span = format!("from {} to {}", time::text(since), time::text(until));
        if is_dry_run {
            return print_line(&format!("Would collect what happened {span} into {}", path.display()));
        }
        let failed = |error| CommandError::new(status::CANNOT_CREATE, format_args!("can't write {}: {error}", path.display()));
        let file = NewFile::create_private(&path).map_err(failed)?;

        let mut collection = Collection { since, until, bundle: Bundle::default(), reached: Vec::new(), gaps: Vec::new() };
        self.collect(&mut collection, members, socket)?;
        let Collection { bundle, reached, gaps, .. } = collection;
        let about = format!("This report covers the time {span}.\nIt contains files from {}.\n{LIMITS}", reached.join(", "));
        let readme = gaps.iter().fold(about, |text, gap| text + gap + "\n");
        let (names, mut bytes) = (SecretNames::default().with_marked(self.mask.iter().map(String::as_str)), Vec::new());
        for problem in bundle.write(&mut bytes, &root, &readme, names, now.unsigned_abs()).map_err(failed)? {
            print_warning(&problem);
        }
        file.write_parts(&[&bytes], Durability::Visible).map_err(failed)?;
        print_line(&format!(
            "Wrote {} with the files of {}, and {} saved inputs.\nPasswords and keys are masked. Check the archive for other secrets before you send it.",
            path.display(),
            reached.join(", "),
            bundle.input_count()
        ))
    }

    /// The directory in the archive, and the path of the archive.
    fn names(&self, now: i64) -> (PathBuf, PathBuf) {
        let usual = || format!("pengine-report-{}", time::text(now).replace(' ', "-").replace(':', ""));
        let named = self.output.as_ref().map_or_else(usual, |path| path.to_string_lossy().into_owned());
        let stem =
            if Path::new(&named).is_dir() { format!("{named}/{}", usual()) } else { named.trim_end_matches(ENDING).to_owned() };
        (Path::new(&stem).file_name().unwrap_or_default().into(), format!("{stem}{ENDING}").into())
    }

    fn collect(&self, collection: &mut Collection, members: &[Member<'_>], socket: &SocketArg) -> Result<(), CommandError> {
        let is_wanted = |name: &str| self.node.is_empty() || self.node.iter().any(|node| node.eq_ignore_ascii_case(name));
        let wanted =
            members.iter().copied().filter(|member| is_wanted(member.name) && !(self.local && member.machine.address.is_some()));
        let (mut reached, skipped): (Vec<Member<'_>>, Vec<_>) = wanted.partition(|&member| collection.add(member));
        // This machine comes first, so the commands that read the archive show its view.
        reached.sort_by_key(|member| member.machine.address.is_some());
        let cib = reached.iter().find_map(|member| collection.bundle.text(&Path::new(member.name).join(CIB))).map(str::to_owned);
        let remotes = cib.as_deref().and_then(|text| Cib::parse(text).ok()).map(|cib| addresses(&cib)).unwrap_or_default();
        for (name, address) in remotes.iter().filter(|(name, _)| is_wanted(name) && !self.local) {
            collection.add(Member { name, machine: Machine { address: Some(address) } });
        }
        let known = || members.iter().map(|member| member.name).chain(remotes.iter().map(|(name, _)| name.as_str()));
        if let Some(name) = self.node.iter().find(|name| !known().any(|known| known.eq_ignore_ascii_case(name))) {
            let problem = format_args!("there is no node '{name}'; the nodes are {}", known().collect::<Vec<_>>().join(", "));
            return Err(CommandError::new(status::CANNOT_CREATE, problem));
        }
        collection.add_inputs_of(&skipped, socket);
        if collection.reached.is_empty() {
            return Err(CommandError::new(status::DISCONNECTED, "no report was written, because no node could be reached"));
        }
        cib.into_iter().for_each(|cib| collection.bundle.add_text(CIB, cib));
        let findings = doctor::examine_all(&reached).map_or_else(|error| error.message, |findings| findings.lines.join("\n"));
        collection.bundle.add_text("doctor.txt", findings + "\n");
        Ok(())
    }
}

/// A bundle while it is collected.
struct Collection {
    since: i64,
    until: i64,
    bundle: Bundle,
    reached: Vec<String>,
    /// What is missing, in whole sentences.
    gaps: Vec<String>,
}

impl Collection {
    /// Returns whether the machine could be reached.
    fn add(&mut self, Member { name, machine }: Member<'_>) -> bool {
        print_note(format!("collecting from {name}"));
        let archive = machine
            .run("sh -s", format!("set -- {} {}\n{SCRIPT}", self.since, self.until).as_bytes())
            .map_err(|error| error.message);
        let added = archive.and_then(|archive| self.bundle.add_node(name, &archive).map_err(|error| error.to_string()));
        match &added {
            Ok(()) => self.reached.push(name.to_owned()),
            Err(reason) => self.note_gap(format!("{name} is skipped: {reason}")),
        }
        let gaps = self.bundle.text(&Path::new(name).join(GAPS)).unwrap_or_default().to_owned();
        gaps.lines().for_each(|gap| self.note_gap(format!("On {name}, {gap}")));
        added.is_ok()
    }

    /// Many sites allow root no ssh. The daemons of such nodes still send their inputs.
    fn add_inputs_of(&mut self, skipped: &[Member<'_>], socket: &SocketArg) {
        if skipped.is_empty() {
            return;
        }
        let found = match other_inputs(socket, Some(self.since), Some(self.until)) {
            Ok(found) => found.unwrap_or_default(),
            Err(error) => {
                return self.note_gap(format!(
                    "The local daemon can't fetch the saved scheduler inputs from the nodes that were skipped above: {}",
                    error.message
                ));
            }
        };
        for Member { name, .. } in skipped {
            if found.report.inputs.iter().any(|found| found.input.path.starts_with(name)) {
                let inputs = if found.shortened.iter().any(|node| node == name) { "newest saved inputs" } else { "saved inputs" };
                self.note_gap(format!(
                    "The report is incomplete for {name}. It has no logs from that node, only the {inputs} that its daemon has sent."
                ));
            }
        }
        let is_skipped = |path: &Path| skipped.iter().any(|member| path.starts_with(member.name));
        self.bundle.add_action_logs(found.report.action_logs.into_iter().filter(|(path, _)| is_skipped(path)));
        self.bundle.add_inputs(found.report.inputs.into_iter().filter(|found| is_skipped(&found.input.path)));
    }

    fn note_gap(&mut self, text: String) {
        print_warning(&text);
        self.gaps.push(text);
    }
}
