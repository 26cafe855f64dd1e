# For a Prometheus that finds pods by their annotations: append these rules to the `relabel_configs` of that job. They add the labels that the
# dashboards and alerts need. The pods of a StatefulSet share their annotations, so the rules take each node's name from the name of its pod.
- {source_labels: &pod [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_name], regex: "lockstep;.+", target_label: job, replacement: lockstep}
- {source_labels: *pod, regex: "lockstep;console-.+", target_label: node, replacement: console}
- {source_labels: *pod, regex: "lockstep;node-0", target_label: node, replacement: kmc}
- {source_labels: *pod, regex: "lockstep;node-1", target_label: node, replacement: mit}
- {source_labels: *pod, regex: "lockstep;node-2", target_label: node, replacement: tapmi}
- {source_labels: *pod, regex: "lockstep;node-3", target_label: node, replacement: sols}
- {source_labels: *pod, regex: "lockstep;node-4", target_label: node, replacement: master}
- {source_labels: *pod, regex: "lockstep;node-5", target_label: node, replacement: mobile}
- {source_labels: *pod, regex: "lockstep;node-6", target_label: node, replacement: laptop}
- {source_labels: *pod, regex: "lockstep;node-7", target_label: node, replacement: ledger}
- {source_labels: *pod, regex: "lockstep;console-.+", target_label: role, replacement: console}
- {source_labels: *pod, regex: "lockstep;node-[0-4]", target_label: role, replacement: member}
- {source_labels: *pod, regex: "lockstep;node-[56]", target_label: role, replacement: device}
- {source_labels: *pod, regex: "lockstep;node-7", target_label: role, replacement: ledger}
