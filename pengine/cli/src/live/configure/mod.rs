//! `pengine configure`: reads and changes the configuration in the language of `crm configure`.

mod apply;
mod asked;
mod changes;
mod document;
mod editor;
mod groups;
mod log;
mod new_resource;
mod renaming;
mod selectors;
mod short_forms;
mod syntax;

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use pengine::crm_language::{quote_word, set_value};
use pengine_control::exit_status;

use super::super::CommandError;
use super::change::ChangeArgs;
use super::pair::pairs;
use super::preview::Refuses;
use super::{CommonArgs, Daemon};
use changes::{change, load_command, save};
use document::Document;
pub(super) use log::lines;
use new_resource::NewResource;
pub(crate) use short_forms::PropertyArgs;
pub(super) use short_forms::{MaintenanceArgs, ScaleArgs, ValueArgs};

/// What messages call a command that was typed.
const COMMAND: &str = "the command";

const EXAMPLES: &str = "\
Examples:
  Add an address and a web server, and keep them together:
    pengine configure primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s --group web
    pengine configure primitive server nginx op monitor interval=10s --group web
  Show the configuration, or a part of it:
    pengine configure show
    pengine configure show web
  Change the configuration in a file:
    pengine configure --xml-file cib.xml load update web.crm";

/// Show and change the configuration in the language of 'crm configure'
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES, mut_subcommands = syntax::with_examples)]
pub(in super::super) struct ConfigureArgs {
    #[command(flatten)]
    pub(super) common: CommonArgs,
    /// Work on this file, which has a CIB or a text in the language, and not on the running cluster
    #[arg(short, long, value_name = "FILE", global = true)]
    xml_file: Option<PathBuf>,
    #[command(subcommand)]
    command: ConfigureCommand,
}

#[derive(Debug, Subcommand)]
enum ConfigureCommand {
    /// Show the configuration as text
    Show(ShowArgs),
    /// Load a text into the configuration
    Load(LoadArgs),
    /// Make the cluster match a file, but keep its standbys, maintenances, moves and the agents' attributes
    Apply(apply::ApplyArgs),
    /// Change the configuration in your editor ($EDITOR), and see the plan before it is saved
    Edit(EditorArgs),
    /// Save the whole configuration as text, with passwords
    Save {
        /// The new file, which only its owner can read; `-` is standard output
        file: PathBuf,
        /// Replace an existing file
        #[arg(long)]
        force: bool,
    },
    /// Remove resources, constraints and other elements
    Delete(DeleteArgs),
    /// List the changes of the configuration, with their times and authors
    Log {
        /// Also list the scores and other values that agents have written lately
        #[arg(long)]
        all: bool,
    },
    /// Show a change of the configuration, or how a saved configuration differs from the cluster's
    Diff {
        /// The number of the change in 'log' [default: the last one that a user has made]
        number: Option<u32>,
        /// Compare with this CIB, such as one that was set aside: '+' marks what only the file has, '-' what only the cluster has
        #[arg(long, value_name = "FILE", conflicts_with = "number")]
        file: Option<PathBuf>,
    },
    /// Undo a change, after showing its plan
    Undo(log::UndoArgs),
    /// Find mistakes in the configuration, as 'pengine check' does
    Verify,
    /// Change the id of a resource or another element
    Rename {
        /// The present id
        old: String,
        /// The new id
        new: String,
        #[command(flatten)]
        edit: EditArgs,
    },
    /// Set values: 'set web.port 8080', 'set web.port=8080 web.meta.target-role=Stopped'
    Set {
        /// The id and the name of each attribute, with a dot between them, and its value; one may also be given as PATH VALUE
        #[arg(value_name = "PATH=VALUE", required_unless_present = "ask", allow_negative_numbers = true)]
        settings: Vec<String>,
        /// Ask for this value, such as power.password, to keep it off the command line; without a terminal, read a line of standard input
        #[arg(long, value_name = "PATH")]
        ask: Vec<String>,
        #[command(flatten)]
        edit: EditArgs,
    },
    /// Remove a value, so that the default applies: 'unset web.port', 'unset cib-bootstrap-options.batch-limit'
    Unset {
        /// The id and the name of the attribute, with a dot between them
        path: String,
        #[command(flatten)]
        edit: EditArgs,
    },
    /// Add a resource
    Primitive(ResourceArgs),
    /// Add a template for resources
    #[command(name = "rsc_template")]
    Template(ResourceArgs),
    /// Add resources that stay together and start in order
    Group(WordArgs),
    /// Change the members of a group: 'modgroup site add web after address', 'modgroup site remove web'
    Modgroup(groups::ModgroupArgs),
    /// Add a resource that runs on several nodes
    Clone(WordArgs),
    /// Add a resource that is promoted on some nodes, as in old guides
    #[command(visible_alias = "master")]
    Ms(WordArgs),
    /// Add a resource that runs in containers
    Bundle(WordArgs),
    /// Add a monitor to a resource
    Monitor(WordArgs),
    /// Add a location constraint: on which nodes a resource should run
    Location(WordArgs),
    /// Add a colocation constraint: which resources should run on the same node
    #[command(alias = "collocation")]
    Colocation(WordArgs),
    /// Add an ordering constraint: which resource starts first
    Order(WordArgs),
    /// Make a resource depend on a ticket
    #[command(name = "rsc_ticket")]
    Ticket(WordArgs),
    /// Set options of the cluster
    Property(WordArgs),
    /// Set defaults of all resources
    #[command(name = "rsc_defaults")]
    ResourceDefaults(WordArgs),
    /// Set defaults of all operations
    #[command(name = "op_defaults")]
    OperationDefaults(WordArgs),
    /// Set attributes of a node
    Node(WordArgs),
    /// Set fencing levels: which devices fence a node, and in which order
    #[command(name = "fencing_topology", alias = "fencing-topology")]
    FencingTopology(WordArgs),
    /// Give several resources a common name
    Tag(WordArgs),
    /// Add an alert: a program that is called for events
    Alert(WordArgs),
    /// Add rights that users can have
    Role(WordArgs),
    /// Give a user roles
    #[command(name = "acl_target")]
    Target(WordArgs),
    /// Give a group of users roles
    #[command(name = "acl_group")]
    AclGroup(WordArgs),
    /// Add an XML element that the language can't express
    Xml(WordArgs),
}

