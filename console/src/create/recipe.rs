//! Recipes for common services: what to ask for, and the text that comes of it.

use std::net::IpAddr;
use std::path::{Component, Path};

use pengine::agent::SecretNames;
use pengine::crm_language::quote_word;

use crate::fields::Fields;

/// The name, the label, the usual value and the hint of a field.
type Question = (&'static str, &'static str, &'static str, &'static str);

/// A recipe. Its text is in the language of `crm configure`, with fields in braces.
#[derive(Debug)]
pub(super) struct Recipe {
    /// The name in the page's path.
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    pub(super) about: &'static str,
    /// What to ask for. A field without a usual value is needed.
    fields: &'static [Question],
    text: &'static str,
    /// Whether the text is for each node, and `{node}` is its name. Then the fields are for each node too, except those named `all-…`.
    pub(super) is_for_each_node: bool,
}

/// A field of a form.
#[derive(Debug)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) label: String,
    pub(super) value: String,
    pub(super) hint: &'static str,
    pub(super) is_needed: bool,
    pub(super) is_secret: bool,
}

pub(super) const RECIPES: [Recipe; 7] = [
    Recipe {
        name: "web",
        title: "Web server with address and file system",
        about: "An address, a file system on shared storage and Apache move together, and start in this order.",
        fields: &[
            ("id", "Name", "web", "The group and its members get this name."),
            ("ip", "Address", "", "A free address in the network of the nodes, such as 192.0.2.10."),
            ("device", "Device", "", "The shared storage that every node can reach, such as /dev/vg/web."),
            ("directory", "Directory", "/srv/web", "Where the file system is mounted."),
            ("fstype", "File system", "xfs", ""),
            ("configfile", "Apache's configuration", "/etc/apache2/apache2.conf", "The same on every node."),
        ],
        text: "primitive {id}-ip ocf:heartbeat:IPaddr2 params ip={ip} op monitor interval=10s timeout=20s\n\
               primitive {id}-fs ocf:heartbeat:Filesystem params device={device} directory={directory} fstype={fstype} \
               op monitor interval=20s timeout=40s op start timeout=60s op stop timeout=60s\n\
               primitive {id}-server ocf:heartbeat:apache params configfile={configfile} op monitor interval=20s timeout=20s \
               op start timeout=60s op stop timeout=60s\n\
               group {id} {id}-ip {id}-fs {id}-server\n",
        is_for_each_node: false,
    },
    Recipe {
        name: "address",
        title: "Address",
        about: "An address that is always on one of the nodes.",
        fields: &[
            ("id", "Name", "address", ""),
            ("ip", "Address", "", "A free address in the network of the nodes, such as 192.0.2.10."),
        ],
        text: "primitive {id} ocf:heartbeat:IPaddr2 params ip={ip} op monitor interval=10s timeout=20s\n",
        is_for_each_node: false,
    },
    Recipe {
        name: "apache",
        title: "Web server",
        about: "Apache runs on one of the nodes. A group or a colocation ties it to an address.",
        fields: &[
            ("id", "Name", "httpd", ""),
            ("configfile", "Apache's configuration", "/etc/apache2/apache2.conf", "The same on every node."),
        ],
        text: "primitive {id} ocf:heartbeat:apache params configfile={configfile} op monitor interval=20s timeout=20s \
               op start timeout=60s op stop timeout=60s\n",
        is_for_each_node: false,
    },
    Recipe {
        name: "mount",
        title: "NFS mount",
        about: "A directory of an NFS server is mounted on one of the nodes.",
        fields: &[
            ("id", "Name", "pages", ""),
            ("device", "Server and its directory", "", "Such as 192.0.2.4:/web/htdocs."),
            ("directory", "Directory", "/var/www/html", "Where it is mounted."),
        ],
        text: "primitive {id} ocf:heartbeat:Filesystem params device={device} directory={directory} fstype=nfs \
               op monitor interval=20s timeout=40s op start timeout=60s op stop timeout=60s\n",
        is_for_each_node: false,
    },
    Recipe {
        name: "database",
        title: "Database on DRBD",
        about: "DRBD copies the data to a second node. The file system, an address and PostgreSQL run where DRBD is promoted.",
        fields: &[
            ("id", "Name", "db", ""),
            ("resource", "DRBD resource", "r0", "Its name in /etc/drbd.d, where it must be configured already."),
            ("device", "Device", "/dev/drbd0", ""),
            ("directory", "Directory", "/srv/db", "Where the file system is mounted."),
            ("pgdata", "Data of PostgreSQL", "/srv/db/data", "A directory below that one, which initdb has filled."),
            ("fstype", "File system", "xfs", ""),
            ("ip", "Address", "", "A free address for the clients, such as 192.0.2.11."),
        ],
        text: "primitive {id}-drbd ocf:linbit:drbd params drbd_resource={resource} op start timeout=240s op stop timeout=100s \
               op monitor interval=29s role=Promoted timeout=20s op monitor interval=31s role=Unpromoted timeout=20s\n\
               clone {id}-data {id}-drbd meta promotable=true promoted-max=1 clone-max=2 notify=true\n\
               primitive {id}-fs ocf:heartbeat:Filesystem params device={device} directory={directory} fstype={fstype} \
               op monitor interval=20s timeout=40s op start timeout=60s op stop timeout=60s\n\
               primitive {id}-ip ocf:heartbeat:IPaddr2 params ip={ip} op monitor interval=10s timeout=20s\n\
               primitive {id}-server ocf:heartbeat:pgsql params pgdata={pgdata} op monitor interval=30s timeout=30s op start timeout=120s op stop timeout=120s\n\
               group {id} {id}-fs {id}-ip {id}-server\n\
               colocation {id}-with-data inf: {id} {id}-data:Promoted\n\
               order {id}-after-data Mandatory: {id}-data:promote {id}:start\n",
        is_for_each_node: false,
    },
    Recipe {
        name: "nfs",
        title: "NFS server",
        about: "A file system on shared storage, the NFS server, an export and an address move together.",
        fields: &[
            ("id", "Name", "nfs", ""),
            ("device", "Device", "", "The shared storage that every node can reach, such as /dev/vg/nfs."),
            ("directory", "Directory", "/srv/nfs", "Where the file system is mounted. Clients mount this directory."),
            ("fstype", "File system", "xfs", ""),
            ("clients", "Clients", "", "The network that may mount it, such as 192.0.2.0/24."),
            ("ip", "Address", "", "A free address for the clients, such as 192.0.2.12."),
        ],
        text: "primitive {id}-fs ocf:heartbeat:Filesystem params device={device} directory={directory} fstype={fstype} \
               op monitor interval=20s timeout=40s op start timeout=60s op stop timeout=60s\n\
               primitive {id}-server ocf:heartbeat:nfsserver params nfs_shared_infodir={directory}/.nfsinfo \
               op monitor interval=20s timeout=20s op start timeout=40s op stop timeout=20s\n\
               primitive {id}-export ocf:heartbeat:exportfs params clientspec={clients} directory={directory} fsid=1 options=rw \
               op monitor interval=10s timeout=20s op start timeout=40s op stop timeout=120s\n\
               primitive {id}-ip ocf:heartbeat:IPaddr2 params ip={ip} op monitor interval=10s timeout=20s\n\
               group {id} {id}-fs {id}-server {id}-export {id}-ip\n",
        is_for_each_node: false,
    },
    Recipe {
        name: "fencing",
        title: "Fence devices by IPMI",
        about: "Each node gets a device that can switch it off through its management board. Type the address of each board, not that of the node. \
                If fencing is off, this switches it on.",
        fields: &[
            ("ip", "Board of", "", ""),
            ("all-username", "User", "", "The same on all boards."),
            ("all-password", "Password", "", "It is saved in the configuration."),
        ],
        text: "primitive fence-{node} stonith:fence_ipmilan params ip={ip} username={all-username} password={all-password} lanplus=1 \
               pcmk_host_list={node} op monitor interval=60s timeout=60s\n\
               location fence-{node}-elsewhere fence-{node} -inf: {node}\n",
        is_for_each_node: true,
    },
];

