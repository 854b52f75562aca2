# Alerts for the metrics of 'pengined --metrics'. Add this file to rule_files in prometheus.yml, and scrape all nodes in a job named "pengine".
#
# The rules leave out the label "instance", so that a cluster alerts once. If you have several clusters, give their targets a label that
# tells them apart.
#
# Only the coordinator serves the metrics of nodes and resources. last_over_time() bridges the gap when another node takes over, so that an
# alert isn't resolved and fired again. While two nodes have values, the better one counts: the other is old, or from a minority.
groups:
  - name: pengine
    rules:
      - alert: ClusterResourceDown
        expr: min without (instance) (last_over_time(pengine_resource_outage[1m])) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.resource }} is down or has no primary"
          description: "Run 'pengine explain {{ $labels.resource }}' on a node of the cluster. It names the cause."
      - alert: ClusterQuorumLost
        expr: max without (instance) (last_over_time(pengine_quorum[1m])) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The cluster has no quorum"
          description: "Bring the missing nodes back. 'pengine status' lists them."
      - alert: ClusterNodeUnclean
        expr: min without (instance) (last_over_time(pengine_node_unclean[1m])) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} has to be fenced, and its resources can't fail over until then"
          description: "Run 'pengine status' on another node. It says why the fencing doesn't succeed."
      - alert: ClusterNodeOffline
        expr: |
          max without (instance) (last_over_time(pengine_node_online[1m])) == 0
          unless max without (instance) (
            last_over_time(pengine_node_standby[1m]) + last_over_time(pengine_node_maintenance[1m]) + last_over_time(pengine_node_unclean[1m])
          ) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is offline"
          description: "Run 'pengine explain {{ $labels.node }}' on another node. A node in standby or maintenance doesn't alert."
      # The severity is that of the metric. What the rules above report is left out.
      - alert: ClusterProblem
        expr: |
          max without (instance) (last_over_time(pengine_problem{kind!="no-quorum"}[1m]))
          unless ignoring (kind, severity) max without (instance, resource, node) (
            label_replace(last_over_time(pengine_resource_outage[1m]) == 1, "subject", "$1", "resource", "(.*)")
            or label_replace(last_over_time(pengine_node_unclean[1m]) == 1, "subject", "$1", "node", "(.*)")
          )
        for: 3m
        annotations:
          summary: '{{ or $labels.subject "The cluster" }} has a problem ({{ $labels.kind }})'
          description: "Run 'pengine status' on a node of the cluster. It names the cause, and what helps."
      - alert: ClusterUnreachable
        expr: max without (instance) (up{job="pengine"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No pengined of the cluster answers"
          description: "Look at 'systemctl status pengined' on the nodes, and at the option --metrics."
      - alert: ClusterDaemonDown
        expr: up{job="pengine"} == 0 and ignoring (instance) max without (instance) (up{job="pengine"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "pengined at {{ $labels.instance }} doesn't answer"
          description: "Look at 'systemctl status pengined' there."
      - alert: ClusterCoordinatorNotScraped
        expr: max without (instance) (pengine_coordinator) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The coordinator is not scraped, so resources and nodes can't alert"
          description: "Scrape all nodes of the cluster. 'pengine status' shows which one is the coordinator (DC)."
