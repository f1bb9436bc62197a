# A group whose certificates come from cert-manager, which must have a ClusterIssuer named company.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: vault-ca
spec:
  # The operator issues the certificates of agents and coordinators from this CA.
  secretName: vault-ca
  commonName: Slotkeeper vault
  isCA: true
  issuerRef: {kind: ClusterIssuer, name: company}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: vault-redis
spec:
  # With the wildcard, Sentinel clients get the pods' names, and can verify them.
  secretName: vault-redis
  dnsNames:
    - "*.vault-group-nodes.default.svc"
    - vault-rw.default.svc
    - vault-ro.default.svc
    - vault-sentinel.default.svc
  usages: [digital signature, server auth, client auth]
  issuerRef: {kind: ClusterIssuer, name: company}
---
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: vault
spec:
  storage:
    size: 1Gi
  tls:
    secretName: vault-redis
  encryption:
    caSecretName: vault-ca
    api: true
