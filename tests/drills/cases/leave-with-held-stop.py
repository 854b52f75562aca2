"""The shutdown of a node does not take the storage from under an unmanaged service.

Situation: app is unmanaged, and needs files by an order. Both run on n2, whose daemon is told to end.
Right result: files stays, and the status names app. When app is managed again, both move, and the daemon ends.
Rules: NODE-82 (what an unmanaged resource needs).
"""

NOT_UNDER_PACEMAKER = "Pacemaker moves the storage away"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive files ocf:drill:Trace op monitor interval=5s
primitive app ocf:drill:Trace op monitor interval=5s
colocation app-with-files inf: app files
order files-then-app Mandatory: files app
location home files 100: n2
"""


def steps(c):
    c.start(app="n2")
    c.run("n1", "crm_resource --resource app --meta --set-parameter is-managed --parameter-value false")
    c.settle()
    c.signal("n2", "TERM")
    c.watch(8)
    c.expect(c.where("files") == ["n2"], "files is taken from under app")
    c.expect("resource manage app" in c.attempt("n1", "pengine status").output, "the status does not name the way out")
    c.admin("n1", "resource manage app")
    c.wait_ended("n2")
    c.wait("n[13] app start done", "app does not start elsewhere")
