# Alerts for the metrics of 'pengined --metrics'. Add this file to rule_files in prometheus.yml, and scrape all nodes in a job named "pengine".
#
# The rules leave out the label "instance", so that a cluster alerts once. If you have several clusters, tell them apart by the label
# "cluster" of their targets.
#
# Only the coordinator serves the metrics of nodes and resources. A split cluster has one on each side, and the side with quorum counts.
# If both or neither have it, the worse value counts. last_over_time() bridges the gap when another node takes over, so that an alert
# isn't resolved and fired again.
groups:
  - name: pengine
    rules:
      # The daemons without quorum, while another one has it.
      - record: pengine:minority
        expr: last_over_time(pengine_quorum[1m]) == 0 and on (job, cluster) pengine_quorum == 1
      - record: pengine:resource_outage
        expr: |
          max without (instance) (
            (pengine_resource_outage unless on (job, instance) pengine:minority)
            or on (job, cluster, resource) (last_over_time(pengine_resource_outage[1m]) unless on (job, instance) pengine:minority)
          )
      - record: pengine:node_unclean
        expr: |
          max without (instance) (
            (pengine_node_unclean unless on (job, instance) pengine:minority)
            or on (job, cluster, node) (last_over_time(pengine_node_unclean[1m]) unless on (job, instance) pengine:minority)
          )
      - record: pengine:node_online
        expr: |
          min without (instance) (
            (pengine_node_online unless on (job, instance) pengine:minority)
            or on (job, cluster, node) (last_over_time(pengine_node_online[1m]) unless on (job, instance) pengine:minority)
          )
      - alert: ClusterResourceDown
        expr: pengine:resource_outage == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.resource }} is down or has no primary"
          description: "Run 'pengine explain {{ $labels.resource }}' on a node of the cluster. It names the cause."
      - alert: ClusterQuorumLost
        expr: max without (instance) (last_over_time(pengine_quorum[1m])) == 0 unless on (job, cluster) last_over_time(pengine_quorum[1m]) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The cluster has no quorum"
          description: "Bring the missing nodes back. 'pengine status' lists them."
      - alert: ClusterNodeUnclean
        expr: pengine:node_unclean == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} has to be fenced, and its resources can't fail over until then"
          description: "Run 'pengine status' on another node. It says why the fencing doesn't succeed."
      - alert: ClusterNodeOffline
        expr: |
          pengine:node_online == 0
          unless pengine:node_unclean == 1
          unless max without (instance) (
            last_over_time(pengine_node_standby[1m]) + last_over_time(pengine_node_maintenance[1m]) unless on (job, instance) pengine:minority
          ) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is offline"
          description: "Run 'pengine explain {{ $labels.node }}' on another node. A node in standby or maintenance doesn't alert."
      - alert: ClusterFencingLoop
        expr: max without (instance) (last_over_time(pengine_node_fencing_loop[1m])) == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} is fenced again and again for the same failed stop"
          description: "Run 'pengine status' on another node. It names the resource, and the way out."
      - alert: ClusterRedundancyLost
        expr: max without (instance) (last_over_time(pengine_resource_redundancy_lost[1m]) unless on (job, instance) pengine:minority) == 1
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.resource }} has a replica that can't take over, or none that could"
          description: "Run 'pengine status' on a node of the cluster. It names the nodes, and the reason."
      # The severity is that of the metric. What the rules above report is left out.
      - alert: ClusterProblem
        expr: |
          max without (instance) (last_over_time(pengine_problem{kind!="no-quorum"}[1m]) unless on (job, instance) pengine:minority)
          unless ignoring (kind, severity) max without (resource, node) (
            label_replace(pengine:resource_outage == 1, "subject", "$1", "resource", "(.*)")
            or label_replace(pengine:node_unclean == 1, "subject", "$1", "node", "(.*)")
          )
          unless ignoring (severity) max without (instance, resource, node) (
            label_replace(
              label_replace(last_over_time(pengine_resource_redundancy_lost[1m]), "subject", "$1", "resource", "(.*)")
              or label_replace(last_over_time(pengine_node_fencing_loop[1m]), "subject", "$1", "node", "(.*)"),
              "kind", "other", "", ""
            )
          )
        for: 3m
        annotations:
          summary: '{{ or $labels.subject "The cluster" }} has a problem ({{ $labels.kind }})'
          description: "Run 'pengine status' on a node of the cluster. It names the cause, and what helps."
      - alert: ClusterUnreachable
        expr: max without (instance) (up{job="pengine"}) == 0 unless on (job, cluster) up == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No pengined of the cluster answers"
          description: "Look at 'systemctl status pengined' on the nodes, and at the option --metrics."
      - alert: ClusterDaemonDown
        expr: up{job="pengine"} == 0 and on (job, cluster) up == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "pengined at {{ $labels.instance }} doesn't answer"
          description: "Look at 'systemctl status pengined' there."
      - alert: ClusterCoordinatorNotScraped
        expr: |
          group without (instance) (pengine_coordinator)
          unless on (job, cluster) (pengine_coordinator == 1 unless on (job, instance) pengine:minority)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The coordinator is not scraped, so resources and nodes can't alert"
          description: "Scrape all nodes of the cluster. 'pengine status' shows which one is the coordinator (DC)."
