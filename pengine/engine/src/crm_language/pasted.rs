//! Texts that people paste instead of a whole CIB.

use super::prompts::behind_prompt;
use super::{ErrorKind, is_language, parse};
use crate::cib::storable::plain;

/// Texts that don't say enough for a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)] // The messages say it.
pub enum ForeignText {
    #[error(
        "this is the status of a cluster, without its configuration; run 'cibadmin --query >cib.xml' there, and pass that file to pengine"
    )]
    Status,
    #[error("this is the output of 'pcs config'; run 'pcs cluster cib >cib.xml' on the cluster, and pass that file to pengine")]
    PcsConfig,
    #[error(
        "these are commands of pcs; run 'pcs cluster cib >cib.xml' on the cluster, run each command with 'pcs -f cib.xml', and pass that file to pengine"
    )]
    PcsCommands,
    #[error(
        "this is a log, without the configuration; 'pengine history' explains the inputs that the cluster has saved, such as the \
         pe-input files that a log names"
    )]
    Log,
    #[error(
        "this is a file for Ansible; run it, then run 'pcs cluster cib >cib.xml' on the cluster, and pass that file to pengine"
    )]
    Ansible,
    #[error("this is a shell script; run it, then run 'cibadmin --query >cib.xml' on the cluster, and pass that file to pengine")]
    Script,
    #[error("the input contains no commands, only comments and prompts; if a leading '#' is a shell prompt, remove it")]
    NoCommands,
    #[error("this is JSON, but a CIB is XML; 'pengine cib query' and 'cibadmin --query' print the CIB of a cluster")]
    Json,
    #[error(
        "this is corosync.conf, which has no resources; run 'cibadmin --query >cib.xml' on the cluster, put both files into one \
         directory, and pass that directory to pengine"
    )]
    Corosync,
}

impl ForeignText {
    /// Recognises a text that can't be read otherwise. XML is left to its parser.
    #[must_use]
    pub fn of(text: &str) -> Option<Self> {
        const PCS_COMMANDS: [&str; 7] = ["resource", "constraint", "property", "stonith", "cluster", "node", "-f"];
        let has = |marks: &[&str]| marks.iter().any(|mark| text.contains(mark));
        let calls_pcs = |line: &str| {
            line.split_whitespace().skip_while(|word| *word != "pcs").nth(1).is_some_and(|word| PCS_COMMANDS.contains(&word))
        };
        // A status that begins with `Node List:` only looks like the language.
        let has_wrong_syntax = || parse(text).is_err_and(|errors| errors.iter().any(|at| at.problem.kind() == ErrorKind::Syntax));
        let status =
            ["Current DC:", "Online: [", "Full List of Resources:", "Full list of resources:", "Failed Resource Actions:"];
        if is_xml(text) {
            None
        } else if is_json(text) {
            Some(Self::Json)
        } else if text
            .lines()
            .any(|line| matches!(line.trim().strip_suffix('{').map(str::trim_end), Some("totem" | "nodelist" | "quorum")))
        {
            Some(Self::Corosync)
        } else if has(&status) && has_wrong_syntax() {
            Some(Self::Status)
        } else if is_language(text) {
            None
        } else if has(&["ha_cluster_", "ansible.builtin.", "- hosts:", "\n  hosts:", "\n  tasks:", "- name:"]) {
            Some(Self::Ansible)
        } else if text.lines().any(is_of_log) {
            Some(Self::Log)
        } else if has(&[" (class=", "Corosync Nodes:", "Location Constraints:"]) {
            Some(Self::PcsConfig)
        } else if text.lines().any(calls_pcs) {
            Some(Self::PcsCommands)
        } else if text.starts_with("#!") {
            Some(Self::Script)
        } else {
            parse(text).is_ok().then_some(Self::NoCommands)
        }
    }
}

/// A pasted text may begin with `[root@oak ~]#`.
fn is_json(text: &str) -> bool {
    let start = text.trim_start();
    start.starts_with('{') || start.strip_prefix('[').is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
}

/// Whether a line has a time and the name of a daemon of a cluster.
fn is_of_log(line: &str) -> bool {
    const DAEMONS: [&str; 8] = ["pacemaker-", "pacemakerd", "pengine", "crmd", "lrmd", "stonith-ng", "corosync", "attrd"];
    let is_time =
        |bytes: &[u8]| matches!(bytes, [a, b':', b, c, b':', d] if [a, b, c, d].iter().all(|digit| digit.is_ascii_digit()));
    line.as_bytes().windows(6).any(is_time) && (DAEMONS.iter().any(|name| line.contains(name)) || line.contains("Z  INFO "))
}

