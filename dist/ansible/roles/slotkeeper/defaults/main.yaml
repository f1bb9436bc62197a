# Slotkeeper's inventory, on the control node.
slotkeeper_inventory: "{{ playbook_dir }}/production.yaml"
# The directory for the secrets and the bundles, on the control node.
slotkeeper_dir: "{{ slotkeeper_inventory | splitext | first }}"
# This host's name in Slotkeeper's inventory.
slotkeeper_host: "{{ inventory_hostname }}"
# Lets `slotkeeper install` restart a server that has data.
slotkeeper_restart_with_data: false
# How long `slotkeeper doctor` waits for a healthy result. An empty value skips it, as for a part of a new inventory.
slotkeeper_wait: 3m