fn is_below(path: &str, directory: &str) -> bool {
    Path::new(path).starts_with(directory) && Path::new(path).components().all(|part| part != Component::ParentDir)
}

impl Recipe {
    /// The fields of the form.
    pub(super) fn fields(&self, nodes: &[String]) -> Vec<Field> {
        let field = |&(name, label, value, hint): &Question, node: Option<&str>| Field {
            name: node.map_or_else(|| name.to_owned(), |node| format!("{name}@{node}")),
            label: node.map_or_else(|| label.to_owned(), |node| format!("{label} {node}")),
            value: value.to_owned(),
            hint,
            is_needed: value.is_empty(),
            is_secret: SecretNames::default().hides(name),
        };
        let (each, all): (Vec<&Question>, Vec<&Question>) =
            self.fields.iter().partition(|(name, ..)| self.is_for_each_node && !name.starts_with("all-"));
        let of_nodes = nodes.iter().flat_map(|node| each.iter().map(|&each| field(each, Some(node.as_str()))));
        of_nodes.chain(all.into_iter().map(|all| field(all, None))).collect()
    }

    /// What is wrong with a filled form.
    pub(super) fn problem(&self, nodes: &[String], filled: &Fields) -> Option<String> {
        let boards: Vec<&str> = filled.with_prefix("ip@").map(|(_, board)| board).filter(|board| !board.is_empty()).collect();
        if let Some((_, board)) = boards.iter().enumerate().find(|(at, board)| boards[..*at].contains(board)) {
            return Some(format!("Two nodes can't have the same board {board}."));
        }
        let is_plain = |letter: char| letter.is_alphanumeric() || "-_.".contains(letter);
        self.fields(nodes).iter().find_map(|field| match (field.name.as_str(), filled.get(&field.name)) {
            (_, "") if field.is_needed => Some(format!("{} is missing.", field.label)),
            ("id", name) if name.is_empty() || !name.chars().all(is_plain) || !name.starts_with(char::is_alphabetic) => Some(
                format!("'{name}' can't be a name. It has letters, digits and the characters - _ . and begins with a letter."),
            ),
            ("ip", text) if text.parse::<IpAddr>().is_err() => {
                Some(format!("'{text}' is not a valid IP address. Write one such as 192.0.2.10."))
            }
            ("directory", text) if !text.starts_with('/') || text.trim_matches('/').is_empty() => {
                Some(format!("'{text}' is not a mount point. Write its whole path, such as /srv/web."))
            }
            ("pgdata", text) if !is_below(text, filled.get("directory")) => Some(format!(
                "'{text}' is not in {}, so DRBD would not copy the data to the other node.",
                filled.get("directory")
            )),
            ("device", text) if self.name == "mount" && !text.contains(":/") => {
                Some(format!("'{text}' is not a directory on a server. Write one such as 192.0.2.4:/web/htdocs."))
            }
            // A management board may have a name.
            (name, text) if name.starts_with("ip@") && !text.chars().all(|letter| is_plain(letter) || letter == ':') => {
                Some(format!("'{text}' is neither an address nor a host name."))
            }
            _ => None,
        })
    }

