# promtool test rules pengine.rules.test.yml
#
# Each test lists all alerts that fire at a time, so it also fails if one fires in vain.
rule_files: [pengine.rules.yml]
evaluation_interval: 15s
tests:
  - name: an outage alerts once, also while the coordinator changes, and a resource that is stopped on purpose never
    interval: 15s
    input_series:
      - {series: 'pengine_resource_outage{instance="n1",resource="web"}', values: 0 1x15 stale}
      - {series: 'pengine_resource_outage{instance="n2",resource="web"}', values: _x19 1x9 0x20}
      - {series: 'pengine_problem{instance="n1",kind="failed-resource",subject="web",severity="warning"}', values: _ 1x15 stale}
      - {series: 'pengine_resource_outage{instance="n1",resource="old"}', values: 0x15}
      - {series: 'pengine_resource_disabled{instance="n1",resource="old"}', values: 1x15}
    promql_expr_test:
      - {expr: &firing 'count by (alertname, severity, resource, node, subject, instance) (ALERTS{alertstate="firing"})', eval_time: 1m, exp_samples: []}
      - {expr: *firing, eval_time: 4m, exp_samples: &web [{labels: '{alertname="ClusterResourceDown",severity="critical",resource="web"}', value: 1}]}
      - {expr: *firing, eval_time: 4m30s, exp_samples: *web}
      - {expr: *firing, eval_time: 5m, exp_samples: *web}
      - {expr: *firing, eval_time: 8m, exp_samples: []}
    alert_rule_test:
      - alertname: ClusterResourceDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {resource: web, severity: critical}
            exp_annotations:
              summary: web is down or has no primary
              description: Run 'pengine explain web' on a node of the cluster. It names the cause.

  - name: a minority doesn't speak for the cluster, but another cluster does for itself
    interval: 15s
    input_series:
      - {series: 'pengine_quorum{cluster="a",instance="n1"}', values: 1x20}
      - {series: 'pengine_quorum{cluster="a",instance="n2"}', values: 0x20}
      - {series: 'pengine_resource_outage{cluster="a",instance="n1",resource="web"}', values: 0x20}
      - {series: 'pengine_resource_outage{cluster="a",instance="n2",resource="web"}', values: 1x20}
      - {series: 'pengine_quorum{cluster="b",instance="m1"}', values: 0x20}
      - {series: 'pengine_quorum{cluster="b",instance="m2"}', values: 0x20}
      - {series: 'pengine_problem{cluster="b",instance="m1",kind="no-quorum",severity="critical"}', values: 1x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: [{labels: '{alertname="ClusterQuorumLost",severity="critical"}', value: 1}]}

  - name: n2 can't be fenced, n3 is offline, n4 is in standby, and db has failed and runs again
    interval: 15s
    input_series:
      - {series: 'pengine_node_online{instance="n1",node="n2"}', values: 0x30}
      - {series: 'pengine_node_online{instance="n1",node="n3"}', values: 0x30}
      - {series: 'pengine_node_online{instance="n1",node="n4"}', values: 0x30}
      - {series: 'pengine_node_unclean{instance="n1",node="n2"}', values: 1x30}
      - {series: 'pengine_node_unclean{instance="n1",node="n4"}', values: 0x30}
      - {series: 'pengine_node_standby{instance="n1",node="n2"}', values: 0x30}
      - {series: 'pengine_node_standby{instance="n1",node="n4"}', values: 1x30}
      - {series: 'pengine_node_maintenance{instance="n1",node="n2"}', values: 0x30}
      - {series: 'pengine_node_maintenance{instance="n1",node="n4"}', values: 0x30}
      - {series: 'pengine_problem{instance="n1",kind="failed-fencing",subject="n2",severity="critical"}', values: 1x30}
      - {series: 'pengine_problem{instance="n1",kind="failed-resource",subject="db",severity="warning"}', values: 1x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ClusterNodeUnclean",severity="critical",node="n2"}', value: 1}
          - {labels: '{alertname="ClusterNodeOffline",severity="warning",node="n3"}', value: 1}
          - {labels: '{alertname="ClusterProblem",severity="warning",subject="db"}', value: 1}

  - name: the coordinator's daemon stops answering, and then all others
    interval: 15s
    input_series:
      - {series: 'up{job="pengine",instance="n1"}', values: 0x50}
      - {series: 'up{job="pengine",instance="n2"}', values: 1x30 0x20}
      - {series: 'up{job="other",instance="n2"}', values: 0x50}
      - {series: 'pengine_coordinator{job="pengine",instance="n2"}', values: 0x30 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ClusterDaemonDown",severity="warning",instance="n1"}', value: 1}
          - {labels: '{alertname="ClusterCoordinatorNotScraped",severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="ClusterUnreachable",severity="critical"}', value: 1}]}

  - name: in a split, the side with quorum counts, first while it can't fence n2, and then while n2 still answers
    interval: 15s
    input_series:
      - {series: 'pengine_quorum{instance="n1"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n1",node="n1"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n1",node="n2"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n1",node="n1"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n1",node="n2"}', values: 1x12 0x28}
      - {series: 'pengine_problem{instance="n1",kind="failed-fencing",subject="n2",severity="critical"}', values: 1x12 stale}
      - {series: 'pengine_quorum{instance="n2"}', values: 0x40}
      - {series: 'pengine_node_online{instance="n2",node="n2"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n2",node="n1"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n2",node="n2"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n2",node="n1"}', values: 1x40}
      - {series: 'pengine_problem{instance="n2",kind="failed-fencing",subject="n1",severity="critical"}', values: 1x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 3m, exp_samples: [{labels: '{alertname="ClusterNodeUnclean",severity="critical",node="n2"}', value: 1}]}
      - {expr: *firing, eval_time: 9m, exp_samples: [{labels: '{alertname="ClusterNodeOffline",severity="warning",node="n2"}', value: 1}]}

  - name: two nodes both keep quorum, and can't fence each other
    interval: 15s
    input_series:
      - {series: 'pengine_quorum{instance="n1"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n1",node="n1"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n1",node="n2"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n1",node="n1"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n1",node="n2"}', values: 1x40}
      - {series: 'pengine_problem{instance="n1",kind="failed-fencing",subject="n2",severity="critical"}', values: 1x40}
      - {series: 'pengine_quorum{instance="n2"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n2",node="n2"}', values: 1x40}
      - {series: 'pengine_node_online{instance="n2",node="n1"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n2",node="n2"}', values: 0x40}
      - {series: 'pengine_node_unclean{instance="n2",node="n1"}', values: 1x40}
      - {series: 'pengine_problem{instance="n2",kind="failed-fencing",subject="n1",severity="critical"}', values: 1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="ClusterNodeUnclean",severity="critical",node="n1"}', value: 1}
          - {labels: '{alertname="ClusterNodeUnclean",severity="critical",node="n2"}', value: 1}

  - name: a resource is down on the side with quorum, and the minority still runs it
    interval: 15s
    input_series:
      - {series: 'pengine_quorum{instance="n1"}', values: 1x20}
      - {series: 'pengine_quorum{instance="n2"}', values: 0x20}
      - {series: 'pengine_resource_outage{instance="n1",resource="web"}', values: 1x20}
      - {series: 'pengine_resource_outage{instance="n2",resource="web"}', values: 0x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: *web}

  - name: each target has a label of its own, n2 is cut off, and n3 doesn't answer
    interval: 15s
    input_series:
      - {series: 'up{job="pengine",instance="n1",host="n1"}', values: 1x40}
      - {series: 'up{job="pengine",instance="n2",host="n2"}', values: 1x40}
      - {series: 'up{job="pengine",instance="n3",host="n3"}', values: 0x40}
      - {series: 'up{job="pengine",instance="n4",host="n4"}', values: 1x40}
      - {series: 'pengine_quorum{job="pengine",instance="n1",host="n1"}', values: 1x40}
      - {series: 'pengine_quorum{job="pengine",instance="n2",host="n2"}', values: 0x40}
      - {series: 'pengine_quorum{job="pengine",instance="n4",host="n4"}', values: 1x40}
      - {series: 'pengine_coordinator{job="pengine",instance="n1",host="n1"}', values: 1x40}
      - {series: 'pengine_coordinator{job="pengine",instance="n2",host="n2"}', values: 1x40}
      - {series: 'pengine_coordinator{job="pengine",instance="n4",host="n4"}', values: 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: [{labels: '{alertname="ClusterDaemonDown",severity="warning",instance="n3"}', value: 1}]}

  - name: a fencing loop and an unfit replica alert once each, under their own names
    interval: 15s
    input_series:
      - {series: 'pengine_node_fencing_loop{instance="n1",node="n3"}', values: 1x20}
      - {series: 'pengine_resource_redundancy_lost{instance="n1",resource="db"}', values: 1x20}
      - {series: 'pengine_problem{instance="n1",kind="other",subject="n3",severity="warning"}', values: 1x20}
      - {series: 'pengine_problem{instance="n1",kind="other",subject="db",severity="warning"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="ClusterFencingLoop",severity="critical",node="n3"}', value: 1}
          - {labels: '{alertname="ClusterRedundancyLost",severity="warning",resource="db"}', value: 1}
