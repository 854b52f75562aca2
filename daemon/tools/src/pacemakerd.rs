//! `pacemakerd`: the version and the features. Agents and clients choose their calls by them.

use clap::Parser;
use pengine::cib::FEATURE_SET;

use super::session::{Session, ToolError};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// The version of Pacemaker that the tools replace.
pub(super) const VERSION: &str = "3.0.2";

const FEATURES: [&str; 6] = ["cibsecrets", "corosync-ge-2", "lsb", "monotonic", "service", "systemd"];

/// Prints the version of Pacemaker that this program replaces
#[derive(Debug, Parser)]
#[command(name = "pacemakerd", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct Pacemakerd {
    /// Print the version and the features
    #[arg(short = 'F', long, required = true)]
    features: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for Pacemakerd {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if !session.is_xml {
            return Ok(format!("Pacemaker {VERSION} (Build: {})\n Supporting v{FEATURE_SET}: {}\n", build(), FEATURES.join(" ")));
        }
        let features = xml::element("features", &[], &FEATURES.map(|name| xml::text("feature", &[], name)).concat());
        Ok(xml::element("pacemakerd", &[("version", VERSION), ("build", &build()), ("feature_set", FEATURE_SET)], &features))
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }
}

/// What each tool prints for `--version`.
pub(super) fn version_line() -> String {
    format!("Pacemaker {VERSION} (pengined {} in its place)\n", env!("CARGO_PKG_VERSION"))
}

/// What stands where Pacemaker names its build.
pub(super) fn build() -> String {
    format!("pengined-{}", env!("CARGO_PKG_VERSION"))
}
