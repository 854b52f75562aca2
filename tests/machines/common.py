"""What the tests in containers share with the tests in virtual machines."""

import re
import textwrap
import time
from collections.abc import Callable
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parent.parent.parent
# This program prints the address of the Debian mirror that the host uses.
MIRROR = CHECKOUT / "tests/machines/mirror"
# These commands forbid root's login, and add a user with sudo.
OPERATOR = """apt-get install --yes --no-install-recommends sudo >/dev/null
useradd --create-home --password '*' ops; install -D --owner ops /shared/key.pub /home/ops/.ssh/authorized_keys
echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops; echo User ops >>/root/.ssh/config
echo PermitRootLogin no >/etc/ssh/sshd_config.d/site.conf; systemctl restart ssh; rm /root/.ssh/authorized_keys"""


class Failure(Exception):
    """The product did something wrong."""


def wait(condition: Callable[[], object], complaint: str, within: float, pause: float = 0.5) -> None:
    """Wait until the condition holds, or fail with the complaint."""
    end = time.monotonic() + within
    while not condition():
        if time.monotonic() > end:
            raise Failure(complaint)
        time.sleep(pause)


def guide_blocks(guide: str, heading: str) -> list[str]:
    """The blocks of commands in a section of a guide."""
    text = (CHECKOUT / f"docs/{guide}.md").read_text()
    section = text.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return [textwrap.dedent(block) for block in re.findall(r"(?:^    .*\n)+", section, re.MULTILINE)]
