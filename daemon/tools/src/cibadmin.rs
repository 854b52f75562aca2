//! `cibadmin`: the CIB as it is, and changes of the configuration.

use clap::builder::PossibleValuesParser;
use clap::{ArgGroup, Parser};
use pengine::Cib;
use pengine::cib::{EditableCib, ElementId, ElementRef, write_xml};
use pengine_controller::core::change::SECTIONS;
use pengine_controller::core::{own_schema, section, set_own_schema, version_of};
use rustix::process::getpid;

use super::document::{
    InputArgs, Reliance, WriteBack, apply, create, delete, elements_of, fragment, modify, modify_element, parse, path_of,
    piping_pcs, replace, replace_element, select, top_of,
};
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool, installed, xml};

/// The exit status of a dangerous call without `--force`.
pub(super) const UNSAFE: u8 = 107;

/// Prints the CIB or a part of it, and changes the configuration
///
/// With `CIB_shadow` or `CIB_file` in the environment it works on that file.
#[derive(Debug, Parser)]
#[command(name = "cibadmin", version, disable_version_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("task").required(true))]
pub(super) struct Cibadmin {
    /// Print the CIB
    #[arg(short = 'Q', long, group = "task")]
    query: bool,
    /// Add an element to a section
    #[arg(short = 'C', long, group = "task", requires = "input")]
    create: bool,
    /// Change the element with this name and id
    #[arg(short = 'M', long, group = "task", requires = "input")]
    modify: bool,
    /// Replace the element with the same name and id; a `cib` element replaces the section of --scope, or else the whole configuration
    #[arg(short = 'R', long, group = "task", requires = "input")]
    replace: bool,
    /// Apply a patch of `crm_diff`
    #[arg(short = 'P', long, group = "task", requires = "input", conflicts_with_all = ["scope", "xpath"])]
    patch: bool,
    /// Remove the element with this name and these attributes, or the first one that --xpath selects
    #[arg(short = 'D', long, group = "task")]
    delete: bool,
    /// Remove all elements that --xpath selects; needs --force
    #[arg(short = 'd', long, group = "task", requires = "xpath")]
    delete_all: bool,

    /// Print an empty CIB, with this schema or the newest one
    #[arg(short = 'a', long, value_name = "SCHEMA", group = "task", num_args = 0..=1, default_missing_value = "")]
    empty: Option<String>,
    /// Give the configuration the newest schema; needs --force
    #[arg(short, long, group = "task")]
    upgrade: bool,
    /// Raise the version of the configuration
    #[arg(short = 'B', long, group = "task")]
    bump: bool,
    /// Remove everything but the nodes; needs --force
    #[arg(short = 'E', long, group = "task")]
    erase: bool,

    #[command(flatten)]
    input: InputArgs,

    /// Only this section
    #[arg(short = 'o', long, value_name = "SECTION", value_parser = scopes(), overrides_with = "xpath")]
    scope: Option<String>,
    /// Only the elements that an XPath expression selects
    #[arg(short = 'A', long, value_name = "XPATH", overrides_with = "scope")]
    xpath: Option<String>,
    /// Print the paths of the selected elements
    #[arg(short = 'e', long, requires = "xpath")]
    node_path: bool,
    /// Print elements without their children
    #[arg(short = 'n', long)]
    no_children: bool,
    /// Let --modify add missing elements
    #[arg(short = 'c', long)]
    allow_create: bool,

    /// Apply the access control lists of this user, as the variable `CIB_user` does; only for root and hacluster
    #[arg(short = 'U', long, value_name = "USER")]
    user: Option<String>,

