"""What a node didn't run at its first loss says nothing about its second loss.

Situation: n3 loses power while it runs nothing, is fenced, and returns. Then web moves there. n3 is cut off, and this
time its fence device fails, until the administrator changes the device's parameter.
Right result: web starts elsewhere only after a fencing has succeeded, and that uses the new parameter.
Rules: STON-51, NODE-1.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive far-power stonith:fence_drill params pcmk_host_list=n3 label=far
primitive web ocf:drill:Trace op monitor interval=2s
location web-home web 100: n1
"""
SECONDS = 55


def steps(c):
    c.start(web="n1")
    c.may_fence("n3")
    c.power_off("n3")
    c.wait("n. fence far reboot n3 done", "n3 is not fenced")
    c.boot("n3")
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
    c.run("n1", "crm_resource --resource web --move --node n3")
    c.wait_running("web", "n3")
    c.mark()
    c.forbid("n[12] web start begins", "web starts although it may be on n3")
    c.set_device("far", "fails")
    c.cut_link("n3")
    c.wait("n[12] fence far reboot n3 fails", "nobody tries to fence n3")
    c.watch(6)
    c.mark()
    c.run("n1", "crm_resource --resource far-power --set-parameter label --parameter-value spare")
    c.wait("n[12] web start done", "web doesn't start after the repair of the device", within=30)
    c.expect(c.seen("n[12] fence spare reboot n3 done"), "web starts without a fencing by the repaired device")
