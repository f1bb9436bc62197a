# A load balancer for each pod. Clients outside Kubernetes start at port 26380 of the Service shared-coordinator-outside.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCluster
metadata:
  name: shared
spec:
  storage: {size: 1Gi}
  auth: {secretName: shared-password}   # kubectl create secret generic shared-password --from-literal=password=...
  network:
    podServices: LoadBalancer
