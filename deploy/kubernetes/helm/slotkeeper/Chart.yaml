apiVersion: v2
name: slotkeeper
description: The Kubernetes operator for Slotkeeper, a control plane for sharded Redis and Valkey.
type: application
version: 0.5.0
appVersion: "0.5.0"
kubeVersion: ">=1.29.0-0"
