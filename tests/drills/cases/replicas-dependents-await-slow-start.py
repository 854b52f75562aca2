"""What needs a starting replica waits for it, but the primary and its address move meanwhile.

Situation: a third replica is slow to start, and another replica gets the best promotion score.
Right result: the address follows the new primary at once. The proxy and the backup on the slow node start only after
its replica.
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true min-available=1
primitive address ocf:drill:Trace op monitor interval=5s
colocation with-primary inf: address dbs:Promoted
order primary-first Mandatory: dbs:promote address:start
primitive proxy ocf:drill:Trace op monitor interval=5s
clone proxies proxy meta interleave=true
colocation proxy-with-db inf: proxies dbs
order db-before-proxy Mandatory: dbs proxies
primitive backup ocf:drill:Trace op monitor interval=5s
colocation backup-with-db inf: backup dbs
order db-before-backup Mandatory: dbs backup
location backup-home backup resource-discovery=always 100: n3
location backup-not-n1 backup -inf: n1
location backup-not-n2 backup -inf: n2
op_defaults timeout=300s
"""


def set_score(c, node, score):
    c.run(node, f"crm_attribute --node {node} --name master-db --update {score}")


def begin_slow_start(c, primary, replica, slow):
    set_score(c, primary, 100)
    set_score(c, replica, 50)
    c.wait_running("address", primary)
    c.admin(replica, f"node standby {slow}")
    c.wait_running("db", primary, replica)
    c.settle()
    c.mark()
    c.hold(slow, "db", "start")
    c.admin(replica, f"node online {slow}")
    c.wait(f"{slow} db start begins", "the third replica does not start")


def steps(c):
    c.start(db="n1 n2 n3")
    begin_slow_start(c, "n1", "n2", "n3")
    c.forbid("n3 (proxy|backup) start begins", "a dependent starts before its replica is up")
    set_score(c, "n2", 200)
    if c.under_pacemaker:
        c.watch(10)
    else:
        c.wait_running("address", "n2", within=30)
        c.settle()
    c.mark()
    c.release("n3", "db", "start")
    c.wait_running("backup", "n3")
    c.wait_running("proxy", "n1", "n2", "n3")
    c.wait_running("address", "n2")