#[derive(Debug, Args)]
struct ShowArgs {
    /// Only these elements; the word 'xml' before them shows XML
    #[arg(value_name = "ID")]
    ids: Vec<String>,
}

#[derive(Debug, Args)]
struct LoadArgs {
    /// What happens to the rest of the configuration
    mode: LoadModeArg,
    /// The text; `-` is standard input
    file: PathBuf,
    /// Don't give a resource without a monitor the one that its agent advises
    #[arg(long)]
    bare: bool,
    #[command(flatten)]
    edit: EditArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum LoadModeArg {
    /// The rest stays
    Update,
    /// Everything but the nodes is removed first
    Replace,
    /// What the text doesn't name is removed, except options
    Push,
}

#[derive(Debug, Args)]
struct EditorArgs {
    /// Only these elements
    #[arg(value_name = "ID")]
    ids: Vec<String>,
    #[command(flatten)]
    edit: EditArgs,
}

#[derive(Debug, Args)]
pub(super) struct DeleteArgs {
    /// What to remove
    #[arg(value_name = "ID", required = true)]
    ids: Vec<String>,
    #[command(flatten)]
    edit: EditArgs,
}

/// A command that adds a resource.
#[derive(Debug, Args)]
pub(super) struct ResourceArgs {
    /// Add no operations; otherwise those that the agent advises are added if you give none, and its monitor if you give no monitor
    #[arg(long)]
    bare: bool,
    /// Ask for this parameter, such as password, to keep it off the command line; without a terminal, read a line of standard input
    #[arg(long, value_name = "NAME")]
    ask: Vec<String>,
    /// Make the resource the last member of this group in the same change, so that it never starts on its own; a missing group is created
    #[arg(long, value_name = "GROUP")]
    group: Option<String>,
    #[command(flatten)]
    command: WordArgs,
}

/// The words of a command of the language.
#[derive(Debug, Args)]
struct WordArgs {
    /// The words after the command's name; see the syntax and the examples below
    #[arg(value_name = "WORD", allow_negative_numbers = true)]
    words: Vec<String>,
    #[command(flatten)]
    edit: EditArgs,
}

const FORCE_HELP: &str =
    "Make the change although it has errors, disturbs a running resource, or there is no quorum; without quorum it can be lost";

/// Options of all commands that change the configuration.
#[derive(Debug, Args)]
#[command(mut_arg("force", |force| force.help(FORCE_HELP)))]
struct EditArgs {
    /// Change nothing if 'pengine check' would find new problems; without this, only errors keep a change from being made
    #[arg(long, conflicts_with = "force")]
    strict: bool,
    #[command(flatten)]
    change: ChangeArgs,
}

impl EditArgs {
    fn refuses(&self) -> Refuses {
        Refuses::of(self.strict, self.change.is_forced())
    }
}

impl ConfigureArgs {
    /// For `verify`, which `pengine check` carries out: the file, if there is one.
    pub(super) fn file_to_verify(&self) -> Option<Option<&PathBuf>> {
        matches!(self.command, ConfigureCommand::Verify).then_some(self.xml_file.as_ref())
    }

    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let document = Document::new(self.xml_file.as_deref(), daemon);
        let (word, args) = match &self.command {
            ConfigureCommand::Show(args) => return args.run(daemon, &document),
            ConfigureCommand::Load(args) => return args.run(&document),
            ConfigureCommand::Edit(args) => return editor::edit(&document, &args.ids, &args.edit),
            ConfigureCommand::Save { file, force } => return save(&document, file, *force),
            ConfigureCommand::Delete(args) => return args.run(daemon, &document),
            ConfigureCommand::Log { .. } | ConfigureCommand::Diff { .. } | ConfigureCommand::Undo(_)
                if self.xml_file.is_some() =>
            {
                return Err(CommandError::new(
                    exit_status::USAGE,
                    "only a running cluster keeps a log of configuration changes; leave out --xml-file",
                ));
            }
            ConfigureCommand::Apply(_) if self.xml_file.is_some() => {
                return Err(CommandError::new(
                    exit_status::USAGE,
                    "'apply' is for a running cluster; for a file, use 'load replace'",
                ));
            }
            ConfigureCommand::Apply(args) => return args.run(daemon),
            ConfigureCommand::Log { all } => return log::log(daemon, *all),
            ConfigureCommand::Diff { file: Some(file), .. } => return log::diff_with_file(daemon, file),
            ConfigureCommand::Diff { number, .. } => return log::diff(daemon, *number),
            ConfigureCommand::Undo(args) => return args.run(daemon),
            ConfigureCommand::Rename { old, new, edit } => return renaming::run(&document, old, new, edit),
            // `LiveCommand::as_check` has passed it on.
            ConfigureCommand::Verify => return Ok(()),
            ConfigureCommand::Set { settings, ask, edit } => {
                let mut values = pairs(settings)?;
                let answers = ask.iter().map(|path| asked::ask(path)).collect::<Result<Vec<_>, _>>()?;
                values.extend(ask.iter().map(String::as_str).zip(answers.iter().map(String::as_str)));
                let named: Vec<String> = values.iter().flat_map(|(path, _)| ids_in(path)).collect();
                return change(&document, edit, &named, |cib| {
                    values.iter().try_for_each(|(path, value)| set_value(cib, path, Some(value)))
                });
            }
            ConfigureCommand::Unset { path, edit } => {
                return change(&document, edit, &ids_in(path), |cib| set_value(cib, path, None));
            }
            ConfigureCommand::Modgroup(args) => return args.run(&document),
            ConfigureCommand::Primitive(args) => return args.run("primitive", &document),
            ConfigureCommand::Template(args) => return args.run("rsc_template", &document),
            ConfigureCommand::Group(args) => ("group", args),
            ConfigureCommand::Clone(args) => ("clone", args),
            ConfigureCommand::Ms(args) => ("ms", args),
            ConfigureCommand::Bundle(args) => ("bundle", args),
            ConfigureCommand::Monitor(args) => ("monitor", args),
            ConfigureCommand::Location(args) => ("location", args),
            ConfigureCommand::Colocation(args) => ("colocation", args),
            ConfigureCommand::Order(args) => ("order", args),
            ConfigureCommand::Ticket(args) => ("rsc_ticket", args),
            ConfigureCommand::Property(args) => ("property", args),
            ConfigureCommand::ResourceDefaults(args) => ("rsc_defaults", args),
            ConfigureCommand::OperationDefaults(args) => ("op_defaults", args),
            ConfigureCommand::Node(args) => ("node", args),
            ConfigureCommand::FencingTopology(args) => ("fencing_topology", args),
            ConfigureCommand::Tag(args) => ("tag", args),
            ConfigureCommand::Alert(args) => ("alert", args),
            ConfigureCommand::Role(args) => ("role", args),
            ConfigureCommand::Target(args) => ("acl_target", args),
            ConfigureCommand::AclGroup(args) => ("acl_group", args),
            ConfigureCommand::Xml(args) => ("xml", args),
        };
        load_command(&document, &command_text(word, &args.words), &args.edit)
    }
}

