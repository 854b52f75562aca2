//! How to test each of Debian's agents, and which can't be tested.

/// A resource of one of the agents, in a folder that is called `DIR`.
pub struct Case {
    pub agent: &'static str,
    /// Programs that the agent or its service needs.
    pub needs: &'static [&'static str],
    /// A shell script that prepares what the agent manages. It fails if that is impossible.
    pub prepare: &'static str,
    pub parameters: &'static [(&'static str, &'static str)],
    /// A parameter that can be reloaded, with its next value.
    pub reload: Option<(&'static str, &'static str)>,
}

const BASE: Case = Case { agent: "", needs: &[], prepare: "", parameters: &[], reload: None };

pub const CASES: &[Case] = &[
    Case { agent: "AudibleAlarm", ..BASE },
    Case { agent: "Delay", parameters: &[("startdelay", "0"), ("stopdelay", "0"), ("mondelay", "0")], ..BASE },
    Case { agent: "Dummy", parameters: &[("fake", "one")], reload: Some(("fake", "two")), ..BASE },
    Case {
        agent: "Filesystem",
        needs: &["modprobe"],
        prepare: "mkdir $DIR/mounted",
        parameters: &[("device", "none"), ("directory", "DIR/mounted"), ("fstype", "tmpfs")],
        ..BASE
    },
    Case {
        agent: "IPaddr",
        needs: &["ifconfig", "ping"],
        parameters: &[("ip", "192.0.2.10"), ("nic", "net0"), ("cidr_netmask", "24")],
        ..BASE
    },
    Case { agent: "IPaddr2", parameters: &[("ip", "192.0.2.11"), ("nic", "net0"), ("cidr_netmask", "24")], ..BASE },
    Case {
        agent: "IPsrcaddr",
        parameters: &[("ipaddress", "192.0.2.12"), ("cidr_netmask", "24"), ("destination", "203.0.113.0/24")],
        ..BASE
    },
    Case { agent: "IPv6addr", parameters: &[("ipv6addr", "2001:db8::13"), ("nic", "net0"), ("cidr_netmask", "64")], ..BASE },
    Case { agent: "NodeUtilization", ..BASE },
    Case {
        agent: "Route",
        parameters: &[("destination", "198.51.100.0/24"), ("gateway", "192.0.2.2"), ("device", "net0")],
        ..BASE
    },
    Case { agent: "SendArp", parameters: &[("ip", "192.0.2.1"), ("nic", "net0")], ..BASE },
    Case { agent: "Stateful", ..BASE },
    Case { agent: "SysInfo", parameters: &[("pidfile", "DIR/sysinfo")], ..BASE },
    Case {
        agent: "Xinetd",
        needs: &["xinetd"],
        prepare: "cp /etc/xinetd.d/services $DIR/xinetd
            mount --bind $DIR/xinetd /etc/xinetd.d
            xinetd -stayalive -f $DIR/xinetd.conf -pidfile $DIR/xinetd.pid",
        parameters: &[("service", "services")],
        ..BASE
    },
    Case {
        agent: "anything",
        parameters: &[("binfile", "/bin/sleep"), ("cmdline_options", "2147483647"), ("pidfile", "DIR/anything.pid")],
        ..BASE
    },
    Case {
        agent: "apache",
        needs: &["apache2", "curl"],
        parameters: &[
            ("configfile", "DIR/apache.conf"),
            ("httpd", "/usr/sbin/apache2"),
            ("port", "8002"),
            ("statusurl", "http://127.0.0.1:8002/server-status"),
        ],
        ..BASE
    },
    Case {
        agent: "dhcpd",
        needs: &["dhcpd"],
        parameters: &[
            ("config", "DIR/dhcpd.conf"),
            ("chrooted", "false"),
            ("chrooted_path", "DIR/dhcpd"),
            ("leases", "leases"),
            ("pid", "DIR/dhcpd/pid"),
            ("user", "root"),
            ("group", "root"),
            ("interface", "net0"),
        ],
        ..BASE
    },
    Case {
        agent: "dovecot",
        needs: &["dovecot"],
        prepare: "mount --bind $DIR/dovecot.conf /etc/dovecot/dovecot.conf",
        parameters: &[("binary", "/usr/sbin/dovecot"), ("pid_file", "DIR/dovecot/master.pid")],
        reload: Some(("binary", "/sbin/dovecot")),
    },
    Case {
        agent: "dummypy",
        needs: &["python3"],
        parameters: &[("state", "DIR/dummypy"), ("fake", "one")],
        reload: Some(("fake", "two")),
        ..BASE
    },
    Case { agent: "ethmonitor", needs: &["arping"], parameters: &[("interface", "net0"), ("link_status_only", "true")], ..BASE },
    Case { agent: "iface-bridge", needs: &["brctl"], parameters: &[("bridge_name", "bridge0")], ..BASE },
    Case {
        agent: "iface-macvlan",
        prepare: "ip link add link net0 name try type macvlan && ip link delete try",
        parameters: &[("device", "net0"), ("name", "mac0")],
        ..BASE
    },
    Case {
        agent: "iface-vlan",
        prepare: "ip link add link net0 name try type vlan id 8 && ip link delete try",
        parameters: &[("vlan_interface", "net0"), ("vlan_id", "7"), ("vlan_name", "vlan7")],
        ..BASE
    },
    Case {
        agent: "named",
        needs: &["named", "host"],
        prepare: "chown bind $DIR/named",
        parameters: &[
            ("named_config", "DIR/named.conf"),
            ("named_user", "bind"),
            ("named_pidfile", "DIR/named/named.pid"),
            ("rndc_options", "-c DIR/rndc.conf"),
            ("monitor_response", "127.0.0.1"),
        ],
        reload: Some(("monitor_response", "127.0.0")),
    },
    Case {
        agent: "nginx",
        needs: &["nginx", "curl"],
        parameters: &[("configfile", "DIR/nginx.conf"), ("httpd", "/usr/sbin/nginx"), ("port", "8001"), ("test20name", "one")],
        reload: Some(("test20name", "two")),
        ..BASE
    },
    Case {
        agent: "pgsql",
        prepare: "ln -s $(ls -d /usr/lib/postgresql/*/bin | tail -n 1) $DIR/postgresql
            install -d -o postgres $DIR/pgsql
            runuser -u postgres -- $DIR/postgresql/initdb --no-sync --auth=trust --pgdata $DIR/pgsql/data",
        parameters: &[
            ("pgctl", "DIR/postgresql/pg_ctl"),
            ("psql", "DIR/postgresql/psql"),
            ("pgdata", "DIR/pgsql/data"),
            ("pgport", "8007"),
            ("socketdir", "DIR/pgsql"),
            ("start_opt", "-F -k DIR/pgsql -c listen_addresses="),
        ],
        ..BASE
    },
    Case {
        agent: "portblock",
        needs: &["iptables"],
        prepare: "iptables --list",
        parameters: &[("protocol", "tcp"), ("portno", "4711"), ("action", "block")],
        ..BASE
    },
    Case {
        agent: "postfix",
        needs: &["postfix"],
        prepare: "cp -r /etc/postfix/. $DIR/postfix
            cp $DIR/postfix.cf $DIR/postfix/main.cf
            sed -i 's/^smtp .*inet.*/8008 inet n - n - - smtpd/' $DIR/postfix/master.cf
            chown postfix $DIR/postfix/data
            mount --bind $DIR/postfix /etc/postfix",
        parameters: &[("binary", "/usr/sbin/postfix")],
        reload: Some(("binary", "/sbin/postfix")),
    },
    Case {
        agent: "redis",
        needs: &["redis-server", "redis-cli"],
        prepare: "chown redis $DIR/redis",
        parameters: &[("config", "DIR/redis.conf"), ("rundir", "DIR/redis"), ("port", "8003")],
        ..BASE
    },
    Case { agent: "rsyncd", needs: &["rsync"], parameters: &[("conffile", "DIR/rsyncd.conf")], ..BASE },
    Case {
        agent: "rsyslog",
        needs: &["rsyslogd"],
        parameters: &[("configfile", "DIR/rsyslog.conf"), ("start_opts", "-i DIR/rsyslog.pid")],
        ..BASE
    },
    Case {
        agent: "slapd",
        needs: &["slapd", "ldapsearch"],
        prepare: "printf 'dn: dc=example\\nobjectClass: dcObject\\nobjectClass: organization\\no: example\\n' |
            slapadd -f $DIR/slapd.conf",
        parameters: &[("config", "DIR/slapd.conf"), ("pidfile", "DIR/slapd.pid"), ("services", "ldap://127.0.0.1:8006")],
        ..BASE
    },
    Case { agent: "symlink", parameters: &[("link", "DIR/link"), ("target", "DIR/nginx.conf")], ..BASE },
];

