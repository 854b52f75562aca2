"""The names that the cluster sees. A test says alice; the site translates commands and their outputs."""

import re
from dataclasses import dataclass

NAMES = ("alice", "bob", "carol")
ZONE = "Australia/Adelaide"
# Node ids with gaps, and the votes and tabs that crmsh writes.
EDIT = r"sed -i 's/nodeid: \(.\)/nodeid: \10\177/; s/provider: .*/&\n  expected_votes: {}/; s/  /\t/g'"


@dataclass(frozen=True)
class Dress:
    is_plain: bool

    def node_name(self, name: str) -> str:
        return name if self.is_plain else f"{name.title()}-Cluster-Member.Interconnect.Example.ORG"

    def host_name(self, name: str) -> str:
        return name if self.is_plain else f"Prod-Database-Rack17-{name.title()}.Adelaide.Example.ORG"

    def put_on(self, text: str) -> str:
        if not self.is_plain and re.search("^pengine cluster init|pengine cluster (create|add) ", text):
            text = text.replace("--name web", "--name Production-Web_South-Australia")
            text, nodes = re.subn(r"=192\.0\.2\.(\d+)", r"\g<0>,198.51.100.\1", text)
            if text.startswith("pengine cluster init"):
                text += f"; {EDIT.format(nodes)} /etc/corosync/corosync.conf"
        return re.sub(rf"\b({'|'.join(NAMES)})\b", lambda found: self.node_name(found[0]), text)

    def take_off(self, text: str) -> str:
        for name in NAMES:
            text = text.replace(self.node_name(name), name)
        return text
