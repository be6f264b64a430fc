rule_files:
  - inorder/alert-rules.yaml

scrape_configs:
  - job_name: inorder
    scrape_interval: 15s
    static_configs:
      - targets: ["relay-1:9464", "relay-2:9464"]
        labels: { service: shop }
      - targets: ["billing-1:9464", "billing-2:9464"]
        labels: { service: billing }
    # This turns outbox="outbox" into outbox="shop/outbox".
    metric_relabel_configs:
      - source_labels: [service, outbox]
        regex: "(.+);(.+)"
        target_label: outbox
        replacement: "$1/$2"
