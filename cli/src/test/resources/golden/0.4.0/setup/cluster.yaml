hosts:
  db1: {address: 192.0.2.1}
  db2: {address: 192.0.2.2}
coordinators: [db2]
cluster: {shards: 2, replicas: 1, hosts: [db1, db2], ports: [6379, 6380]}
server: valkey
drain: false
