//! Errors in the output of agents and in logs that mean the same for any service.

use super::Reading;

/// Texts in lower case, and what a line with one of them shows. The first row that fits counts.
const ERRORS: &[(&[&str], Reading)] = &[
    (
        &[
            "sdk not found",
            "no module named",
            "modulenotfounderror",
            "importerror",
            "in @inc",
            "error while loading shared libraries",
        ],
        Reading { meaning: "a library is missing", remedy: "install the one that the message names on each node" },
    ),
    (
        &["command not found", "couldn't find command"],
        Reading { meaning: "a program is missing", remedy: "install it on each node, or give its path in the parameters" },
    ),
    (
        &["rpc_pipefs"],
        Reading {
            meaning: "the NFS daemons can't use rpc_pipefs",
            remedy: "mount it again, and update the agent if it leaves that file system unmounted after a stop",
        },
    ),
    (
        &["avc:  denied", "avc: denied", "apparmor=\"denied\""],
        Reading { meaning: "SELinux or AppArmor has denied an access", remedy: "correct the labels of the files, or the policy" },
    ),
    (
        &["address already in use"],
        Reading {
            meaning: "another process has the port",
            remedy: "find it with 'ss -tulpn', and make sure that only the cluster starts the service",
        },
    ),
    (
        &["cannot assign requested address"],
        Reading {
            meaning: "the service wants an address that the node doesn't have",
            remedy: "correct that address, or start the service after it on the same node",
        },
    ),
    // The kernel gives the error of a full disk for these, too.
    (
        &["accept mutex", "accept lock", "semget", "shmget"],
        Reading {
            meaning: "the service can't create a lock or shared memory, usually because the kernel's semaphores or segments are used up",
            remedy: "list them with 'ipcs', and remove those that dead processes have left with 'ipcrm'",
        },
    ),
    (&["no space left"], Reading { meaning: "a file system is full", remedy: "make room there" }),
    (
        &["name or service not known", "failure in name resolution", "could not resolve host"],
        Reading { meaning: "a host name can't be resolved", remedy: "correct the name, or the node's DNS or /etc/hosts" },
    ),
    (
        &["certificate verify failed", "certificate has expired"],
        Reading { meaning: "a certificate is not accepted", remedy: "renew it, or let the node trust its authority" },
    ),
    (
        &["target is busy", "device is busy"],
        Reading {
            meaning: "something still uses the file system",
            remedy: "find it with 'fuser -vm' and 'findmnt -R', and let the cluster stop it before the file system",
        },
    ),
    (
        &["i/o error, dev", "i/o error on dev", "failing path"],
        Reading {
            meaning: "a disk of the node has reported errors",
            remedy: "if the resource uses it, check the disk and its paths",
        },
    ),
    (
        &["plug is not available"],
        Reading {
            meaning: "the device doesn't find the node under that name, or can't read its state",
            remedy: "run the agent with '--action list', and map the nodes to these names with pcmk_host_map",
        },
    ),
    (
        &["connect/login to fencing device"],
        Reading {
            meaning: "it can't reach the device or log in",
            remedy: "check the address, the account and the certificate, from each node",
        },
    ),
];

/// What a line that reports an error shows, if that is well known.
pub(crate) fn error_reading(line: &str) -> Option<&'static Reading> {
    let line = line.to_lowercase();
    ERRORS.iter().find(|(texts, _)| texts.iter().any(|text| line.contains(text))).map(|(_, reading)| reading)
}

const ORDER_THE_CLUSTER: &str = "order the cluster after the services that the resource needs: name their units with Requires= and After= \
    in a drop-in for resource-agents-deps.target. Or stop the cluster on the node before you reboot it";
const SHUTDOWN: &[&str] = &["is rebooting", "is powering down", "will reboot now", "will power off now"];
const ISCSI_LOGOUT: &[&str] = &["Logging out of session", "Logout of"];

/// What changes on a node mean for a failure that follows them. Each list of a row has to be in some line, and the first such row counts.
const TRIGGERS: &[(&[&[&str]], Reading)] = &[
    (
        &[SHUTDOWN, ISCSI_LOGOUT],
        Reading {
            meaning: "the node was shutting down, and systemd logged out of iSCSI before the cluster had stopped the resource, so its \
                disks were gone",
            remedy: ORDER_THE_CLUSTER,
        },
    ),
    (
        &[SHUTDOWN],
        Reading {
            meaning: "the node was shutting down, so systemd was stopping other services at the same time as the cluster",
            remedy: ORDER_THE_CLUSTER,
        },
    ),
    (
        &[ISCSI_LOGOUT],
        Reading {
            meaning: "the node had logged out of an iSCSI session",
            remedy: "if the resource uses those disks, find out who did that, and stop the resource first next time",
        },
    ),
];

/// What some lines about changes shortly before a failure show, if that is well known.
pub(crate) fn trigger_reading(lines: &[&str]) -> Option<&'static Reading> {
    let is_there = |texts: &&[&str]| lines.iter().any(|line| texts.iter().any(|text| line.contains(text)));
    TRIGGERS.iter().find(|(lists, _)| lists.iter().all(is_there)).map(|(_, reading)| reading)
}