/// Agents that need to be promotable.
pub const PROMOTABLE: &[&str] = &["Stateful", "redis"];

/// Why other agents aren't tested, by the beginnings of their names.
pub const NOT_TRIED: &[(&str, &[&str])] = &[
    ("it needs a block device", &["storage-mon"]),
    ("it needs a cloud", &["aliyun-", "aws", "azure-", "gcp-", "ocivip", "openstack-"]),
    (
        "its program is not in Debian, or large",
        &[
            "asterisk",
            "db2",
            "eDir88",
            "fio",
            "jboss",
            "jira",
            "kamailio",
            "minio",
            "nagios",
            "ora",
            "pgagent",
            "pound",
            "proftpd",
            "Pure-FTPd",
            "rabbitmq-",
            "rkt",
            "SAP",
            "SphinxSearchDaemon",
            "Squid",
            "sybaseASE",
            "syslog-ng",
            "tomcat",
            "varnish",
            "WAS",
            "mariadb",
            "mysql",
            "galera",
            "garbd",
            "ldirectord",
            "zabbixserver",
            "smb-share",
            "dnsupdate",
            "MailTo",
            "WinPopup",
        ],
    ),
    (
        "it needs disks, or parts of the kernel, that not every machine has",
        &[
            "AoEtarget",
            "clvm",
            "conntrackd",
            "crypt",
            "CTDB",
            "Evms",
            "exportfs",
            "ICP",
            "ids",
            "ipsec",
            "iSCSI",
            "iscsi",
            "LinuxSCSI",
            "LVM",
            "lvmlockd",
            "ManageRAID",
            "mdraid",
            "mpathpersist",
            "nfs",
            "nvmet-",
            "ovsmonitor",
            "Raid1",
            "scsi2reservation",
            "ServeRAID",
            "sfex",
            "sg_persist",
            "vdo-vol",
            "ZFS",
        ],
    ),
    (
        "it needs virtual machines or containers",
        &["docker", "lxc", "lxd-info", "ManageVE", "podman", "VirtualDomain", "vmware", "Xen"],
    ),
    ("it needs a cluster's own servers", &["corosync-qnetd", "VIPArip"]),
    ("it calls a program that is not there any more", &["pingd"]),
    ("it calls attrd_updater with options that Pacemaker has dropped", &["machine-info"]),
    ("it calls crm_mon with options that the daemon's tool does not know", &["ClusterMon"]),
    ("it can't find its own service by Debian's pgrep", &["vsftpd"]),
];
