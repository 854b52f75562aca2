//! The texts of notes: what it is about, and what to do.

use std::fmt;

use super::Advice;

impl fmt::Display for Advice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotNeeded { name } => write!(f, "today's cluster has nothing like '{name}', and works without it"),
            Self::Keepalive => f.write_str("keepalive: corosync derives the time between its messages from 'token'"),
            Self::MulticastGroup { group } => write!(f, "corosync's transport 'knet' uses no multicast, so the group {group} is free"),
            Self::NewKey => f.write_str("corosync gets a new random key; the old methods and secrets are not used"),
            Self::Status => f.write_str("the old state of the resources; the cluster finds out the new one"),
            Self::UnusedPing => f.write_str("no 'respawn' line starts ipfail or pingd, so the pinged hosts decided nothing"),

            Self::Copy { name } => {
                write!(f, "'{name}' is used by another service, too, so there are two copies of it: make sure that they don't get in each other's way")
            }
            Self::Exclusive => f.write_str("the service avoids nodes with other services, but others may still start beside it"),
            Self::GuessedAddresses => {
                f.write_str("the addresses of the 'ucast' lines go to the nodes in their order: compare them in corosync.conf")
            }
            Self::HeartbeatScript { name } => write!(
                f,
                "'{name}' stays a script of heartbeat, which must be in /etc/ha.d/resource.d on each node: an OCF agent would be better"
            ),
            Self::IgnoredByHeartbeat { switch_line } => write!(
                f,
                "heartbeat didn't read this file, because line {switch_line} of ha.cf switches 'crm' on: if the cluster ran other services, \
                 convert its cib.xml instead"
            ),
            Self::IncompleteAddresses => f.write_str(
                "the 'ucast' lines don't have an address for each node, so the nodes' names lead to their addresses: compare them in corosync.conf",
            ),
            Self::InitScript { name } => {
                write!(f, "'{name}' became lsb:{name}, an init script: if your machines have a unit of this name, write systemd:{name}")
            }
            Self::MachineFile { file } => write!(f, "the description of the virtual machine is expected in {file}, on each node"),
            Self::NfsExport => f.write_str("the export has a new 'fsid': NFS clients have to mount it again"),
            Self::NoFailback => {
                f.write_str("nothing says whether services return to their preferred node, so they stay: remove resource-stickiness if they should return")
            }
            Self::NoFencing => f.write_str(
                "there is no fence device, and fencing is on, so the new cluster starts no service until you add one",
            ),
            Self::Outlets { agent } => {
                write!(f, "{agent} finds a node's outlet by the node's name: if they differ, add pcmk_host_map=\"NODE:OUTLET\"")
            }
            Self::Samba => f.write_str("Samba became systemd:smb: on some systems the unit is smbd"),
            Self::SharedFilesystem => f.write_str("a cluster file system also needs a clone of ocf:pacemaker:controld (and lvmlockd, if it is on LVM)"),
            Self::Upgrade { text } => f.write_str(text),
            Self::VolumeGroupMode => f.write_str(
                "the volume group is protected by vg_access_mode=system_id: set system_id_source in lvm.conf on all nodes, and the group's \
                 system ID",
            ),

            Self::DebugFile => f.write_str("debugfile: corosync has one log file, and with 'debug' that has the debug messages, too"),
            Self::DrbdOutdater => f.write_str("dopd: set 'fencing' and the handler crm-fence-peer.9.sh in the configuration of DRBD instead"),
            Self::DrbdWithoutName => f.write_str("drbddisk has no name of a device: write drbddisk::NAME for each, and convert again"),
            Self::FenceFile { plugin, file } => {
                write!(f, "the parameters of '{plugin}' are in {file}: write a 'stonith_host' line with them, and convert again")
            }
            Self::FenceParameter { agent, name } => write!(f, "{agent} has no parameter like '{name}': '{agent} -o metadata' lists them"),
            Self::FencePlugin { plugin } => write!(
                f,
                "no fence agent is known for heartbeat's plugin '{plugin}', so it keeps its name: choose an agent (the package \
                 fence-agents has them), and write its parameters"
            ),
            Self::Logging { facility } => write!(f, "corosync can't log to the facility '{facility}', only to daemon and local0 to local7"),
            Self::ManualFencing => f.write_str("nobody can fence by hand in time: add a real fence device"),
            Self::MissingParameters { agent, parameters } => {
                write!(f, "{agent} also needs {}: add it to the resource", parameters.join(" and "))
            }
            Self::NoHaCf => f.write_str("the nodes are in ha.cf: convert it too, or create corosync.conf with 'pengine cluster init'"),
            Self::NodeAttributes { node, attributes } => {
                write!(f, "nodes get new ids, so set the attributes of {node} again when it runs: {}", attributes.join(", "))
            }
            Self::NoSuchParameters { agent, names } => write!(f, "{agent} has no parameters like {}", names.join(", ")),
            Self::OtherFileCounts { other } => write!(f, "the cluster ran what {other} says, so this file is left out"),
            Self::Program { path } => write!(f, "heartbeat started {path}: start it with a systemd unit, or make it a resource"),
            Self::QuorumDisk => f.write_str("there are no quorum disks: if the cluster needs another vote, set up corosync's qdevice"),
            Self::ScriptPath { path } => {
                write!(f, "'{path}' is no init script in /etc/init.d: write a systemd unit for it, and a resource systemd:NAME")
            }
            Self::SecondLink { device } => {
                write!(f, "for a second link over {device}, give both addresses of each node: --address NAME=FIRST,SECOND")
            }
            Self::SerialLink => f.write_str(
                "corosync has no serial links: connect a second network, and give both addresses of each node with --address \
                 NAME=FIRST,SECOND",
            ),
            Self::TestFencing { plugin } => write!(f, "'{plugin}' fences nothing: it was made for tests. Add a real fence device"),
            Self::UnknownMeta { name } => write!(f, "resources have no setting like '{name}'"),
            Self::UnknownOption { name } => write!(f, "the cluster has no option like '{name}'"),
            Self::UnknownResource { kind } => write!(f, "no agent is known for '{kind}': choose one, and add it to the group"),
            Self::UnusedResource { name } => write!(f, "no service uses '{name}'"),
            Self::Warntime => f.write_str("warntime: corosync doesn't warn about late messages; 'corosync-cmapctl -m stats' shows their times"),
            Self::Watchdog { device } => write!(
                f,
                "for {device}, set RuntimeWatchdogSec in systemd's system.conf; if nodes have to fence themselves, set up SBD"
            ),

            Self::EmptyService { name } => write!(f, "nothing of the service '{name}' could be converted, so it is left out"),
            Self::NoAddress { text } => write!(f, "'{text}' is no IP address: correct it in the result"),
            Self::NoNetmask { text } => write!(f, "'{text}' is not a valid netmask, so it is left out: write one such as 24 or 255.255.255.0"),
            Self::NoNodeInLine { word } => write!(
                f,
                "a line has a node and its resources, but here is only '{word}': if the line belongs to the one before, that must end in a \
                 backslash"
            ),
            Self::NoPort { text } => write!(f, "'{text}' is no port, so corosync uses its own"),
            Self::NoSwitch { name, text } => write!(f, "'{name}' is on or off, not '{text}'"),
            Self::NoTime { name, text } => write!(f, "'{text}' is no time, so '{name}' is left out: write seconds, or a number with ms"),
            Self::NoValue { name } => write!(f, "'{name}' has no value, or not enough of them"),
            Self::OtherNodeName { name, known: Some(known) } => write!(f, "'{name}' is taken for the node '{known}'"),
            Self::OtherNodeName { name, known: None } => write!(f, "the cluster has no node '{name}': correct the name in the result"),
            Self::TooManyArguments { script, rest } => write!(f, "{script} has no use for the arguments '{rest}'"),
            Self::UnknownDirective { name, similar: Some(similar) } => {
                write!(f, "there is no directive '{name}'; did you mean '{similar}'? Correct it, and convert again")
            }
            Self::UnknownDirective { name, similar: None } => write!(f, "there is no directive '{name}'"),
            Self::UnknownDomain { name } => write!(f, "there is no failover domain '{name}', so the service runs on any node"),
            Self::UnknownElement { name, similar: Some(similar) } => {
                write!(f, "there is no element '{name}'; did you mean '{similar}'? Correct it, and convert again")
            }
            Self::UnknownElement { name, similar: None } => write!(f, "there is no element '{name}' at this place"),
            Self::UnknownFenceDevice { name } => write!(f, "there is no fence device '{name}'"),
            Self::UnknownReference { kind, name } => write!(f, "there is no {kind} '{name}'"),
        }
    }
}
