//! Findings of `check` that concern the explained resource.

use rustc_hash::FxHashSet;

use crate::analysis::check::{Bystanders, Code, Finding, check};
use crate::cib::{Cib, ElementRef};
use crate::model::{ResourceId, Settings};

use super::super::context::ExplainContext;
use super::Hint;

/// The same as [`about`], for a resource with this name.
pub(crate) fn hints_about(cib: &Cib, settings: &Settings, name: &str) -> Vec<Hint> {
    let schedule = crate::schedule::schedule_stored(cib, settings);
    let context = ExplainContext::of(&schedule);
    context.resource(name).map(|resource| about(cib, settings.now, &context, resource)).unwrap_or_default()
}

/// Finds mistakes in a resource's definition and in the constraints that name it.
pub(super) fn about(cib: &Cib, now: i64, context: &ExplainContext<'_, '_>, resource: ResourceId) -> Vec<Hint> {
    let ids = related_ids(cib, context, resource);
    let name = context.run[resource].xml_id.as_str();
    let is_device = context.run[resource].fencing_device;
    let findings_in = |text: String| check(&text, now).map(|findings| findings.findings).unwrap_or_default();
    let top = &context.run[context.run.cluster.outermost_of(resource)].xml_id;
    let in_part = Bystanders::of(cib, &[top]).map(|bystanders| findings_in(bystanders.text_without(cib)));
    // What a misspelt reference means is a guess among all resources.
    let in_part = in_part.filter(|findings| findings.iter().all(|finding| finding.code != Code::DanglingReference));
    let findings = in_part.unwrap_or_else(|| findings_in(cib.to_xml_without(|element| element.name() == "status")));
    let related = findings
        .into_iter()
        .filter(|finding| is_about(finding, &ids, name) || (is_device && finding.code == Code::MutualFencing));
    // Without the status, the content of a bundle can't be found. This is no mistake.
    let is_there = |finding: &Finding| finding.message.split('\'').nth(1).is_some_and(|name| ids.contains(name));
    let related = related.filter(|finding| finding.code != Code::DanglingReference || !is_there(finding));
    let useful = related.filter(|finding| !matches!(finding.code, Code::NoTimeout | Code::NoFencing | Code::UnheededOption));
    let mut hints: Vec<Hint> = Vec::new();
    for finding in useful {
        let hint = Hint { code: finding.code.name().to_owned(), id: finding.id, message: finding.message };
        if !hints.contains(&hint) {
            hints.push(hint);
        }
    }
    hints
}

fn is_about(finding: &Finding, ids: &FxHashSet<&str>, name: &str) -> bool {
    let is_part_of_name = |character: char| character.is_alphanumeric() || matches!(character, '-' | '_' | '.');
    let mut words = finding.message.split(|character| !is_part_of_name(character));
    finding.id.as_ref().is_some_and(|id| ids.contains(id.as_str())) || words.any(|word| word == name)
}

/// The ids of everything in the outermost element of a resource, and of the constraints that name something there.
fn related_ids<'c>(cib: &'c Cib, context: &ExplainContext<'_, '_>, resource: ResourceId) -> FxHashSet<&'c str> {
    let top = &context.run[context.run.cluster.outermost_of(resource)].xml_id;
    let element = cib.resources().and_then(|resources| resources.children().find(|at| at.id() == Some(top)));
    let own: FxHashSet<&str> = element
        .into_iter()
        .flat_map(ElementRef::descendants)
        .filter_map(ElementRef::id)
        .chain(element.and_then(ElementRef::id))
        .collect();
    let constraints = cib.section("constraints").into_iter().flat_map(ElementRef::children);
    let related = constraints.filter(|at| crate::cib::names_in(*at).any(|name| own.contains(name)));
    let ids = related.flat_map(|at| at.descendants().chain([at])).filter_map(ElementRef::id);
    let ids: Vec<&str> = ids.collect();
    own.into_iter().chain(ids).collect()
}
