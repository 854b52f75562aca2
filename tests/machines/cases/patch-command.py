"""The documented patch command installs a new kernel, and keeps a configuration file that the site has edited."""

import re

from common import CHECKOUT, guide_blocks

BOTH = ["alice", "bob"]
# The second version has another configuration file, and needs a new package, as that of a kernel with a new ABI does.
PACKAGES = r"""mkdir -p /shared/archive; cd /shared/archive
package() {
  root=$(mktemp -d); chmod 755 $root; mkdir $root/DEBIAN $root/etc
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: nobody\nDescription: mock\n%b' "$@" \
    >$root/DEBIAN/control
  echo "version $2" >$root/etc/$1.conf; echo /etc/$1.conf >$root/DEBIAN/conffiles
  dpkg-deb --build $root $1-$2.deb
}
package kernel 1; package kernel 2 'Depends: kernel-new\n'; package kernel-new 1
for file in *.deb; do
  dpkg-deb --field $file
  echo "Filename: ./$file"; echo "Size: $(stat -c %s $file)"; echo "SHA256: $(sha256sum <$file | cut -c-64)"; echo
done >Packages"""
SITE = """dpkg --install /shared/archive/kernel-1.deb; echo edited >/etc/kernel.conf
echo 'deb [trusted=yes] file:/shared/archive ./' >/etc/apt/sources.list"""


def steps(site):
    command = guide_blocks("patching", "Patch all nodes")[0].splitlines()[1]
    site.expect(command in (CHECKOUT / "README.md").read_text(), "the README has another command")
    site.boot(*BOTH)
    help_words = site.run("alice", "pengine cluster roll --help").split()
    site.expect(command in " ".join(help_words), "the help has another command")
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    site.run("alice", "pengine configure primitive power stonith:fence_note pcmk_host_list=alice,bob --wait")
    site.run("bob", PACKAGES)
    site.run("bob", SITE)

    site.run("bob", "useradd --create-home ops; cp -r /root/.ssh /home/ops; chown -R ops: /home/ops")
    site.run("alice", "echo User ops >>/root/.ssh/config")
    for words in ["stop --yes", "start", "roll --dry-run --reboot", "propagate", "remote-key", "doctor"]:
        said = site.attempt("alice", f"pengine cluster {words}")
        site.expect(said.returncode and re.search("log in to .* as root", said.stdout), f"{words}: {said.stdout}")
    site.run("alice", "sed -i /^User/d /root/.ssh/config")

    site.run("alice", command.replace("--reboot", "--reboot --yes --node bob"))
    site.run("bob", 'test -e /etc/kernel-new.conf; grep -x edited /etc/kernel.conf; test -z "$(dpkg --audit)"')