    /// Without effect: the answer always holds for the whole cluster
    #[arg(short = 'l', long, hide = true)]
    local: bool,
    /// Without effect: the tool always waits for the answer
    #[arg(short = 's', long, hide = true)]
    sync_call: bool,
    /// Without effect: `score="score+=5"` always adds
    #[arg(long, hide = true)]
    score: bool,
    /// Without effect: no change makes the daemon read the state again
    #[arg(long, hide = true)]
    update_status: bool,
    /// Without effect: all nodes have the same CIB
    #[arg(short = 'N', long, value_name = "NODE", hide = true)]
    node: Option<String>,
    /// Make the change although it gives the configuration errors, or there is no quorum; without quorum it can be lost
    #[arg(short = 'f', long)]
    force: bool,
    /// Without effect: the tool waits until the daemon answers or the connection breaks
    #[arg(short = 't', long, value_name = "SECONDS", hide = true)]
    timeout: Option<u32>,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for Cibadmin {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        session.act_for(self.user.as_deref());
        if self.force {
            session.force();
            session.waive_quorum();
        }
        if self.query {
            return self.query(session);
        }
        if let Some(schema) = &self.empty {
            return empty_cib(schema);
        }
        if (self.upgrade || self.erase) && !self.force {
            return Err(ToolError::new(UNSAFE, "this changes the whole configuration; add --force if you mean that"));
        }
        if self.delete_all && !self.force {
            return Err(ToolError::new(UNSAFE, "this removes every element that matches; add --force if you mean that"));
        }
        if let Some((_, edit)) =
            [(self.upgrade, upgrade as fn(&mut Cib)), (self.bump, bump), (self.erase, erase)].into_iter().find(|at| at.0)
        {
            let edit = |cib: &mut Cib| {
                edit(cib);
                Ok(())
            };
            return session.change_cib_relying_on(&Reliance::Everything, &edit).map(|()| String::new());
        }
        if let Some(xpath) = self.xpath.as_ref().filter(|_| self.delete || self.delete_all) {
            return self.delete_selected(session, xpath);
        }
        let needs_input = || ToolError::usage("say what to remove, by --xml-text, --xml-file, --xml-pipe or --xpath");
        let text = self.input.read()?.ok_or_else(needs_input)?;
        let fragment = fragment(&text)?;
        if let Some(xpath) = &self.xpath {
            return self.change_selected(session, xpath, &fragment);
        }
        if self.replace && self.scope.is_none() && elements_of(&fragment).any(|element| element.name() == "cib") {
            return session.replace_cib(text).map(|()| String::new());
        }
        let scope = self.scope.as_deref();
        if self.replace
            && session.file().is_none()
            && WriteBack::is_shape(scope, top_of(&fragment))
            && let Some(pcs) = piping_pcs(getpid().as_raw_nonzero().get())
                .map_err(|error| ToolError::failed(format!("can't find the calling program in /proc: {error}")))?
        {
            session.rename_program(&pcs);
            let edit = WriteBack::find(session, &pcs, top_of(&fragment), |_| ())?;
            return session.change_cib(&|cib| edit.apply(cib)).map(|()| String::new());
        }
        session.replace_in_cib(self.replacements(&fragment), &self.reliance(&fragment), &|cib| {
            elements_of(&fragment).try_for_each(|element| match () {
                () if self.create => create(cib, scope, element),
                () if self.modify => modify(cib, scope, element, self.allow_create),
                () if self.replace => replace(cib, scope, element),
                () if self.patch => apply(cib, element),
                () => delete(cib, element),
            })
        })?;
        Ok(String::new())
    }
}