    /// The text for a filled form.
    pub(super) fn text(&self, nodes: &[String], filled: &Fields) -> String {
        if !self.is_for_each_node {
            return self.fill("", filled);
        }
        let text: String = nodes.iter().map(|node| self.fill(node, filled)).collect();
        // Two nodes that lose contact would fence each other at the same moment.
        if nodes.len() == 2 {
            text.replacen(
                " op monitor interval=60s timeout=60s\n",
                " pcmk_delay_base=10s op monitor interval=60s timeout=60s\n",
                1,
            )
        } else {
            text
        }
    }

    /// Each word of the recipe stays one word, whatever characters the fields have.
    fn fill(&self, node: &str, filled: &Fields) -> String {
        let command = |line: &str| {
            let words: Vec<String> = line.split(' ').map(|word| quote_word(&self.fill_word(word, node, filled))).collect();
            words.join(" ") + "\n"
        };
        self.text.lines().map(command).collect()
    }

    fn fill_word(&self, word: &str, node: &str, filled: &Fields) -> String {
        let mut text = String::new();
        let mut rest = word;
        while let Some((before, name, after)) = rest.split_once('{').and_then(|(before, rest)| {
            let (name, after) = rest.split_once('}')?;
            Some((before, name, after))
        }) {
            text.push_str(before);
            let own = format!("{name}@{node}");
            let value = match name {
                "node" => node,
                _ if self.is_for_each_node && !name.starts_with("all-") => filled.get(&own),
                _ => filled.get(name),
            };
            text.push_str(value);
            rest = after;
        }
        text + rest
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::cib::EditableCib;
    use pengine::crm_language::{LoadMode, LoadOptions, load, value};

    use super::*;

    /// A form with the usual values. Other fields get one that needs quotes.
    fn filled(recipe: &Recipe, nodes: &[String]) -> Fields {
        let value = |field: &Field| if field.value.is_empty() { "a \"b\"".to_owned() } else { field.value.clone() };
        recipe.fields(nodes).iter().map(|field| (field.name.clone(), value(field))).collect::<Vec<_>>().into()
    }

    #[test]
    fn each_recipe_makes_a_valid_configuration() {
        let nodes = ["alice".to_owned(), "bob".to_owned()];
        for recipe in &RECIPES {
            let mut cib = EditableCib::empty("pacemaker-4.0");
            let text = recipe.text(&nodes, &filled(recipe, &nodes));
            let options = LoadOptions { provider: &|_| Some("heartbeat".to_owned()), ..LoadOptions::new(LoadMode::Add) };
            assert_eq!(load(&mut cib, &text, &options), Ok(Vec::new()), "{text}");
        }
    }

    #[test]
    fn values_stay_as_they_were_typed() {
        let recipe = RECIPES.iter().find(|recipe| recipe.name == "address").unwrap();
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, &recipe.text(&[], &filled(recipe, &[])), &LoadOptions::new(LoadMode::Add)).unwrap();
        assert_eq!(value(&cib, "address.ip").unwrap().as_deref(), Some("a \"b\""));
    }

    #[test]
    fn a_value_inside_a_longer_word_stays_as_it_was_typed() {
        let recipe = RECIPES.iter().find(|recipe| recipe.name == "nfs").unwrap();
        let folder = r#"/srv/it's "$1" #2\"#;
        let fields = [("id", "nfs"), ("directory", folder)].map(|(name, value)| (name.to_owned(), value.to_owned()));
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, &recipe.text(&[], &fields.to_vec().into()), &LoadOptions::new(LoadMode::Add)).unwrap();
        assert_eq!(value(&cib, "nfs-server.nfs_shared_infodir").unwrap(), Some(format!("{folder}/.nfsinfo")));
    }
}
