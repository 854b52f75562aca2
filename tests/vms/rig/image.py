"""Builds what the machines boot from, and keeps it for later runs.

A boot takes long under emulation, so most machines continue from a snapshot of Debian that has booted without a
cluster. They then mount their own disk over it. Only that disk has pengine, so new packages need no new snapshot.
"""

import contextlib
import fcntl
import hashlib
import lzma
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from common import MIRROR, Failure, wait

from . import switches
from .machine import GUEST, PROCESSOR, SNAPSHOT_OPTIONS, Machine
from .site import NAMES, Site

PROGRAMS = ("qemu-system-x86_64", "qemu-img", "debootstrap", "cpio", "mkfs.ext4", "unshare")
BOOT_MODULES = "virtio_pci virtio_console virtio_blk virtio_net crc32c_generic ext4"
KEEP_UNUSED_IMAGES_S = 24 * 3600


def call(*words: str | Path) -> str:
    result = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if result.returncode:
        raise Failure(f"{words[0]} exits with {result.returncode}: {result.stdout[-1000:]}{result.stderr[-1000:]}")
    return result.stdout


def in_tree(tree: Path, script: str) -> str:
    environment = ["PATH=/usr/sbin:/usr/bin", "DEBIAN_FRONTEND=noninteractive", "LANG=C.UTF-8"]
    environment += [f"{name}={value}" for name, value in os.environ.items() if name.lower().endswith("_proxy")]
    return call(
        "unshare", "--pid", "--fork", "--mount-proc", f"--root={tree}", "env", "-i", *environment, "bash", "-ec", script
    )


def digest(files: Iterable[Path], settings: str = "") -> str:
    return hashlib.sha256(b"".join(file.read_bytes() for file in sorted(files)) + settings.encode()).hexdigest()[:12]


def make_disk(tree: Path, disk: Path) -> None:
    unfinished = disk.with_suffix(".new")
    unfinished.unlink(missing_ok=True)
    call("mkfs.ext4", "-q", "-E", "lazy_itable_init=0", "-d", tree, unfinished, "3G")
    unfinished.replace(disk)


def make_initrd(tree: Path, version: str, initrd: Path) -> None:
    """It only mounts the root, because Debian's own takes long under emulation."""
    needed = in_tree(tree, f"modprobe --all --show-depends --set-version {version} {BOOT_MODULES}")
    modules = dict.fromkeys(Path(line.split()[1]) for line in needed.splitlines() if line.startswith("insmod"))
    lines = ["#!/busybox sh", "/busybox mkdir -p /dev /root", "/busybox mount -t devtmpfs dev /dev"]
    lines += [f"/busybox insmod /{module.stem}" for module in modules]
    lines += ["/busybox mount -t ext4 /dev/vda /root", "exec /busybox switch_root /root /sbin/init\n"]
    with tempfile.TemporaryDirectory() as name:
        root = Path(name)
        shutil.copy(tree / "usr/bin/busybox", root)
        for module in modules:
            (root / module.stem).write_bytes(lzma.decompress((tree / module.relative_to("/")).read_bytes()))
        (root / "init").write_text("\n".join(lines))
        (root / "init").chmod(0o755)
        words = ["cpio", "--quiet", "--create", "--format=newc", "-O", str(initrd)]
        subprocess.run(words, cwd=root, input="\n".join(os.listdir(root)), text=True, check=True)


