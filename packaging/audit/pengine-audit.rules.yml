# Alerts for the metrics of pengine-audit.timer. Add this file to rule_files in prometheus.yml.
#
# Each node reports the whole cluster. The rules leave out the label "instance", so that a cluster alerts once.
# If you have several clusters, give their targets a label that tells them apart.
groups:
  - name: pengine-audit
    rules:
      - alert: ClusterServiceCannotFailOver
        expr: |
          min without (instance) (
            pengine_audit_survives_node_loss == 0
            and ignoring (lost_node) pengine_audit_service_up == 1
            and ignoring (service, lost_node) time() - pengine_audit_timestamp_seconds < 600
          )
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.service }} would not survive the loss of {{ $labels.lost_node }}"
          description: "Run 'pengine audit --only nodes' on a node of the cluster. It names the cause."
      - alert: ClusterServiceDown
        expr: |
          min without (instance) (
            pengine_audit_service_up == 0
            and ignoring (service) time() - pengine_audit_timestamp_seconds < 600
          )
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.service }} doesn't run or has no primary, and the cluster won't change that"
          description: "Run 'pengine explain {{ $labels.service }}' on a node of the cluster."
      - alert: ClusterAuditOutdated
        expr: time() - pengine_audit_timestamp_seconds >= 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not audited its cluster for ten minutes"
          description: "Look at 'systemctl status pengine-audit.service' there."
