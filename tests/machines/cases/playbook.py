"""The manual's playbook builds a cluster from empty machines, under pengined and under Pacemaker."""

import json
import os
import re
import subprocess
import sys

from cases.automation import empty_machines
from site_of_machines import CHECKOUT, HERE

BOTH = ["alice", "bob"]
VENV = CHECKOUT / "target/ansible"
# The machines can't be reached by network from outside, so this stands in for ssh. Its last argument is the command.
SSH = """#!/bin/bash
host=${{*: -2:1}} && host=${{host%%-*}}
MACHINES={folder} exec {machines} in "${{host,}}" sh -c "${{*: -1}}"
"""


def play(site):
    """Run the playbook, and return how many tasks have changed something."""
    ssh = site.shared / "ssh"
    ssh.write_text(SSH.format(folder=site.shared.parent, machines=HERE / "machines"))
    ssh.chmod(0o755)
    variables = {
        "password": "secret",
        "password_hash": site.run("alice", "openssl passwd -6 -salt cluster secret"),
        "address": "192.0.2.8",
        "fence_agent": "fence_note",
        "fence_options": [site.dress.put_on("pcmk_host_list=alice,bob")],
    }
    arguments = ["--inventory", site.dress.put_on("alice,bob"), "--extra-vars", json.dumps(variables)]
    result = subprocess.run(
        [VENV / "bin/ansible-playbook", *arguments, CHECKOUT / "docs/examples/cluster.yml"],
        env={**os.environ, "ANSIBLE_SSH_EXECUTABLE": str(ssh), "ANSIBLE_PIPELINING": "true", "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    print(result.stdout, flush=True)
    site.expect(result.returncode == 0, f"the playbook fails: {result.stdout[-1500:]}")
    return sum(map(int, re.findall(r"changed=(\d+)", result.stdout)))


def steps(site):
    if not (VENV / "bin/ansible-playbook").exists():
        subprocess.run([sys.executable, "-m", "venv", VENV], check=True)
        subprocess.run([VENV / "bin/pip", "install", "--quiet", "ansible==12.3.0"], check=True)
    for daemon in ["pengined", "pacemakerd"]:
        empty_machines(site, BOTH, ours=daemon == "pengined")
        site.expect(play(site) > 0, "the first run changes nothing")
        site.expect(play(site) == 0, "the second run changes something")
        for verb in ["off", "up"]:
            for name in BOTH:
                site.machines(verb, name)
        site.wait_for("bob", f"pidof {daemon}; crm_mon -1 | grep 'web.*Started'")
        site.close()