/// Whether a text is meant to be XML.
#[must_use]
pub fn is_xml(text: &str) -> bool {
    text.trim_start().starts_with('<')
}

/// Removes the colours of a terminal, the marks of a Markdown block, the quotation marks of a mail, and the prompts around XML. The lines
/// keep their numbers.
#[must_use]
pub fn tidy(text: String) -> String {
    // Without a sequence, an invisible character may be part of a value, and whoever stores that value judges it.
    let text = if text.contains("\x1b[") { plain(&text) } else { text };
    let text = without_code_fence(&text).unwrap_or(text);
    let text = without_mail_quotes(&text).unwrap_or(text);
    xml_without_prompts(&text).unwrap_or(text)
}

/// None unless the whole text is a code block of Markdown.
fn without_code_fence(text: &str) -> Option<String> {
    let (_, inside) =
        ["```", "~~~"].into_iter().find_map(|mark| text.trim().strip_prefix(mark)?.strip_suffix(mark)?.split_once('\n'))?;
    let skipped = text.lines().take_while(|line| line.trim().is_empty()).count() + 1;
    // A declaration has to be at the very beginning of XML.
    Some(if inside.starts_with("<?xml") { inside.to_owned() } else { "\n".repeat(skipped) + inside })
}

/// None unless the whole text is quoted. An answer between quoted lines may correct them, so only its reader can choose.
fn without_mail_quotes(text: &str) -> Option<String> {
    let is_attribution = |line: &str| !line.starts_with(['<', '#']) && line.trim_end().ends_with("wrote:");
    let is_quoted = |line: &&str| !line.trim().is_empty() && !is_attribution(line);
    let depth_of = |line: &str| line.chars().take_while(|&sign| sign == '>' || sign == ' ').filter(|&sign| sign == '>').count();
    let mut depths = text.lines().filter(is_quoted).map(|line| Some(depth_of(line)).filter(|&depth| depth > 0));
    let depth = depths.try_fold(usize::MAX, |least, depth| Some(least.min(depth?))).filter(|&depth| depth < usize::MAX)?;
    let bare = |line: &'_ str| {
        let rest = line.splitn(depth + 1, '>').nth(depth).filter(|_| is_quoted(&line)).unwrap_or_default();
        format!("{}\n", rest.strip_prefix(' ').unwrap_or(rest))
    };
    Some(text.lines().map(bare).collect())
}

/// None unless the text is XML with prompts before or after it.
fn xml_without_prompts(text: &str) -> Option<String> {
    let is_around = |line: &&str| {
        let line = line.trim();
        line.is_empty() || behind_prompt(line).is_some() || line.starts_with('#') && !line.ends_with('>')
    };
    let (before, rest) = text.split_at(text.split_inclusive('\n').take_while(is_around).map(str::len).sum());
    let after: usize = rest.split_inclusive('\n').rev().take_while(is_around).map(str::len).sum();
    let (xml, after) = rest.split_at(rest.len() - after);
    if !is_xml(xml) || before.trim().is_empty() && after.trim().is_empty() {
        return None;
    }
    // Nothing may come before a declaration.
    let (declaration, xml) = xml.split_at(xml.find("?>").filter(|_| xml.starts_with("<?")).map_or(0, |end| end + 2));
    Some([declaration, &"\n".repeat(before.matches('\n').count()), xml].concat())
}

/// Whether a text is a `configuration` element without its CIB.
#[must_use]
pub fn is_lone_configuration(text: &str) -> bool {
    behind_prolog(text).starts_with("<configuration>")
}

/// Puts a CIB around a lone `configuration`. Its lines keep their numbers.
#[must_use]
pub fn whole_cib(text: &str) -> String {
    let (prolog, configuration) = text.split_at(text.len() - behind_prolog(text).len());
    format!(
        r#"{prolog}<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="0" num_updates="0">{configuration}<status/></cib>"#
    )
}

/// Returns an XML text without the declaration and the comments at its beginning.
fn behind_prolog(text: &str) -> &str {
    let mut rest = text.trim_start();
    let marks = [("<?", "?>"), ("<!--", "-->")];
    while let Some((_, behind)) = marks.iter().find_map(|(start, end)| rest.strip_prefix(start)?.split_once(end)) {
        rest = behind.trim_start();
    }
    rest
}