@dataclass(frozen=True)
class Images:
    folder: Path
    packages: Path

    def obstacle(self) -> str | None:
        """Say why no machine can run here."""
        if os.geteuid():
            return "only root can build the images"
        if missing := [program for program in PROGRAMS if not shutil.which(program)]:
            return f"these programs are not installed: {', '.join(missing)}"
        if not any(self.packages.glob("compat/*.deb")):
            return f"{self.packages} has no packages; packaging/debian/build makes them"
        return None

    def new_site(self, site: Site, names: Sequence[str], with_compat: bool, from_snapshot: bool) -> None:
        """Replace the site by one with new disks. Its machines are off."""
        with self._lock():
            if not (self._base / "memory").exists():
                self._build_base()
            image = self._image(with_compat)
        files = {"image": image, "snapshot": self._base / "snapshot"}
        self._open(site, names, files | ({"memory": self._base / "memory"} if from_snapshot else {}))

    @property
    def _base(self) -> Path:
        # A snapshot only continues on the processor that it was taken on.
        return self.folder / f"base-{digest([GUEST / 'prepare'], PROCESSOR)}"

    @contextlib.contextmanager
    def _lock(self) -> Iterator[None]:
        self.folder.mkdir(parents=True, exist_ok=True)
        with (self.folder / "lock").open("w") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            yield

    def _open(self, site: Site, names: Sequence[str], files: dict[str, Path]) -> None:
        site.close()
        shutil.rmtree(site.folder, ignore_errors=True)
        site.folder.mkdir(parents=True)
        for name, file in ({"kernel": self._base / "kernel", "initrd": self._base / "initrd"} | files).items():
            (site.folder / name).symlink_to(file)
        for name in names:
            Machine(site, name).make_disks()
        switches.start(site)

    def _build_base(self) -> None:
        print("Installing and booting Debian; that takes some minutes", flush=True)
        base, tree = self._base, self._base / "tree"
        if not tree.exists():
            unfinished = tree.with_suffix(".new")
            shutil.rmtree(unfinished, ignore_errors=True)
            unfinished.mkdir(parents=True)
            debootstrap = ["debootstrap", "--variant=minbase", "trixie", str(unfinished), call(MIRROR).strip()]
            call("unshare", "--pid", "--fork", "--mount-proc", *debootstrap)
            in_tree(unfinished, (GUEST / "prepare").read_text())
            unfinished.replace(tree)
        kernel = max(tree.glob("boot/vmlinuz-*"))
        shutil.copy(kernel, base / "kernel")
        make_initrd(tree, kernel.name.removeprefix("vmlinuz-"), base / "initrd")
        make_disk(tree, base / "debian")
        call("qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", base / "debian", base / "unbooted")
        self._take_snapshot()

    def _take_snapshot(self) -> None:
        base, site = self._base, Site(self._base / "site")
        machine = Machine(site, NAMES[0])
        try:
            self._open(site, [machine.name], {"image": base / "debian", "snapshot": base / "unbooted"})
            machine.start("root", "own", SNAPSHOT_OPTIONS)
            wait(lambda: machine.holds("systemctl is-system-running --wait"), "Debian doesn't boot", 900)
            machine.run("udevadm settle; sync")
            machine.monitor("stop")
            machine.monitor("migrate-set-parameters", {"max-bandwidth": 1 << 34})
            machine.monitor("migrate", {"uri": "exec:cat >memory"})
            wait(lambda: machine.monitor("query-migrate")["status"] == "completed", "the snapshot fails", 120)
            machine.off()
            call("qemu-img", "rebase", "-u", "-F", "raw", "-b", base / "debian", site.folder / f"{machine.name}.root")
            (site.folder / f"{machine.name}.root").replace(base / "snapshot")
            (site.folder / "memory").replace(base / "memory")
        finally:
            site.close()

    def _image(self, with_compat: bool) -> Path:
        """A disk with pengine's packages, either beside Pacemaker or with the compatibility packages in its place."""
        packages = [*self.packages.glob("*.deb"), *(self.packages.glob("compat/*.deb") if with_compat else [])]
        image = self._base / f"{digest([*packages, *GUEST.glob('*/*')])}.img"
        if not image.exists():
            with tempfile.TemporaryDirectory(dir=self._base) as name:
                tree = Path(name) / "tree"
                call("cp", "--archive", "--reflink=auto", self._base / "tree", tree)
                call("cp", *GUEST.glob("programs/*"), tree / "usr/sbin")
                call("cp", *GUEST.glob("units/*"), tree / "etc/systemd/system")
                call("cp", *packages, tree / "tmp")
                install = "apt-get install --yes --no-install-recommends --option Dpkg::Options::=--force-unsafe-io"
                in_tree(tree, f"{install} /tmp/*.deb; rm /tmp/*.deb; systemctl enable plug-in")
                make_disk(tree, image)
        image.touch()
        for other in self._base.glob("*.img"):
            if other.stat().st_mtime < time.time() - KEEP_UNUSED_IMAGES_S:
                other.unlink()
        return image
