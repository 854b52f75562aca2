"""Run one drill, and write the verdict to FOLDER/verdict. `check` calls this as process 1 of new namespaces.

Arguments: DRESS DRILL_FILE FOLDER [BIN_FOLDER [RELEASED_FOLDER]]. Without BIN_FOLDER the drill runs under Pacemaker.
The variable NUISANCE has the seed of the nuisances, if there are any.
Any exception other than Failed leaves no verdict, which `check` reports as a failure of the rig.
"""

import os
import sys
from pathlib import Path

from . import Failed, RigError, busy_site, site
from .cluster import Cluster
from .drill import Drill
from .nuisance import PesteredCluster


def judge(dress: str, file: Path, folder: Path, programs: Path | None = None, released: Path | None = None) -> str:
    drill = Drill.read(file, dress)
    seed = os.environ.pop("NUISANCE", "")
    if seed and busy_site.NAME not in drill.cannot_bear:
        drill = busy_site.with_services(drill)
    site.build(folder, drill, programs, released)
    pestered = PesteredCluster(drill, int(seed)) if seed else None
    cluster = pestered or Cluster(drill, pacemaker=not programs)
    try:
        drill.steps(cluster)
        if pestered:
            pestered.finish()
        cluster.watch(1)
        verdict = f"PASS {drill.title}"
    except Failed as failure:
        if cluster.longest_stall > drill.token * 0.8:
            raise RigError(f"the machine stood still for {cluster.longest_stall:.0f} s; try fewer --jobs") from failure
        verdict = f"FAIL {failure}"
    return f"{verdict} [nuisances: {' '.join(pestered.struck) or 'none'}]" if pestered else verdict


if os.getpid() != 1:
    sys.exit("the rig must have its own namespaces; start it with `check`")
paths = [Path(argument) for argument in sys.argv[2:]]
os.chdir(paths[1])
verdict = judge(sys.argv[1], *paths)
Path("verdict").write_text(verdict)
# When process 1 ends, the kernel ends all other processes of the drill.
