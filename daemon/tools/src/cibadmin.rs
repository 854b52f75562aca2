//! `cibadmin`: the CIB as it is, and changes of the configuration.

use std::io::Read;
use std::path::PathBuf;

use clap::builder::PossibleValuesParser;
use clap::{ArgGroup, Parser};
use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, write_xml};

use super::document::{apply, create, delete, elements_of, fragment, modify, path_of, read, replace, select};
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};
use pengine_controller::core::change::SECTIONS;
use pengine_controller::core::section;

/// Prints the CIB or a part of it, and changes the configuration
///
/// With `CIB_shadow` or `CIB_file` in the environment it works on that file.
#[derive(Debug, Parser)]
#[command(name = "cibadmin", version, disable_version_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("task").required(true))]
#[command(group = ArgGroup::new("input"))]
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
    /// Remove all elements that --xpath selects
    #[arg(short = 'd', long, group = "task", requires = "xpath")]
    delete_all: bool,

    /// The XML for the change
    #[arg(short = 'X', long, value_name = "XML", group = "input")]
    xml_text: Option<String>,
    /// The file with the XML
    #[arg(short = 'x', long, value_name = "FILE", group = "input")]
    xml_file: Option<PathBuf>,
    /// Read the XML from standard input
    #[arg(short = 'p', long, group = "input")]
    xml_pipe: bool,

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

    /// Without effect: the answer always holds for the whole cluster
    #[arg(short = 'l', long, hide = true)]
    local: bool,
    /// Without effect: the tool always waits for the answer
    #[arg(short = 's', long, hide = true)]
    sync_call: bool,
    /// Make the change although it gives the configuration errors
    #[arg(short = 'f', long, hide = true)]
    force: bool,
    /// Without effect: the tool waits until the daemon answers or the connection breaks
    #[arg(short = 't', long, value_name = "SECONDS", hide = true)]
    timeout: Option<u32>,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for Cibadmin {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.force {
            session.force();
        }
        if self.query {
            return self.query(session);
        }
        if let Some(xpath) = &self.xpath {
            return self.delete_selected(session, xpath);
        }
        if self.delete && self.scope.is_some() && !self.has_input() {
            return Err(ToolError::usage("--delete removes elements, not sections; name one by --xml-text or --xpath"));
        }
        let text = self.input()?;
        let fragment = fragment(&text)?;
        if self.replace && self.scope.is_none() && elements_of(&fragment).any(|element| element.name() == "cib") {
            return session.replace_cib(text).map(|()| String::new());
        }
        let scope = self.scope.as_deref();
        session.change_cib(&|cib| {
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
    fn has_input(&self) -> bool {
        self.xml_text.is_some() || self.xml_file.is_some() || self.xml_pipe
    }

    fn input(&self) -> Result<String, ToolError> {
        if let Some(text) = &self.xml_text {
            return Ok(text.clone());
        }
        if let Some(path) = &self.xml_file {
            return read(path);
        }
        if !self.xml_pipe {
            return Err(ToolError::usage("say what to remove, by --xml-text, --xml-file, --xml-pipe or --xpath"));
        }
        let mut text = String::new();
        let read = std::io::stdin().read_to_string(&mut text);
        read.map_err(|error| ToolError::failed(format_args!("can't read standard input: {error}")))?;
        Ok(text)
    }

    fn query(&self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let text = session.cib_text()?;
        if self.xpath.is_none() && self.scope.is_none() && !self.no_children {
            return Ok(if text.ends_with('\n') { text } else { text + "\n" });
        }
        let cib = super::document::parse(text)?;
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
            _ => {
                // Scripts look at single lines, so each element begins on its own line.
                let texts = elements().map(|element| self.written(element));
                let lines: String =
                    texts.flat_map(|text| text.lines().map(|line| format!("  {line}\n")).collect::<Vec<_>>()).collect();
                format!("<xpath-query>\n{lines}</xpath-query>\n")
            }
        })
    }

    fn written(&self, element: ElementRef<'_>) -> String {
        if !self.no_children {
            return write_xml(element);
        }
        let mut alone = pengine::cib::Tree::default();
        let copy = alone.add_root(element.name());
        element.attributes().for_each(|(name, value)| alone.set(copy, name, value));
        write_xml(alone.get(copy))
    }

    fn delete_selected(&self, session: &mut Session<'_>, xpath: &str) -> Result<String, ToolError> {
        if !self.delete && !self.delete_all {
            return Err(ToolError::usage("--xpath is for --query, --delete and --delete-all"));
        }
        session.change_cib(&|cib: &mut Cib| {
            let selected = select(cib, xpath)?;
            let most = if self.delete_all { usize::MAX } else { 1 };
            selected.into_iter().take(most).try_for_each(|element| remove(cib, element))
        })?;
        Ok(String::new())
    }
}

/// The sections for --scope.
fn scopes() -> PossibleValuesParser {
    PossibleValuesParser::new(["configuration", "status"].into_iter().chain(SECTIONS))
}

fn remove(cib: &mut Cib, element: ElementId) -> Result<(), ToolError> {
    let above = std::iter::successors(Some(cib.element(element)), |at| at.parent());
    let names: Vec<&str> = above.map(ElementRef::name).collect();
    if !names.contains(&"configuration") || names.len() < 4 {
        return Err(ToolError::usage("only elements within a section of the configuration can be removed"));
    }
    cib.tree_mut().remove(element);
    Ok(())
}
