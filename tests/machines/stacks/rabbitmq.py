"""RabbitMQ on three nodes, with a quorum queue."""

import json
import re
from typing import Any

from common import CHECKOUT
from stack import CLIENT, PATIENCE, Stack

CURL = "curl --silent --fail --user test:test --connect-timeout 0.3"
QUEUE = "15672/api/queues/%2F/numbers"
SETTINGS = "default_user = test\ndefault_pass = test\nmanagement_agent.disable_metrics_collector = true\n"
# All nodes share the host's processors.
LIGHT = "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none"


class RabbitMQ(Stack):
    name = "rabbitmq"
    # The HTTP API publishes with a publisher confirm, and answers "routed" only after that has arrived.
    # The first node to be tried changes, so that one that hangs can't use up the time of every write.
    write = f"""
nodes=(alice bob carol alice bob)
message='{{"properties": {{"delivery_mode": 2}}, "routing_key": "numbers",
  "payload_encoding": "string", "payload": "'$1'"}}'
for node in "${{nodes[@]:$1 % 3:3}}"; do
  {CURL} --max-time 2 --json "$message" $node:15672/api/exchanges/%2F/amq.default/publish | grep '"routed":true' && exit
done
"""
    kill = "kill -KILL $(cat /run/rabbitmq/rmq.pid)"

    def prepare(self) -> None:
        # Under Pacemaker 3 the agent needs xmllint to find the other nodes. Without it, each node stays alone.
        can_join = not self.is_pacemaker or self.succeeds("alice", "command -v xmllint")
        self.site.expect(can_join, "the image lacks the package libxml2-utils")
        example = (CHECKOUT / "docs/examples/rabbitmq.crm").read_text()
        self.site.write("rabbitmq.conf", "".join(re.findall(r"^# +(\S+ = .*\n)", example, re.MULTILINE)) + SETTINGS)
        self.site.write("rabbitmq-env.conf", f"SERVER_ADDITIONAL_ERL_ARGS='{LIGHT}'\nCTL_ERL_ARGS='{LIGHT}'\n")
        self.site.write("enabled_plugins", "[rabbitmq_management].\n")
        for node in self.nodes:
            self.site.run(node, "cp /shared/{rabbitmq.conf,rabbitmq-env.conf,enabled_plugins} /etc/rabbitmq")

    def start(self) -> None:
        super().start()
        self.site.wait(self._runs_everywhere, "RabbitMQ doesn't start", 2 * PATIENCE)
        queue = {"durable": True, "arguments": {"x-queue-type": "quorum"}}
        self.site.run(CLIENT, f"{CURL} --request PUT --json '{json.dumps(queue)}' alice:{QUEUE}")

    def serving_node(self) -> str:
        return str(self._queue()["leader"]).removeprefix("rabbit@")

    def is_healthy(self) -> bool:
        return len(self._queue().get("online", ())) == len(self.nodes) and self._runs_everywhere()

    def stored(self) -> set[str]:
        request = json.dumps({"count": 100000, "ackmode": "ack_requeue_true", "encoding": "auto"})
        self.site.run(CLIENT, f"{CURL} --json '{request}' --output /shared/messages alice:{QUEUE}/get")
        return {message["payload"] for message in json.loads((self.site.shared / "messages").read_text())}

    def _queue(self) -> dict[str, Any]:
        return dict(json.loads(self.site.attempt(CLIENT, f"{CURL} --max-time 10 alice:{QUEUE}").stdout or "{}"))

    def _runs_everywhere(self) -> bool:
        status = self.site.attempt("alice", "sleep 2; crm_mon -1").stdout
        return f"Started: [ {' '.join(self.nodes)} ]" in status


STACK = RabbitMQ
