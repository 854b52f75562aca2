"""corosync.conf in three styles: plain, and with the keys and layout that pcs and crmsh leave at real sites."""

import re

from .dress import Dress
from .drill import Drill

# In each style, corosync has to do without privileges, devices and syslog.
CONFINED = """\
system {
    sched_rr: no
    move_to_root_cgroup: no
}
resources {
    watchdog_device: off
}
"""
PLAIN = """\
totem {{
    version: 2
    cluster_name: {cluster}
    token: {token}
    crypto_cipher: none
    crypto_hash: none
}}
{confined}logging {{
    to_stderr: yes
    to_syslog: no
    timestamp: on
}}
quorum {{
    provider: corosync_votequorum
{quorum}}}
nodelist {{
{nodes}}}
"""
PCS = """\
totem {{
    version: 2
    cluster_name: {cluster}
    transport: knet
    token: {token}
    crypto_cipher: aes256
    crypto_hash: sha256
    cluster_uuid: 5c3f29f60b014b97b79d47733e92d2f9
}}

nodelist {{
{nodes}}}

quorum {{
    provider: corosync_votequorum
{quorum}}}

logging {{
    to_stderr: yes
    to_syslog: no
    timestamp: on
}}

{confined}"""
CRMSH = """\
# Keep this file the same on all nodes.
totem {{
    version: 2
    secauth: on
    crypto_hash: sha1
    crypto_cipher: aes256
    cluster_name: {cluster}
    clear_node_high_bit: yes
    token: {token}
    token_retransmits_before_loss_const: 10
    join: 60
    max_messages: 20
    interface {{
        ringnumber: 0
        mcastport: 5405
    }}

    interface {{
        ringnumber: 1
        mcastport: 5407
    }}

    rrp_mode: passive
}}

logging {{
    fileline: off
    to_stderr: yes
    to_syslog: no
    debug: off
    timestamp: on
    logger_subsys {{
        subsys: QUORUM
        debug: off
    }}

}}

nodelist {{
{nodes}
}}

quorum {{

    # See also: votequorum(5)
    provider: corosync_votequorum
{quorum}}}

{confined}"""
QUORUM_DEVICE = """\
    device {
        model: net
        votes: 1
        net {
            tls: off
            host: 192.0.2.100
            algorithm: ffsplit
        }
    }
"""


def node_section(dress: Dress, number: int) -> str:
    identity = [dress.put_on(f"name: n{number}"), f"nodeid: {dress.node_id(f'n{number}')}"]
    links = [f"ring{link}_addr: {address}" for link, address in enumerate(dress.addresses(number))]
    lines = identity + links if dress.is_plain else links + identity
    return "    node {\n" + "".join(f"        {line}\n" for line in lines) + "    }\n"


def quorum_options(drill: Drill) -> str:
    if drill.quorum_device:
        return QUORUM_DEVICE
    if drill.dress == "pcs" and drill.nodes != 2:
        return ""
    expected = f"    expected_votes: {drill.nodes}\n" if drill.dress == "crmsh" else ""
    return f"{expected}    two_node: {int(drill.nodes == 2)}\n"


def with_quick_links(conf: str) -> str:
    """Test each link as often as `pengine cluster init --short-consensus` does."""
    pings = "\n        knet_ping_interval: 200\n        knet_ping_timeout: 1500"
    if "interface {" in conf:
        return re.sub(r"ringnumber: \d+", rf"\g<0>{pings}", conf)
    links = sorted(set(re.findall(r"ring(\d+)_addr", conf)))
    sections = "".join(f"\n    interface {{\n        linknumber: {link}{pings}\n    }}" for link in links)
    return conf.replace("totem {", "totem {" + sections, 1)


def text(drill: Drill) -> str:
    dress = Dress.of(drill)
    nodes = [node_section(dress, number + 1) for number in range(drill.nodes)]
    consensus = f"\n    consensus: {drill.consensus_ms}" if drill.consensus_ms else ""
    # With the default, each message keeps the token circling for 30 rounds, which costs much on a shared processor.
    quiet = "\n    seqno_unchanged_const: 2" if drill.rests_early else ""
    filled = {"plain": PLAIN, "pcs": PCS, "crmsh": CRMSH}[drill.dress].format(
        cluster=dress.cluster_name,
        token=f"{drill.token * 1000}{consensus}{quiet}",
        confined=CONFINED,
        quorum=quorum_options(drill),
        nodes=("" if dress.is_plain else "\n").join(nodes),
    )
    if drill.consensus_ms:
        filled = with_quick_links(filled)
    return filled.replace("    ", "\t") if drill.dress == "crmsh" else filled
