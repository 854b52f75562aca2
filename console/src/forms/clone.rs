//! A new clone. The form for its meta attributes changes it later.

use pengine::cib::{Accepts, CLONE_ATTRIBUTES, ConfiguredResource, EditableCib, ElementRef, is_true};
use pengine::crm_language::draft::Command;
use pengine::crm_language::{LoadMode, LoadOptions, load};
use pengine_host::agents::addresses;
use pengine_host::agents::agent_of;

use super::Subject;
use super::form::{Field, Form, Layout, Mistake, Section};
use super::names::{self, name_field, new_id, outermost, sorted};
use super::pairs::known_field;
use super::values::Values;
use crate::agents;
use crate::links::CREATE;

pub(super) struct NewClone;

impl Subject for NewClone {
    fn form(&self, cib: &EditableCib) -> Form {
        let choices = sorted(outermost(cib).filter(|top| matches!(top.name(), "primitive" | "group")));
        let service = Field::one_of("service", "Resource or group", None, "choose one", &choices).needed();
        let settings = CLONE_ATTRIBUTES.iter().map(|known| vec![known_field(known.name, known.name, None, known)]).collect();
        let sections = vec![
            Section::new("Clone", vec![vec![service, name_field()]]),
            Section::new("Settings", settings).layout(Layout::Grid),
        ];
        let about = "A clone runs a resource on several nodes. In a promotable clone, one of them is the primary; the agent must be made for that.";
        Form::new("New clone", about, CREATE, sections)
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let service = values.get("service");
        check_content(names::resource(cib, service), "service")?;
        for known in CLONE_ATTRIBUTES {
            check_setting(names::resource(cib, service), known.name, known.name, values.given(known.name))?;
        }
        let id = new_id(&mut names::ids(cib), values, &format!("{service}-clone"))?;
        let meta =
            CLONE_ATTRIBUTES.iter().filter_map(|known| Some((known.name.to_owned(), values.given(known.name)?.to_owned())));
        // The language also lets the constraints of the service name the clone.
        let text = Command::Clone { id: id.clone(), resource: service.to_owned(), meta: meta.collect() }.to_text();
        load(cib, &text, &LoadOptions::new(LoadMode::Add)).map_err(|errors| {
            Mistake::general(errors.iter().map(|error| error.problem.to_string()).collect::<Vec<_>>().join("; "))
        })?;
        Ok(format!("Create the clone {id} of {service}"))
    }
}

/// Refuses an address among the parts of what runs in a clone.
pub(super) fn check_content(resource: Option<ElementRef<'_>>, field: &str) -> Result<(), Mistake> {
    let mut parts = resource.into_iter().flat_map(ElementRef::descendants);
    parts.find_map(addresses::against_clone).map_or(Ok(()), |reason| Err(Mistake::at(field, reason + ".")))
}

/// Finds the values that would make the cluster ignore a clone of a resource, or stop it.
pub(super) fn check_setting(
    resource: Option<ElementRef<'_>>,
    field: &str,
    name: &str,
    value: Option<&str>,
) -> Result<(), Mistake> {
    let is_count = CLONE_ATTRIBUTES.iter().any(|known| known.name == name && known.accepts == Accepts::Integer);
    if is_count && value.is_some_and(|value| value.parse::<u32>().is_err()) {
        return Err(Mistake::at(field, format!("{name} must be a whole number, and not below 0.")));
    }
    if name != "promotable" || !value.is_some_and(is_true) {
        return Ok(());
    }
    let parts: Vec<_> =
        resource.into_iter().flat_map(ElementRef::descendants).filter(|part| part.name() == "primitive").collect();
    let refusal = |part: &ElementRef<'_>, reason| {
        Mistake::at(field, format!("{} can't be promoted. {reason}", part.id().unwrap_or_default()))
    };
    if let Some(part) = parts.iter().find(|part| ConfiguredResource::of(**part).class().is_some_and(|class| class != "ocf")) {
        return Err(refusal(part, "Only an OCF agent can do that."));
    }
    // An agent that this machine doesn't have may be on the nodes.
    let lacks_action = |part: &&ElementRef<'_>| {
        agent_of(**part).and_then(|agent| agents::metadata(&agent).ok()).is_some_and(|metadata| !metadata.offers("promote"))
    };
    parts.iter().find(lacks_action).map_or(Ok(()), |part| Err(refusal(part, "Its agent has no action for that.")))
}
