//! A new clone. The form for its meta attributes changes it later.

use pengine::cib::{CLONE_ATTRIBUTES, EditableCib};
use pengine::crm_language::draft::Command;
use pengine::crm_language::{LoadMode, LoadOptions, load};

use super::Subject;
use super::form::{Field, Form, Layout, Mistake, Section};
use super::names::{self, name_field, new_id, outermost, sorted};
use super::pairs::known_field;
use super::values::Values;
use crate::links::CREATE;

pub(super) struct NewClone;

impl Subject for NewClone {
    fn form(&self, cib: &EditableCib) -> Form {
        let choices = sorted(outermost(cib).filter(|top| matches!(top.name(), "primitive" | "group")));
        let service = Field::one_of("service", "Service or group", None, "choose one", &choices).needed();
        let settings = CLONE_ATTRIBUTES.iter().map(|known| vec![known_field(known.name, known.name, None, known)]).collect();
        let sections = vec![
            Section::new("Clone", vec![vec![service, name_field()]]),
            Section::new("Settings", settings).layout(Layout::Grid),
        ];
        let about = "A clone runs a service on several nodes. In a promotable clone, one of them is the primary; the agent must be made for that.";
        Form::new("New clone", about, CREATE, sections)
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let service = values.get("service");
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
