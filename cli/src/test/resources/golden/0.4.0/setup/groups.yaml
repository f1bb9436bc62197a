name: shop
hosts:
  db1: {address: 192.0.2.1, zone: a}
  db2: {address: 192.0.2.2, zone: b}
  db3: {address: db3.example, zone: c}
coordinators: [db1]
groups:
  mymaster: {hosts: [db1, db2, db3]}
  jobs: {hosts: [db2, db3], port: 6380}
drain: true
coordinator-settings: {write-safety: confirmed, lease: 2s}
agent-settings: {lost-writes-max-age: 48h}
