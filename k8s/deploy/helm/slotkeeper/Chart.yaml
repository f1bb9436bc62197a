apiVersion: v2
name: slotkeeper
description: The operator of Slotkeeper, the control plane for sharded Redis.
type: application
version: 0.3.0
appVersion: "0.3.0"
kubeVersion: ">=1.29.0-0"
