---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "redisclusters.slotkeeper.io"
spec:
  group: "slotkeeper.io"
  names:
    kind: "RedisCluster"
    plural: "redisclusters"
    shortNames:
    - "rdc"
    singular: "rediscluster"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.shards"
      name: "Shards"
      priority: 0
      type: "integer"
    - jsonPath: ".spec.replicasPerShard"
      name: "Replicas"
      priority: 0
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      priority: 0
      type: "string"
    - jsonPath: ".status.mapVersion"
      name: "Map"
      priority: 1
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A sharded Redis with its coordinators."
        properties:
          spec:
            description: "What the cluster is to be."
            properties:
              agent:
                default: {}
                description: "The sidecar of every Redis pod."
                properties:
                  image:
                    description: "Image; without it that of the operator's installation."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                  resources:
                    description: "What the container gets. Without it: 100m of a processor,\
                      \ 128Mi of memory and 384Mi at most."
                    properties:
                      claims:
                        description: "Devices that the container uses, of the pod's\
                          \ resource claims. Without any: none."
                        items:
                          properties:
                            name:
                              description: "Name of the resource claim."
                              type: "string"
                            request:
                              description: "One request of the claim. Without it:\
                                \ all of them."
                              type: "string"
                          type: "object"
                        type: "array"
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "The most that it may use, such as memory: 2Gi.\
                          \ Without any: no limit."
                        type: "object"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "What its machine sets aside for it, such as\
                          \ cpu: 500m. Without any: as much as the limits."
                        type: "object"
                    type: "object"
                type: "object"
              auth:
                description: "Password of Redis. Without it there is none."
                properties:
                  secretName:
                    description: "Secret with the key password and, while a password\
                      \ is being changed, also-accepted."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                required:
                - "secretName"
                type: "object"
              backup:
                description: "Backups that are made by themselves. Without it there\
                  \ are none."
                properties:
                  keep:
                    default: 7
                    description: "How many backups stay; older ones are deleted. Default:\
                      \ 7."
                    maximum: 10000.0
                    minimum: 1.0
                    type: "integer"
                  s3:
                    description: "S3-compatible storage for the backups. Without it:\
                      \ volumeClaim is required."
                    properties:
                      bucket:
                        description: "Name of an existing bucket."
                        maxLength: 63
                        minLength: 3
                        pattern: "^[a-z0-9][a-z0-9._-]*[a-z0-9]$"
                        type: "string"
                      caSecretName:
                        description: "Secret whose key ca.crt holds the CA of the\
                          \ endpoint in PEM format. Without it: the public CAs."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      endpoint:
                        description: "URL of the server, such as https://minio.storage.svc:9000.\
                          \ Without it: Amazon S3."
                        maxLength: 512
                        pattern: "^https?://[^/@?#$ ]+(/[^@?#$ ]*)?$"
                        type: "string"
                      prefix:
                        description: "Key prefix, such as redis/prod. Backups are\
                          \ stored under PREFIX/NAMESPACE/CLUSTER. Without it: under\
                          \ NAMESPACE/CLUSTER."
                        maxLength: 512
                        pattern: "^[A-Za-z0-9_=-][A-Za-z0-9_.=-]*(/[A-Za-z0-9_=-][A-Za-z0-9_.=-]*)*$"
                        type: "string"
                      region:
                        description: "Region of the bucket. Without it: the default\
                          \ of slotkeeper backup."
                        maxLength: 64
                        pattern: "^[A-Za-z0-9_-]+$"
                        type: "string"
                      secretName:
                        description: "Secret with the keys AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY\
                          \ and, optionally, AWS_SESSION_TOKEN. Without it: the credentials\
                          \ of serviceAccountName."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      serviceAccountName:
                        description: "Service account of the backup pods, for web\
                          \ identity or container credentials. Without it: the account\
                          \ of the other pods, which has no permissions."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "bucket"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "S3 storage needs credentials: set secretName, or serviceAccountName\
                        \ for a workload identity"
                      reason: "FieldValueRequired"
                      rule: "has(self.secretName) || has(self.serviceAccountName)"
                  schedule:
                    description: "When, in UTC: minute, hour, day, month and weekday\
                      \ as in a crontab, for example 15 2 * * *."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "a schedule has five fields as in a crontab: minute,\
                        \ hour, day, month and weekday, for example 15 2 * * * for\
                        \ every night"
                      reason: "FieldValueInvalid"
                      rule: "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')"
                  throttle:
                    default: "0"
                    description: "Bytes in a second from all servers together, for\
                      \ example 50M; 0: no limit. Default: 0."
                    maxLength: 10
                    pattern: "^[0-9]{1,9}[KMG]?$"
                    type: "string"
                  volumeClaim:
                    description: "PersistentVolumeClaim of the same namespace that\
                      \ they are written to, into a directory with the name of the\
                      \ cluster. It is yours: it stays when the cluster goes. Without\
                      \ it: s3 is required."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                required:
                - "schedule"
                type: "object"
                x-kubernetes-validations:
                - message: "backups need exactly one target: set either volumeClaim\
                    \ or s3"
                  reason: "FieldValueInvalid"
                  rule: "has(self.volumeClaim) != has(self.s3)"
              coordinators:
                default:
                  count: 3
                  storageSize: "1Gi"
                  bridgePort: 0
                description: "Who decides failovers, switchovers and moves."
                properties:
                  bridgePort:
                    default: 0
                    description: "Port of the event bus' TCP bridge; 0 for none. Default:\
                      \ 0."
                    type: "integer"
                    x-kubernetes-validations:
                    - message: "give 0, or a port from 1024 to 65535 other than 5701,\
                        \ 6701 and 8080"
                      reason: "FieldValueInvalid"
                      rule: "self == 0 || (self >= 1024 && self <= 65535 && !(self\
                        \ in [5701, 6701, 8080]))"
                  count:
                    default: 3
                    description: "1, 3 or 5: three survive the loss of one, five that\
                      \ of two. Default: 3."
                    type: "integer"
                    x-kubernetes-validations:
                    - message: "coordinators are 1, 3 or 5: an even number survives\
                        \ no more than one less"
                      reason: "FieldValueInvalid"
                      rule: "self in [1, 3, 5]"
                    - message: "the number of coordinators cannot be changed: the\
                        \ group's members are in its log"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                  image:
                    description: "Image; without it that of the operator's installation."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                  resources:
                    description: "What the container gets. Without it: 250m of a processor,\
                      \ 512Mi of memory and 1280Mi at most."
                    properties:
                      claims:
                        description: "Devices that the container uses, of the pod's\
                          \ resource claims. Without any: none."
                        items:
                          properties:
                            name:
                              description: "Name of the resource claim."
                              type: "string"
                            request:
                              description: "One request of the claim. Without it:\
                                \ all of them."
                              type: "string"
                          type: "object"
                        type: "array"
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "The most that it may use, such as memory: 2Gi.\
                          \ Without any: no limit."
                        type: "object"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "What its machine sets aside for it, such as\
                          \ cpu: 500m. Without any: as much as the limits."
                        type: "object"
                    type: "object"
                  storageClassName:
                    description: "Storage class; without it the default one."
                    maxLength: 253
                    type: "string"
                    x-kubernetes-validations:
                    - message: "the storage class of a volume cannot be changed"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                  storageSize:
                    default: "1Gi"
                    description: "Size of the volume for the Raft log. Default: 1Gi."
                    maxLength: 20
                    pattern: "^[1-9][0-9]*(Mi|Gi|Ti)$"
                    type: "string"
                    x-kubernetes-validations:
                    - message: "the coordinators' volumes cannot be changed"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".storageClassName"
                  message: "the storage class of a volume cannot be changed"
                  reason: "FieldValueForbidden"
                  rule: "has(self.storageClassName) == has(oldSelf.storageClassName)"
              failover:
                default:
                  leaseMillis: 1000
                  minIntervalMillis: 1000
                  promotePartitioned: false
                  writeSafety: "Lease"
                description: "When a silent primary is replaced."
                properties:
                  leaseMillis:
                    default: 1000
                    description: "How long a primary may accept writes without a renewal,\
                      \ in milliseconds. Default: 1000."
                    maximum: 60000.0
                    minimum: 500.0
                    type: "integer"
                  minIntervalMillis:
                    default: 1000
                    description: "Shortest time between two failovers of one shard,\
                      \ in milliseconds. Default: 1000."
                    maximum: 3600000.0
                    minimum: 0.0
                    type: "integer"
                  promotePartitioned:
                    default: false
                    description: "Also replace a primary that nobody but a replica\
                      \ still reaches. Default: false."
                    type: "boolean"
                  writeSafety:
                    default: "Lease"
                    description: "What stops a primary that is cut off: its agent\
                      \ (Lease), or the server itself too (Strict). Default: Lease."
                    enum:
                    - "Lease"
                    - "Strict"
                    type: "string"
                type: "object"
              imagePullSecrets:
                description: "Secrets of the same namespace by which images are pulled.\
                  \ Without any: registries are asked as anybody."
                items:
                  properties:
                    name:
                      description: "Name of the Secret."
                      type: "string"
                  type: "object"
                maxItems: 16
                type: "array"
              maintenanceWindows:
                description: "When changes may be rolled out. Without any: always."
                items:
                  properties:
                    days:
                      description: "Days on which it begins; without any: every day."
                      items:
                        enum:
                        - "Fri"
                        - "Mon"
                        - "Sat"
                        - "Sun"
                        - "Thu"
                        - "Tue"
                        - "Wed"
                        type: "string"
                      maxItems: 7
                      type: "array"
                    minutes:
                      description: "How many minutes it lasts."
                      maximum: 1440.0
                      minimum: 1.0
                      type: "integer"
                    start:
                      description: "When it begins, in UTC, as HH:MM."
                      maxLength: 5
                      pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
                      type: "string"
                  required:
                  - "minutes"
                  - "start"
                  type: "object"
                maxItems: 16
                type: "array"
              migration:
                default:
                  keysPerSecond: 0
                  bigKeys: "Last"
                  bigKeyBytes: 16777216
                description: "How slots move when the number of shards changes."
                properties:
                  bigKeyBytes:
                    default: 16777216
                    description: "A key that takes more memory than this is big. Default:\
                      \ 16777216."
                    maximum: 2.147483647E9
                    minimum: 1024.0
                    type: "integer"
                  bigKeys:
                    default: "Last"
                    description: "Slots with a big key move last (Last), stay (Skip),\
                      \ or end the operation (Abort). Default: Last."
                    enum:
                    - "Abort"
                    - "Last"
                    - "Skip"
                    type: "string"
                  keysPerSecond:
                    default: 0
                    description: "Most keys to move in a second; 0: as many as possible.\
                      \ Default: 0."
                    maximum: 2.147483647E9
                    minimum: 0.0
                    type: "integer"
                type: "object"
              monitoring:
                default:
                  serviceMonitor: false
                  serviceMonitorLabels: {}
                  dashboard: false
                description: "What Prometheus and Grafana get."
                properties:
                  dashboard:
                    default: false
                    description: "A ConfigMap with a Grafana dashboard, labelled grafana_dashboard.\
                      \ Default: false."
                    type: "boolean"
                  serviceMonitor:
                    default: false
                    description: "A ServiceMonitor; needs the CRDs of the Prometheus\
                      \ operator. Default: false."
                    type: "boolean"
                  serviceMonitorLabels:
                    additionalProperties:
                      type: "string"
                    description: "Labels by which a Prometheus finds the ServiceMonitor,\
                      \ such as release: prometheus. Without any: only those of the\
                      \ cluster."
                    maxProperties: 16
                    type: "object"
                type: "object"
              network:
                default:
                  policies: true
                description: "Who may connect."
                properties:
                  outside:
                    description: "Where clients outside Kubernetes reach each Redis\
                      \ pod: HOST:PORT, in which $(POD_NAME) and $(HOST_IP) stand\
                      \ for the pod's name and its machine's address. Without it clients\
                      \ use the pods' own addresses."
                    maxLength: 300
                    pattern: "^[^\\s:]+:[1-9][0-9]{0,4}$"
                    type: "string"
                  policies:
                    default: true
                    description: "Close all ports but Redis and the coordinators'\
                      \ HTTP to others. Default: true."
                    type: "boolean"
                type: "object"
              paused:
                default: false
                description: "The operator changes nothing and only reports. Default:\
                  \ false."
                type: "boolean"
              placement:
                default:
                  zoneLabel: "topology.kubernetes.io/zone"
                  zones: "Preferred"
                  hosts: "Preferred"
                  nodeSelector: {}
                  tolerations: []
                description: "Where pods may run."
                properties:
                  hosts:
                    default: "Preferred"
                    description: "How strictly the pods of a shard, and the coordinators,\
                      \ are spread over machines. Default: Preferred."
                    enum:
                    - "Preferred"
                    - "Required"
                    type: "string"
                  nodeSelector:
                    additionalProperties:
                      type: "string"
                    description: "Labels that the machines must have. Without any:\
                      \ all machines will do."
                    type: "object"
                  tolerations:
                    description: "Taints that the pods put up with. Without any: none."
                    items:
                      properties:
                        effect:
                          description: "NoSchedule, PreferNoSchedule or NoExecute.\
                            \ Without it: all of them."
                          type: "string"
                        key:
                          description: "Key of the taint. Without it, and with the\
                            \ operator Exists: every taint."
                          type: "string"
                        operator:
                          description: "Equal: the taint has the value. Exists: it\
                            \ may have any. Without it: Equal."
                          type: "string"
                        tolerationSeconds:
                          description: "How long a pod stays on a machine that gets\
                            \ a taint with the effect NoExecute. Without it: for ever."
                          type: "integer"
                        value:
                          description: "Value of the taint. Without it: an empty one."
                          type: "string"
                      type: "object"
                    maxItems: 32
                    type: "array"
                  zoneLabel:
                    default: "topology.kubernetes.io/zone"
                    description: "Label of the machines whose value is the failure\
                      \ domain. Default: topology.kubernetes.io/zone."
                    maxLength: 317
                    type: "string"
                  zones:
                    default: "Preferred"
                    description: "How strictly the pods of a shard, and the coordinators,\
                      \ are spread over zones. Default: Preferred."
                    enum:
                    - "Preferred"
                    - "Required"
                    type: "string"
                type: "object"
              redis:
                default:
                  image: "redis:7.2"
                  config: {}
                description: "The Redis servers."
                properties:
                  config:
                    description: "Directives of redis.conf, for example maxmemory-policy:\
                      \ allkeys-lru. Each has its arguments in one line, as text,\
                      \ number, yes or no. Without one: the server's own default;\
                      \ but appendonly is yes where there is storage, and save is\
                      \ off. Changes that servers take while they run restart nothing."
                    maxProperties: 100
                    properties:
                      aclfile:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      bind:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-allow-pubsubshard-when-down:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-allow-reads-when-down:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-allow-replica-migration:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-bus-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-client-ipv4:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-client-ipv6:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-hostname:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-human-nodename:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-ip:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-tls-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-config-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-enabled:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-link-sendbuf-limit:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-migration-barrier:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-node-timeout:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-preferred-endpoint-type:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-replica-no-failover:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-replica-validity-factor:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-require-full-coverage:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-slave-no-failover:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-slave-validity-factor:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      daemonize:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      dir:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      include:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      loadmodule:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      logfile:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      masterauth:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      masteruser:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      min-replicas-to-write:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      min-slaves-to-write:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      protected-mode:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      repl-diskless-sync:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      repl-diskless-sync-delay:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      replicaof:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      requirepass:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      slaveof:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-auth-clients:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ca-cert-dir:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ca-cert-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-cert-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ciphers:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ciphersuites:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-client-cert-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-client-key-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-client-key-file-pass:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-cluster:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-dh-params-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-key-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-key-file-pass:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-prefer-server-ciphers:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-protocols:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-replication:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-session-cache-size:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-session-cache-timeout:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-session-caching:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      unixsocket:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                      user:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "none, since Slotkeeper sets it: leave it out"
                        x-kubernetes-preserve-unknown-fields: true
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  image:
                    default: "redis:7.2"
                    description: "Redis 6.2, 7 or 8, or Valkey with its redis-* names.\
                      \ Default: redis:7.2."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                  resources:
                    description: "What the Redis container gets. Without it: 250m\
                      \ of a processor, and no limit."
                    properties:
                      claims:
                        description: "Devices that the container uses, of the pod's\
                          \ resource claims. Without any: none."
                        items:
                          properties:
                            name:
                              description: "Name of the resource claim."
                              type: "string"
                            request:
                              description: "One request of the claim. Without it:\
                                \ all of them."
                              type: "string"
                          type: "object"
                        type: "array"
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "The most that it may use, such as memory: 2Gi.\
                          \ Without any: no limit."
                        type: "object"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "What its machine sets aside for it, such as\
                          \ cpu: 500m. Without any: as much as the limits."
                        type: "object"
                    type: "object"
                type: "object"
              replicasPerShard:
                default: 1
                description: "Replicas of every shard. 0: a shard is away while its\
                  \ pod is. Default: 1."
                maximum: 5.0
                minimum: 0.0
                type: "integer"
              shards:
                default: 3
                description: "Shards, each the owner of a part of the slots. Default:\
                  \ 3."
                maximum: 500.0
                minimum: 1.0
                type: "integer"
              storage:
                description: "Volume of every Redis pod. Without it a pod's data goes\
                  \ with the pod."
                properties:
                  size:
                    description: "Size of every volume, for example 10Gi; it can grow\
                      \ where the storage class allows it."
                    maxLength: 20
                    pattern: "^[1-9][0-9]*(Mi|Gi|Ti)$"
                    type: "string"
                    x-kubernetes-validations:
                    - message: "a volume cannot shrink: keep the size, or create another\
                        \ RedisCluster"
                      reason: "FieldValueInvalid"
                      rule: "quantity(self).compareTo(quantity(oldSelf)) >= 0"
                  storageClassName:
                    description: "Storage class; without it the default one."
                    maxLength: 253
                    type: "string"
                    x-kubernetes-validations:
                    - message: "the storage class of a volume cannot be changed"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                required:
                - "size"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".storageClassName"
                  message: "the storage class of a volume cannot be changed"
                  reason: "FieldValueForbidden"
                  rule: "has(self.storageClassName) == has(oldSelf.storageClassName)"
              tls:
                description: "TLS of the Redis servers. Without it they speak in the\
                  \ clear."
                properties:
                  secretName:
                    description: "Secret with tls.crt, tls.key and ca.crt, as cert-manager\
                      \ makes them."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                required:
                - "secretName"
                type: "object"
              update:
                default:
                  maxShards: 1
                  stepTimeoutSeconds: 600
                  allowDowntime: false
                description: "How changes are rolled out."
                properties:
                  allowDowntime:
                    default: false
                    description: "Restart a primary that has no replica, although\
                      \ its shard is away meanwhile. Default: false."
                    type: "boolean"
                  maxShards:
                    default: 1
                    description: "Shards that are worked on at a time, one pod of\
                      \ each. Default: 1."
                    maximum: 50.0
                    minimum: 1.0
                    type: "integer"
                  stepTimeoutSeconds:
                    default: 600
                    description: "How long a replaced pod may take to be back in sync\
                      \ before the roll stops. Default: 600."
                    maximum: 86400.0
                    minimum: 10.0
                    type: "integer"
                type: "object"
              users:
                description: "ACL users that all nodes have alike. Without any: default\
                  \ alone. Changes restart nothing."
                items:
                  properties:
                    name:
                      description: "Its name; not default, by which the agents log\
                        \ in."
                      maxLength: 64
                      minLength: 1
                      pattern: "^[A-Za-z0-9_.@:-]+$"
                      type: "string"
                    rules:
                      description: "Its rights as ACL SETUSER takes them, for example\
                        \ ~app:* +@all -@admin."
                      maxLength: 7000
                      minLength: 1
                      type: "string"
                    secretName:
                      description: "Secret with the key password and, while a password\
                        \ is being changed, also-accepted."
                      maxLength: 253
                      minLength: 1
                      type: "string"
                  required:
                  - "name"
                  - "rules"
                  - "secretName"
                  type: "object"
                maxItems: 100
                type: "array"
              whenDeleted:
                default: "Retain"
                description: "What becomes of the volumes when this resource is deleted.\
                  \ Default: Retain."
                enum:
                - "Delete"
                - "Retain"
                type: "string"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".storage"
              message: "storage cannot be added to or taken from a cluster: create\
                \ another RedisCluster and move the data"
              reason: "FieldValueForbidden"
              rule: "has(self.storage) == has(oldSelf.storage)"
            - fieldPath: ".auth"
              message: "a password cannot be added to or taken from a running cluster;\
                \ to change one see docs/kubernetes.md"
              reason: "FieldValueForbidden"
              rule: "has(self.auth) == has(oldSelf.auth)"
            - fieldPath: ".tls"
              message: "TLS cannot be added to or taken from a running cluster: create\
                \ another RedisCluster and move the data"
              reason: "FieldValueForbidden"
              rule: "has(self.tls) == has(oldSelf.tls)"
          status:
            description: "What the operator last saw and did."
            properties:
              conditions:
                description: "Ready, Progressing, Degraded, ScalingBlocked, UpdateBlocked,\
                  \ BackupFailed."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed, in UTC."
                      type: "string"
                    message:
                      description: "What it is about, for people."
                      type: "string"
                    observedGeneration:
                      description: "Generation of the spec that this is about."
                      type: "integer"
                    reason:
                      description: "Why, in one word; docs/kubernetes.md lists them."
                      type: "string"
                    status:
                      description: "True or False."
                      type: "string"
                    type:
                      description: "Ready, Progressing, Degraded, ScalingBlocked,\
                        \ UpdateBlocked or BackupFailed."
                      type: "string"
                  required:
                  - "type"
                  - "status"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              lastBackup:
                description: "When the last scheduled backup that is whole was done,\
                  \ in UTC."
                type: "string"
              leader:
                description: "The leading coordinator."
                type: "string"
              mapVersion:
                description: "Version of the slot map."
                type: "integer"
              observedGeneration:
                description: "Generation of the spec that this is about."
                type: "integer"
              operation:
                description: "The operation of the coordinators that is under way."
                properties:
                  id:
                    description: "Its number, as in slotkeeper operations."
                    type: "integer"
                  kind:
                    description: "What kind it is, such as add-shard."
                    type: "string"
                  progress:
                    description: "How far it is."
                    type: "string"
                  state:
                    description: "queued, running, paused or aborting."
                    type: "string"
                  text:
                    description: "What it is to do."
                    type: "string"
                type: "object"
              replicas:
                description: "Shards of the slot map."
                type: "integer"
              selector:
                description: "Labels of the Redis pods."
                type: "string"
              shards:
                description: "The shards of the slot map."
                items:
                  properties:
                    id:
                      description: "Id that the coordinators gave it, such as s1."
                      type: "string"
                    primary:
                      description: "Pod of its primary."
                      type: "string"
                    slots:
                      description: "How many slots it owns."
                      type: "integer"
                    state:
                      description: "As in the slot map: forming, active, failing-over,\
                        \ switching-over or lost."
                      type: "string"
                  type: "object"
                type: "array"
              update:
                description: "The steps of a rolling change that are under way."
                items:
                  properties:
                    pod:
                      description: "Name of the pod."
                      type: "string"
                    since:
                      description: "When it was deleted, in UTC."
                      type: "string"
                    uid:
                      description: "UID of the pod that was deleted."
                      type: "string"
                  type: "object"
                type: "array"
              users:
                description: "ACL users that are declared since the spec has them."
                items:
                  type: "string"
                type: "array"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "a RedisCluster is named with at most 40 lower-case letters, digits\
            \ and dashes, beginning with a letter, so that Services and pods can have\
            \ its name: choose another one"
          reason: "FieldValueInvalid"
          rule: "has(self.status) || self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: ".status.selector"
        specReplicasPath: ".spec.shards"
        statusReplicasPath: ".status.replicas"
      status: {}
