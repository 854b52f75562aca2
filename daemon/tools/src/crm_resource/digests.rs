//! `--digests`: the digests that the history of a resource would get with other parameters.

use pengine::{Digest, OperationDigests, Settings, Snapshot};

use crate::session::{Session, ToolError, real_now};
use crate::xml;

pub(super) fn digests(
    session: &mut Session<'_>,
    resource: &str,
    node: Option<&str>,
    replaced: &[(String, String)],
) -> Result<String, ToolError> {
    let node = node.ok_or_else(|| ToolError::usage("--digests needs a node; name it with --node"))?;
    let (cib, settings) = (session.cib()?, Settings { now: real_now(), ..Settings::default() });
    let Some((task, interval_ms, OperationDigests { all, public, restart })) =
        Snapshot::read(&cib, &settings).digests(resource, node, replaced)
    else {
        return Err(ToolError::no_such(format_args!("there is no primitive '{resource}', or no node '{node}'")));
    };
    let kinds =
        [("all", "all", Some(all)), ("nonprivate", "non-private", Some(public)), ("nonreloadable", "non-reloadable", restart)];
    let line = |(kind, words, digest): (&str, &str, Option<Digest>)| {
        let Digest { hash, parameters } = digest?;
        if !session.is_xml {
            return Some(format!("{hash} ({words} parameters)\n"));
        }
        let parameters: Vec<(&str, &str)> = parameters.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        Some(xml::element("digest", &[("type", kind), ("hash", &hash)], &xml::element("parameters", &parameters, "")))
    };
    let lines: String = kinds.into_iter().filter_map(line).collect();
    let attributes = [("resource", resource), ("node", node), ("task", &task), ("interval", &format!("{interval_ms}ms"))];
    Ok(if session.is_xml { xml::element("digests", &attributes, &lines) } else { lines })
}
