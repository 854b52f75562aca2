//! Every call of a cluster tool in Debian's agents with its options, and the output that the agent reads.

use std::ffi::OsString;

use pengine_tools::{Environment, ToolOutput, answer};

use super::stand_in::StandIn;

/// The agent reads only the exit status.
const DONE: &str = "";

/// Agents, their call, and a part of the output. Quotes are around words with spaces.
const CALLS: &[(&str, &str, &str)] = &[
    ("ocf-shellfuncs", "pacemakerd -$", "Pacemaker 3."),
    ("ocf-shellfuncs", "crm_node -n", "alice\n"),
    ("ocf-shellfuncs", "cibadmin -Q", "<cib validate-with="),
    ("ocf-shellfuncs", "crm_mon -1 --output-as=xml", "<pacemaker-result "),
    ("ocf-shellfuncs: ocf_promotion_score", "crm_attribute -p -v 5", DONE),
    ("ocf-shellfuncs: ocf_promotion_score", "crm_attribute -p -D", DONE),
    ("ocf-shellfuncs: ocf_promotion_score", "crm_master -l reboot -G -q", "7\n"),
    ("mysql, mariadb", "crm_attribute -N bob -l reboot --name readable -v 1", DONE),
    ("mysql, mariadb", "crm_attribute -N bob -l reboot --name readable --query -q", "7\n"),
    ("mysql, mariadb", "crm_attribute -N bob -l forever -n db_mysql_master_IP -q -G", "7\n"),
    ("mysql", "crm_attribute --type crm_config --name db_REPL_INFO -s mysql_replication --query -q", "7\n"),
    ("mysql", "crm_attribute --type crm_config --name db_REPL_INFO -s mysql_replication -v bob|4", DONE),
    ("redis", "crm_master -N bob -l reboot -v 1000", DONE),
    ("redis", "crm_attribute --node bob -l forever --name db-tunnel-port --query -q", "7\n"),
    ("mariadb", "attrd_updater -p -n db-gtid -U 0-1-7", DONE),
    ("mariadb", "attrd_updater -p -N bob -n db-gtid -Q", "name=\"db-gtid\" host=\"bob\" value=\"7\""),
    ("mariadb", "attrd_updater -n db-gtid -N bob -D", DONE),
    (
        "rabbitmq-cluster",
        "cibadmin -Q --xpath //node_state[@crmd='online']//nvpair[@name='rmq-node-attr-rabbit']",
        "value=\"rabbit@alice\"/>\n",
    ),
    ("rabbitmq-cluster", "cibadmin -Q --xpath //node_state//nvpair[@name='rmq-node-attr-rabbit']", "value=\"rabbit@bob\"/>\n"),
    ("rabbitmq-cluster", "crm_attribute -N bob -l reboot --name rmq-node-attr-rabbit -D", DONE),
    ("rabbitmq-server-ha", "crm_node -l -p", "alice bob\n"),
    ("rabbitmq-server-ha", "attrd_updater -p --name x --node bob --query", "value=\"7\""),
    ("rabbitmq-server-ha", "crm_attribute -N bob -l reboot --name rabbit-master --update true", DONE),
    ("azure-events", "crm_attribute --name x --query --quiet --default '' --type crm_config", "7\n"),
    ("azure-events", "crm_attribute --name x --update 1 --node bob", DONE),
    ("azure-events", "crm_attribute -t nodes -N bob -n standby -v on --lifetime=forever", DONE),
    ("azure-events", "crm_node --list", "1 alice member\n2 bob member\n"),
    ("azure-events", "crm_simulate -Ls", "Transition Summary:"),
    ("azure-events", "crm_resource --list-operations -N alice", ": complete\n"),
    ("db2", "crm_attribute -l forever -n db2hadr -G --quiet", "7\n"),
    ("galera", "crm_attribute -N bob -l reboot --name db-last-committed --quiet", "7\n"),
    ("galera", "crm_node -p", "alice bob\n"),
    ("galera", "crm_node -q", "1\n"),
    ("NodeUtilization", "crm_attribute --quiet -t nodes --node bob -z -n cpu", "7\n"),
    ("NodeUtilization", "crm_attribute -t nodes --node bob -z -n cpu -v 8", DONE),
    ("Xen", "crm_attribute --type nodes --node bob -n hv -G -q", "7\n"),
    ("Xen, VirtualDomain", "crm_resource -Q -r db -z -g cpu", "7\n"),
    ("Xen, VirtualDomain", "crm_resource -r db -z -p cpu -v 2", DONE),
    ("VirtualDomain", "crm_resource --resource=db --utilization --delete-parameter=cpu", DONE),
    ("pgsql", "crm_resource -B -r db -N alice -Q", DONE),
    ("pgsql", "crm_mon -1 --as-xml", "<crm_mon version="),
    ("pgsql", "attrd_updater -n status -v 'normal (master)'", DONE),
    ("SAPInstance", "crm_master -Q -v 100 -l reboot", DONE),
    ("SAPInstance", "crm_attribute -n runs_ers_HA1 -v 1 -l reboot", DONE),
    ("mpathpersist, sg_persist", "crm_node -i", "1\n"),
    ("mpathpersist, sg_persist", "crm_attribute --lifetime=reboot --name=master-db --node=bob --query --quiet", "7\n"),
    ("openstack-info, machine-info, SysInfo", "attrd_updater -d 0s -S status -n machines -v 4", DONE),
    ("openstack-info, machine-info, lxd-info", "attrd_updater -d 0s -D -S state -n machines", DONE),
    ("openstack-floating-ip", "attrd_updater --query -n openstack_ports -N bob", "value=\"7\""),
    ("storage-mon", "/usr/sbin/attrd_updater -n #health-disk -U green -d 5s", DONE),
    ("ethmonitor, ovsmonitor", "attrd_updater -D -n ethmonitor-eth0", DONE),
    ("fence_compute, fence_evacuate", "attrd_updater -p -n evacuate -Q -N bob", "value=\"7\""),
    ("fence_compute, fence_evacuate", "attrd_updater -p -n evacuate -Q -N bob -U yes", DONE),
    ("ping, ifspeed", "attrd_updater -n pingd -B 100 -d 5s", DONE),
    ("HealthCPU", "attrd_updater -n #health-cpu -U red -d 30s", DONE),
    ("attribute", "attrd_updater -n opinion -Q", "value=\"7\""),
    ("Stateful", "crm_attribute --promotion -v 5", DONE),
    ("controld", "crm_attribute --type=crm_config --name=stonith-enabled --query --quiet --default=true", "7\n"),
    ("controld", "crm_attribute --type=crm_config --name=no-quorum-policy --query", "value=7\n"),
    ("controld", "stonith_admin -H * --output-as xml", "extended-status=\"pending\""),
    ("controld", "stonith_admin --reboot=bob --tag controld", DONE),
    ("pgsqlms", "crm_master --lifetime forever --quiet --get-value --node bob", "7\n"),
    ("pgsqlms", "crm_master --lifetime forever --node bob --quiet --update 1000", DONE),
    ("pgsqlms", "attrd_updater --private --lifetime reboot --name lsn-db --query --node bob", "value=\"7\""),
    ("pgsqlms", "attrd_updater --private --lifetime reboot --name lsn-db --delete", DONE),
    ("pgsqlms", "crm_node --partition", "alice bob\n"),
    ("pgsqlms", "crm_resource --resource db --meta --get-parameter notify", "7\n"),
    ("drbd", "crm_master -q -l reboot -G", "7\n"),
    ("drbd", "crm_resource --resource db --locate", "is running on: alice Promoted\n"),
    ("drbd-attr", "attrd_updater -n drbd-promotion-score-r0 --update-delay --delay 0", DONE),
    ("drbd-attr", "attrd_updater -n drbd-promotion-score-r0 --update-both -INFINITY --delay 0", DONE),
    (
        "drbd-attr",
        "cibadmin -Q --xpath /cib/status/node_state[@id='1']/transient_attributes/instance_attributes/nvpair[starts-with(@name,'rmq-')]",
        "name=\"rmq-node-attr-rabbit\"",
    ),
    ("stonith_admin-fence-peer.sh", "stonith_admin --tolerance 5s --tag drbd --fence bob", DONE),
    ("crm-fence-peer.sh", "cibadmin -Ql", "<cib validate-with="),
    (
        "crm-fence-peer.sh",
        "cibadmin -C -o constraints -X '<rsc_location id=\"drbd-fence-by-handler-r0-dbs\" rsc=\"dbs\" node=\"bob\" score=\"-1\"/>'",
        DONE,
    ),
    ("crm-fence-peer.sh", "cibadmin -D -X '<rsc_location rsc=\"dbs\" id=\"drbd-fence-by-handler-r0-dbs\"/>'", DONE),
    ("crm-fence-peer.sh", "crmadmin -t 100ms --version", "Pacemaker 3."),
    ("crm-fence-peer.sh", "crmadmin -t 600ms -S bob", ": ok\n"),
    ("crm-fence-peer.sh", "crm_attribute -Q -t nodes -n site", "7\n"),
    ("crm-fence-peer.sh", "crm_attribute -t status -N alice -n terminate -v 1", DONE),
    ("crm-fence-peer.9.sh", "crm_node --quorum -VVV", "1\n"),
    ("crm-fence-peer.9.sh", "crm_mon --as-xml", "with_quorum=\"true\""),
    ("scripts of administrators", "crm_resource --meta -r db -p target-role -v Stopped", DONE),
    ("scripts of administrators", "crm_resource -r db -p pgdata -v /srv/db", DONE),
    ("scripts of administrators", "crm_resource --cleanup -r db -N bob", DONE),
    ("scripts of administrators", "crm_resource --refresh -r db", DONE),
    ("scripts of administrators", "crm_resource --move -r db -N bob", DONE),
    ("scripts of administrators", "crm_resource --clear -r db", DONE),
    ("scripts of administrators", "crm_resource --wait", DONE),
    ("ha_cluster_exporter", "crm_mon -X --group-by-node --inactive", "<crm_mon version="),
    ("check_crm", "crm_mon -1 -r -f", "Full List of Resources:"),
];

/// The words of a line.
fn words(line: &str) -> Vec<OsString> {
    let (mut words, mut word, mut is_quoted) = (Vec::new(), String::new(), false);
    for c in line.chars() {
        match c {
            // Within an XPath expression the quotes are part of it.
            '\'' if !word.contains('/') || is_quoted => is_quoted = !is_quoted,
            ' ' if !is_quoted => words.push(std::mem::take(&mut word).into()),
            c => word.push(c),
        }
    }
    words.push(word.into());
    words
}

#[test]
fn each_call_of_an_agent_gets_what_it_reads() {
    let daemon = StandIn::start();
    let environment = Environment { socket: daemon.socket.clone(), resource: Some("db".to_owned()), ..Environment::default() };
    for (agents, line, expected) in CALLS {
        let ToolOutput { status, out, err } = answer(&words(line), &environment).unwrap();
        assert_eq!((status, err.as_str()), (0, ""), "{agents}: {line}");
        assert!(out.contains(expected) && (out.is_empty() == expected.is_empty()), "{agents}: {line}\n{out}");
    }
}
