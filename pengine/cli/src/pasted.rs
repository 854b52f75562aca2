//! Texts that people paste instead of a whole CIB.

use pengine::crm_language::{is_language, parse};

/// Texts that don't say enough for a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(super) enum ForeignText {
    #[error(
        "this is the status of a cluster, without its configuration; run 'cibadmin --query >cib.xml' there, and name that file"
    )]
    Status,
    #[error("this is the output of 'pcs config'; run 'pcs cluster cib >cib.xml' on the cluster, and name that file")]
    PcsConfig,
    #[error(
        "these are commands of pcs; run 'pcs cluster cib >cib.xml' on the cluster, try each command with 'pcs -f cib.xml', and \
         name that file"
    )]
    PcsCommands,
    #[error("this has only comments and prompts; if a '#' is a prompt, remove it")]
    NoCommands,
}

impl ForeignText {
    /// Recognises a text that can't be read otherwise. XML is left to its parser.
    pub(super) fn of(text: &str) -> Option<Self> {
        const PCS_COMMANDS: [&str; 7] = ["resource", "constraint", "property", "stonith", "cluster", "node", "-f"];
        let has = |marks: &[&str]| marks.iter().any(|mark| text.contains(mark));
        let calls_pcs = |line: &str| {
            line.split_whitespace().skip_while(|word| *word != "pcs").nth(1).is_some_and(|word| PCS_COMMANDS.contains(&word))
        };
        if text.trim_start().starts_with('<') {
            None
        } else if has(&[
            "Current DC:",
            "Online: [",
            "Full List of Resources:",
            "Full list of resources:",
            "Failed Resource Actions:",
        ]) {
            Some(Self::Status)
        } else if has(&[" (class=", "Corosync Nodes:", "Location Constraints:"]) {
            Some(Self::PcsConfig)
        } else if text.lines().any(calls_pcs) {
            Some(Self::PcsCommands)
        } else {
            has_no_commands(text).then_some(Self::NoCommands)
        }
    }
}

/// Whether a text has nothing but comments and prompts.
pub(super) fn has_no_commands(text: &str) -> bool {
    !is_language(text) && parse(text).is_ok()
}

/// Whether a text is a `configuration` element without its CIB.
pub(super) fn is_lone_configuration(text: &str) -> bool {
    behind_prolog(text).starts_with("<configuration>")
}

/// Puts a CIB around a lone `configuration`. Its lines keep their numbers.
pub(super) fn whole_cib(text: &str) -> String {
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