impl Cibadmin {
    fn replacements<'f>(&self, fragment: &'f Cib) -> Vec<ElementRef<'f>> {
        elements_of(fragment).filter(|_| self.replace).collect()
    }

    fn reliance(&self, fragment: &Cib) -> Reliance {
        Reliance::of_all(elements_of(fragment).map(|element| match () {
            () if self.replace => Reliance::of_replacement(element),
            () if self.patch => Reliance::of_patch(element),
            () => Reliance::NOTHING,
        }))
    }

    fn query(&self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let text = session.cib_text()?;
        if self.xpath.is_none() && self.scope.is_none() && !self.no_children {
            return Ok(if text.ends_with('\n') { text } else { text + "\n" });
        }
        let schema = EditableCib::parse(&text).map_err(ToolError::unusable)?.schema().to_owned();
        let mut cib = parse(text)?;
        let root = cib.root().element_id();
        set_own_schema(&mut cib, None);
        cib.tree_mut().set(root, "validate-with", &schema);
        let found = match (&self.xpath, &self.scope) {
            (Some(xpath), _) => select(&cib, xpath)?,
            (None, Some(scope)) => section(&cib, scope).map(ElementRef::element_id).into_iter().collect(),
            (None, None) => vec![cib.root().element_id()],
        };
        if found.is_empty() {
            return Err(ToolError::no_such("nothing of the CIB is selected"));
        }
        let elements = || found.iter().map(|&id| cib.element(id));
        if self.node_path {
            return Ok(elements().map(|element| path_of(element) + "\n").collect());
        }
        Ok(match &found[..] {
            [only] => self.written(cib.element(*only)),
            // Scripts look at single lines, so each element begins on its own line.
            _ => xml::element("xpath-query", &[], &elements().map(|element| self.written(element)).collect::<String>()),
        })
    }

    fn written(&self, element: ElementRef<'_>) -> String {
        if self.no_children {
            xml::element(element.name(), &element.attributes().collect::<Vec<_>>(), "")
        } else {
            write_xml(element)
        }
    }

    /// Adds to, changes or replaces each element that an expression selects.
    fn change_selected(&self, session: &mut Session<'_>, xpath: &str, fragment: &Cib) -> Result<String, ToolError> {
        let element = top_of(fragment);
        session.replace_in_cib(self.replacements(fragment), &self.reliance(fragment), &|cib| {
            let selected = select(cib, xpath)?;
            if selected.is_empty() {
                return Err(ToolError::no_such("nothing of the CIB is selected"));
            }
            selected.into_iter().try_for_each(|present| match () {
                () if self.modify => modify_element(cib, present, element),
                () if self.replace => replace_element(cib, present, element),
                () => {
                    cib.tree_mut().add_copy(Some(present), element);
                    Ok(())
                }
            })
        })?;
        Ok(String::new())
    }

    fn delete_selected(&self, session: &mut Session<'_>, xpath: &str) -> Result<String, ToolError> {
        session.change_cib(&|cib: &mut Cib| {
            let selected = select(cib, xpath)?;
            let most = if self.delete_all { usize::MAX } else { 1 };
            selected.into_iter().take(most).try_for_each(|element| remove(cib, element))
        })?;
        Ok(String::new())
    }
}

/// An empty CIB. Without a name it has the newest schema that the clients know.
pub(super) fn empty_cib(schema: &str) -> Result<String, ToolError> {
    let schema = if schema.is_empty() { installed::schema_name(installed::cib_schema()) } else { schema.to_owned() };
    let text = EditableCib::empty(&schema).to_xml();
    parse(text.clone()).map(|_| text)
}

pub(super) fn upgrade(cib: &mut Cib) {
    let newest = installed::cib_schema();
    let own = own_schema(cib).and_then(|name| installed::version(name.strip_prefix("pacemaker-")?));
    if own.is_some_and(|own| own < newest) {
        set_own_schema(cib, (newest < installed::NEWEST_CIB).then(|| installed::schema_name(newest)).as_deref());
    }
}

pub(super) fn bump(cib: &mut Cib) {
    let (root, epoch) = (cib.root().element_id(), version_of(cib).epoch.saturating_add(1));
    cib.tree_mut().set(root, "epoch", &epoch.to_string());
}

pub(super) fn erase(cib: &mut Cib) {
    let sections =
        cib.root().children_named("configuration").flat_map(ElementRef::children).filter(|section| section.name() != "nodes");
    let entries: Vec<ElementId> = sections.flat_map(ElementRef::children).map(ElementRef::element_id).collect();
    entries.into_iter().for_each(|entry| cib.tree_mut().remove(entry));
}

/// The sections for --scope.
fn scopes() -> PossibleValuesParser {
    PossibleValuesParser::new(["configuration", "status"].into_iter().chain(SECTIONS))
}

pub(super) fn remove(cib: &mut Cib, element: ElementId) -> Result<(), ToolError> {
    let above = std::iter::successors(Some(cib.element(element)), |at| at.parent());
    let names: Vec<&str> = above.map(ElementRef::name).collect();
    let is_optional = matches!(names[..], [section, "configuration", _] if !SECTIONS[..4].contains(&section));
    if names.len() < if names.contains(&"status") { 3 } else { 4 } && !is_optional {
        return Err(ToolError::usage("a CIB needs this section; remove the elements in it"));
    }
    cib.tree_mut().remove(element);
    Ok(())
}
