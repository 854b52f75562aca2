"""A device that is asked for its list can fence a node whose name there contains the device's password.

Situation: the device has the password "n3", and no pcmk_host_list. Its list has n1, n2 and n3.
(In life: the password "redhat", and machines called redhat-1 and redhat-2.) n3 loses its power.
Right result: n3 is fenced, and web moves.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params password=n3
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
"""


def steps(c):
    c.write("devices/power.list", "n1\nn2\nn3\n")
    c.start(web="n3")
    c.may_fence("n3")
    c.power_off("n3")
    c.wait(lambda: c.where("web"), "web stays down, because n3 is not fenced")