/// Adds what a text defines to the running cluster.
pub(super) fn add_text(daemon: &Daemon, text: &str, change: ChangeArgs) -> Result<(), CommandError> {
    load_command(&Document::Cluster(daemon), text, &EditArgs { strict: false, change })
}

/// A command as a text. The shell has removed the quotation marks, so words may need new ones.
fn command_text(word: &str, words: &[String]) -> String {
    let quoted = words.iter().map(|text| if word == "xml" { text.clone() } else { quote_word(text) });
    std::iter::once(word.to_owned()).chain(quoted).collect::<Vec<_>>().join(" ")
}

impl ResourceArgs {
    /// Adds the resource to the running cluster.
    pub(super) fn add(&self, daemon: &Daemon) -> Result<(), CommandError> {
        self.run("primitive", &Document::Cluster(daemon))
    }

    fn run(&self, word: &str, document: &Document<'_>) -> Result<(), CommandError> {
        let words = asked::with_parameters(&self.command.words, &self.ask)?;
        let (cib, _) = document.read()?;
        let new = NewResource {
            is_bare: self.bare,
            force: self.command.edit.change.is_forced(),
            is_live: matches!(document, Document::Cluster(_)),
        };
        let mut text = new.complete(command_text(word, &words), &cib, &document.agents())?;
        if let Some((group, member)) = self.group.as_deref().zip(self.command.words.first()) {
            if word != "primitive" {
                return Err(CommandError::new(exit_status::USAGE, "a template can't be a member of a group; leave out --group"));
            }
            text += &groups::joining(&cib, group, member, self.command.edit.change.is_forced())?;
        }
        load_command(document, &text, &self.command.edit)
    }
}

/// What the path of a value may name. Ids may have dots, too.
fn ids_in(path: &str) -> Vec<String> {
    path.match_indices('.').map(|(end, _)| path[..end].to_owned()).collect()
}
