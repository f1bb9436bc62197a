---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "redisgroups.slotkeeper.io"
spec:
  group: "slotkeeper.io"
  names:
    kind: "RedisGroup"
    plural: "redisgroups"
    shortNames:
    - "rdg"
    singular: "redisgroup"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.replicas"
      name: "Replicas"
      priority: 0
      type: "integer"
    - jsonPath: ".status.primary"
      name: "Primary"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Progressing\")].reason"
      name: "Progress"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Progressing\")].message"
      name: "Details"
      priority: 1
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
        description: "A Redis primary with replicas, without cluster mode, and its\
          \ Slotkeeper coordinators."
        properties:
          spec:
            description: "Desired state of the group."
            properties:
              agent:
                default: {}
                description: "The agent, which runs as a sidecar in every Redis pod."
                properties:
                  image:
                    description: "Container image of the agent. Default: the agent\
                      \ image that the Kubernetes operator was installed with."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                  resources:
                    description: "Resource requests and limits of the agent container.\
                      \ Default: requests of 100m CPU and 128Mi memory, and a memory\
                      \ limit of 384Mi."
                    properties:
                      claims:
                        description: "Resource claims of the pod that this container\
                          \ uses. Default: none."
                        items:
                          properties:
                            name:
                              description: "Name of the resource claim."
                              type: "string"
                            request:
                              description: "Name of one request in the claim. Default:\
                                \ all requests."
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
                        description: "Resource limits, such as memory: 2Gi. Default:\
                          \ no limits."
                        type: "object"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource requests, such as cpu: 500m. Default:\
                          \ the same as the limits."
                        type: "object"
                    type: "object"
                type: "object"
              auth:
                description: "Password of the Redis servers. Cannot be added or removed\
                  \ later. Default: no password."
                properties:
                  secretName:
                    description: "Name of a Secret whose key password holds the Redis\
                      \ password. During a password rotation, the optional key also-accepted\
                      \ holds a second valid password."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                required:
                - "secretName"
                type: "object"
              backup:
                description: "Scheduled backups. Default: no backups."
                properties:
                  keep:
                    default: 7
                    description: "Number of backups to keep. Older backups are deleted.\
                      \ Default: 7."
                    maximum: 10000.0
                    minimum: 1.0
                    type: "integer"
                  keepDaily:
                    description: "Number of days whose last backup is kept in addition.\
                      \ Default: none."
                    maximum: 10000.0
                    minimum: 1.0
                    type: "integer"
                  keepWeekly:
                    description: "Number of weeks whose last backup is kept in addition.\
                      \ Default: none."
                    maximum: 10000.0
                    minimum: 1.0
                    type: "integer"
                  maxAgeHours:
                    description: "Age in hours at which the coordinators report the\
                      \ newest good backup as overdue. Default: none."
                    maximum: 8784.0
                    minimum: 1.0
                    type: "integer"
                  maxDropPercent:
                    description: "If the keys or the size fall by more than this percentage,\
                      \ the previous backup is kept until it is released. 100 turns\
                      \ that off. Default: 30."
                    maximum: 100.0
                    minimum: 1.0
                    type: "integer"
                  podTemplate:
                    description: "Pod template that is merged into the backup pods,\
                      \ such as labels, a priority class or more containers. It cannot\
                      \ replace what Slotkeeper depends on. Default: none."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  s3:
                    description: "S3-compatible storage for the backups. Set either\
                      \ volumeClaim or s3. Default: none."
                    properties:
                      bucket:
                        description: "Name of an existing bucket."
                        maxLength: 63
                        minLength: 3
                        pattern: "^[a-z0-9][a-z0-9._-]*[a-z0-9]$"
                        type: "string"
                      caSecretName:
                        description: "Name of a Secret whose key ca.crt holds the\
                          \ CA of the endpoint in PEM format. Default: the public\
                          \ CAs."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      encryption:
                        description: "Server-side encryption to request: AES256, aws:kms\
                          \ or aws:kms:KEY. Default: that of the bucket."
                        maxLength: 2048
                        pattern: "^(AES256|aws:kms(:[A-Za-z0-9_:/.-]+)?)$"
                        type: "string"
                      endpoint:
                        description: "URL of the server, such as https://minio.storage.svc:9000.\
                          \ Default: Amazon S3."
                        maxLength: 512
                        pattern: "^https?://[^/@?#$ ]+(/[^@?#$ ]*)?$"
                        type: "string"
                      prefix:
                        description: "Key prefix, such as redis/prod. Backups are\
                          \ stored under PREFIX/NAMESPACE/CLUSTER. Default: no prefix."
                        maxLength: 512
                        pattern: "^[A-Za-z0-9_=-][A-Za-z0-9_.=-]*(/[A-Za-z0-9_=-][A-Za-z0-9_.=-]*)*$"
                        type: "string"
                      region:
                        description: "Region of the bucket. Default: the default region\
                          \ of slotkeeper backup."
                        maxLength: 64
                        pattern: "^[A-Za-z0-9_-]+$"
                        type: "string"
                      secretName:
                        description: "Name of a Secret with the keys AWS_ACCESS_KEY_ID,\
                          \ AWS_SECRET_ACCESS_KEY and, optionally, AWS_SESSION_TOKEN.\
                          \ Default: the credentials of serviceAccountName are used."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      serviceAccountName:
                        description: "Service account of the backup pods, for web\
                          \ identity or container credentials. Default: the service\
                          \ account of the other pods, which has no permissions."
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
                    description: "Cron expression in UTC (minute, hour, day of month,\
                      \ month, day of week), for example 15 2 * * *."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "the schedule must be a cron expression with five fields\
                        \ (minute, hour, day of month, month, day of week), for example\
                        \ 15 2 * * * for every night"
                      reason: "FieldValueInvalid"
                      rule: "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')"
                  throttle:
                    default: "0"
                    description: "Rate limit in bytes per second across all servers,\
                      \ for example 50M. 0 means no limit. Default: 0."
                    maxLength: 10
                    pattern: "^[0-9]{1,9}[KMG]?$"
                    type: "string"
                  volumeClaim:
                    description: "Name of an existing PersistentVolumeClaim in the\
                      \ same namespace. Backups are written to a directory named after\
                      \ the cluster. The claim is not deleted with the cluster. Set\
                      \ either volumeClaim or s3. Default: none."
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
              bootstrap:
                description: "Backup or running server whose data a new group starts\
                  \ with. Cannot be added later. Default: it starts empty."
                properties:
                  args:
                    description: "Further flags of slotkeeper restore or slotkeeper\
                      \ import, such as --verify. Default: none."
                    items:
                      type: "string"
                    maxItems: 32
                    type: "array"
                  podTemplate:
                    description: "Pod template that is merged into the bootstrap Job's\
                      \ pod, such as labels, a priority class or more containers.\
                      \ It cannot replace what Slotkeeper depends on. Default: none."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  restore:
                    description: "Backup to restore. Set either restore or server.\
                      \ Default: none."
                    properties:
                      path:
                        description: "Path of a backup, a series of backups or an\
                          \ RDB file, below the root of the volume or below the S3\
                          \ prefix."
                        maxLength: 512
                        minLength: 1
                        type: "string"
                      s3:
                        description: "S3-compatible storage with the backup. Set either\
                          \ volumeClaim or s3. Default: none."
                        properties:
                          bucket:
                            description: "Name of an existing bucket."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[a-z0-9][a-z0-9._-]*[a-z0-9]$"
                            type: "string"
                          caSecretName:
                            description: "Name of a Secret whose key ca.crt holds\
                              \ the CA of the endpoint in PEM format. Default: the\
                              \ public CAs."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          encryption:
                            description: "Server-side encryption to request: AES256,\
                              \ aws:kms or aws:kms:KEY. Default: that of the bucket."
                            maxLength: 2048
                            pattern: "^(AES256|aws:kms(:[A-Za-z0-9_:/.-]+)?)$"
                            type: "string"
                          endpoint:
                            description: "URL of the server, such as https://minio.storage.svc:9000.\
                              \ Default: Amazon S3."
                            maxLength: 512
                            pattern: "^https?://[^/@?#$ ]+(/[^@?#$ ]*)?$"
                            type: "string"
                          prefix:
                            description: "Key prefix, such as redis/prod. Backups\
                              \ are stored under PREFIX/NAMESPACE/CLUSTER. Default:\
                              \ no prefix."
                            maxLength: 512
                            pattern: "^[A-Za-z0-9_=-][A-Za-z0-9_.=-]*(/[A-Za-z0-9_=-][A-Za-z0-9_.=-]*)*$"
                            type: "string"
                          region:
                            description: "Region of the bucket. Default: the default\
                              \ region of slotkeeper backup."
                            maxLength: 64
                            pattern: "^[A-Za-z0-9_-]+$"
                            type: "string"
                          secretName:
                            description: "Name of a Secret with the keys AWS_ACCESS_KEY_ID,\
                              \ AWS_SECRET_ACCESS_KEY and, optionally, AWS_SESSION_TOKEN.\
                              \ Default: the credentials of serviceAccountName are\
                              \ used."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          serviceAccountName:
                            description: "Service account of the backup pods, for\
                              \ web identity or container credentials. Default: the\
                              \ service account of the other pods, which has no permissions."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "bucket"
                        type: "object"
                        x-kubernetes-validations:
                        - message: "S3 storage needs credentials: set secretName,\
                            \ or serviceAccountName for a workload identity"
                          reason: "FieldValueRequired"
                          rule: "has(self.secretName) || has(self.serviceAccountName)"
                      volumeClaim:
                        description: "PersistentVolumeClaim with the backup. Set either\
                          \ volumeClaim or s3. Default: none."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "path"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "set either volumeClaim or s3"
                      reason: "FieldValueInvalid"
                      rule: "has(self.volumeClaim) != has(self.s3)"
                  server:
                    description: "Running server to import from. Set either restore\
                      \ or server. Default: none."
                    properties:
                      caSecretName:
                        description: "Name of a Secret whose key ca.crt holds the\
                          \ source's CA. Default: the public CAs."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      cutOver:
                        default: false
                        description: "If true, the source rejects writes as soon as\
                          \ the copy is in sync. If false, the import follows the\
                          \ source until you confirm that with kubectl attach. Default:\
                          \ false."
                        type: "boolean"
                      secretKey:
                        default: "password"
                        description: "Key of the password in that Secret. Default:\
                          \ password."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      secretName:
                        description: "Name of a Secret with the source's password.\
                          \ Default: no password."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      url:
                        description: "redis://HOST:PORT, or rediss:// for TLS, of\
                          \ a server, a Sentinel or any cluster node."
                        maxLength: 300
                        pattern: "^rediss?://[^/@ ]+$"
                        type: "string"
                    required:
                    - "url"
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - message: "set either restore or server"
                  reason: "FieldValueInvalid"
                  rule: "has(self.restore) != has(self.server)"
              containerSecurityContext:
                description: "Overrides of the security context of all containers.\
                  \ Default: no capabilities, no privilege escalation, and a read-only\
                  \ root file system."
                properties:
                  allowPrivilegeEscalation:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "boolean"
                  appArmorProfile:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      localhostProfile:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      type:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                  capabilities:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      add:
                        description: "As in a pod. Default: see the enclosing field."
                        items:
                          type: "string"
                        type: "array"
                      drop:
                        description: "As in a pod. Default: see the enclosing field."
                        items:
                          type: "string"
                        type: "array"
                    type: "object"
                  privileged:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "boolean"
                  procMount:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "string"
                  readOnlyRootFilesystem:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "boolean"
                  runAsGroup:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "integer"
                  runAsNonRoot:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "boolean"
                  runAsUser:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "integer"
                  seLinuxOptions:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      level:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      role:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      type:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      user:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                  seccompProfile:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      localhostProfile:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      type:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                  windowsOptions:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      gmsaCredentialSpec:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      gmsaCredentialSpecName:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      hostProcess:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "boolean"
                      runAsUserName:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                type: "object"
              coordinators:
                default:
                  count: 3
                  storageSize: "1Gi"
                  bridgePort: 0
                description: "The coordinators, which control failovers and answer\
                  \ Sentinel clients."
                properties:
                  bridgePort:
                    default: 0
                    description: "Port of the event bus TCP bridge. 0 disables the\
                      \ bridge. Default: 0."
                    type: "integer"
                    x-kubernetes-validations:
                    - message: "the port must be 0, or from 1024 to 65535 except 5701,\
                        \ 6701 and 8080"
                      reason: "FieldValueInvalid"
                      rule: "self == 0 || (self >= 1024 && self <= 65535 && !(self\
                        \ in [5701, 6701, 8080]))"
                  count:
                    default: 3
                    description: "Number of coordinators: 1, 3 or 5. Three tolerate\
                      \ the loss of one, and five tolerate the loss of two. Can be\
                      \ changed while the cluster runs. Default: 3."
                    type: "integer"
                    x-kubernetes-validations:
                    - message: "the number of coordinators must be 1, 3 or 5: an even\
                        \ number tolerates no more failures than the odd number below\
                        \ it"
                      reason: "FieldValueInvalid"
                      rule: "self in [1, 3, 5]"
                  image:
                    description: "Container image of the coordinators. Default: the\
                      \ coordinator image that the Kubernetes operator was installed\
                      \ with."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                  podTemplate:
                    description: "Pod template that is merged into the coordinator\
                      \ pods, such as labels, a priority class or more containers.\
                      \ It cannot replace what Slotkeeper depends on. Default: none."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  resources:
                    description: "Resource requests and limits of the coordinator\
                      \ container. Default: requests of 250m CPU and 512Mi memory,\
                      \ and a memory limit of 1280Mi."
                    properties:
                      claims:
                        description: "Resource claims of the pod that this container\
                          \ uses. Default: none."
                        items:
                          properties:
                            name:
                              description: "Name of the resource claim."
                              type: "string"
                            request:
                              description: "Name of one request in the claim. Default:\
                                \ all requests."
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
                        description: "Resource limits, such as memory: 2Gi. Default:\
                          \ no limits."
                        type: "object"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource requests, such as cpu: 500m. Default:\
                          \ the same as the limits."
                        type: "object"
                    type: "object"
                  shared:
                    description: "Only for a RedisGroup: name of the RedisCoordinatorSet\
                      \ in the same namespace that manages the group. Cannot be changed\
                      \ later. Default: the resource has its own coordinators."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "a group cannot change its coordinators: create another\
                        \ RedisGroup, and import the data with spec.bootstrap"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                  storageClassName:
                    description: "Storage class of the coordinators' volumes. Cannot\
                      \ be changed later. Default: the default storage class of the\
                      \ Kubernetes cluster."
                    maxLength: 253
                    type: "string"
                    x-kubernetes-validations:
                    - message: "the storage class of a volume cannot be changed"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                  storageSize:
                    default: "1Gi"
                    description: "Size of each coordinator's volume for the Raft log.\
                      \ Cannot be changed later. Default: 1Gi."
                    maxLength: 20
                    pattern: "^[1-9][0-9]*(Mi|Gi|Ti)$"
                    type: "string"
                    x-kubernetes-validations:
                    - message: "the size of the coordinators' volumes cannot be changed"
                      reason: "FieldValueForbidden"
                      rule: "self == oldSelf"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".storageClassName"
                  message: "the storage class of a volume cannot be changed"
                  reason: "FieldValueForbidden"
                  rule: "has(self.storageClassName) == has(oldSelf.storageClassName)"
                - fieldPath: ".shared"
                  message: "a group cannot change its coordinators: create another\
                    \ RedisGroup, and import the data with spec.bootstrap"
                  reason: "FieldValueForbidden"
                  rule: "has(self.shared) == has(oldSelf.shared)"
              encryption:
                description: "Encryption of the connections to the coordinators. Default:\
                  \ mutual TLS between agents and coordinators for a new resource."
                properties:
                  api:
                    default: false
                    description: "Whether the REST API, the stream and the bridge\
                      \ of the coordinators use TLS. Default: false."
                    type: "boolean"
                  caSecretName:
                    description: "Name of a Secret whose tls.crt and tls.key are a\
                      \ CA, as cert-manager writes them for a Certificate with isCA.\
                      \ Default: the Kubernetes operator creates and renews a CA."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  enabled:
                    description: "Whether agents and coordinators use mutual TLS.\
                      \ A change replaces the pods. Default: true. With false, every\
                      \ pod that reaches them can read and change all data."
                    type: "boolean"
                type: "object"
                x-kubernetes-validations:
                - message: "api and caSecretName need encryption: remove them, or\
                    \ enabled"
                  reason: "FieldValueInvalid"
                  rule: "!has(self.enabled) || self.enabled || !(self.api || has(self.caSecretName))"
              failover:
                default:
                  leaseMillis: 150
                  minIntervalMillis: 1000
                  promotePartitioned: false
                  writeSafety: "Lease"
                description: "Settings for failure detection and failover."
                properties:
                  allowDataLoss:
                    description: "For caches: whether a shard serves again with the\
                      \ data that is present, even if that is none. Default: the shard\
                      \ waits for a pod that may have more, or for failover --force."
                    type: "boolean"
                  failbackAfterSeconds:
                    description: "How long a shard must be healthy before it switches\
                      \ over to a replica in the preferred zone, in seconds. Default:\
                      \ no failback."
                    maximum: 86400.0
                    minimum: 1.0
                    type: "integer"
                  leaseMillis:
                    default: 150
                    description: "How long a primary may accept writes without a lease\
                      \ renewal, in milliseconds. The primary of a lost host is replaced\
                      \ about 100 ms after that. Leases lengthen while renewals are\
                      \ late, and last at least 1000 ms with TLS. Default: 150."
                    maximum: 60000.0
                    minimum: 50.0
                    type: "integer"
                  minIntervalMillis:
                    default: 1000
                    description: "Minimum time between two failovers of the same shard,\
                      \ in milliseconds. Default: 1000."
                    maximum: 3600000.0
                    minimum: 0.0
                    type: "integer"
                  preferredZone:
                    description: "Zone whose replicas are preferred for promotion:\
                      \ a value of the label in placement.zoneLabel. Default: none."
                    pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$"
                    type: "string"
                  promotePartitioned:
                    default: false
                    description: "Whether to fail over a primary that the coordinators\
                      \ cannot reach although one of its replicas still can. Default:\
                      \ false."
                    type: "boolean"
                  uncleanRecovery:
                    description: "With writeSafety Confirmed: whether a shard whose\
                      \ pods are all back continues with the newest data, although\
                      \ it may lack confirmed writes. Default: the shard waits for\
                      \ failover --force."
                    type: "boolean"
                  writeSafety:
                    default: "Lease"
                    description: "How acknowledged writes are protected. Lease: the\
                      \ agent of a partitioned primary fences it when the lease expires.\
                      \ Strict: the server also rejects writes by itself when it loses\
                      \ its replicas. Confirmed: like Lease, and a write that WAIT\
                      \ has confirmed survives every automatic failover. Default:\
                      \ Lease."
                    enum:
                    - "Confirmed"
                    - "Lease"
                    - "Strict"
                    type: "string"
                type: "object"
              imagePullSecrets:
                description: "Secrets in the same namespace that are used to pull\
                  \ the images of all pods. Default: none."
                items:
                  properties:
                    name:
                      description: "Name of the Secret."
                      type: "string"
                  type: "object"
                maxItems: 16
                type: "array"
              maintenanceWindows:
                description: "Periods in which running pods may be restarted for an\
                  \ update. Default: any time."
                items:
                  properties:
                    days:
                      description: "Days of the week on which the window opens. Default:\
                        \ every day."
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
                      description: "Length of the window in minutes."
                      maximum: 1440.0
                      minimum: 1.0
                      type: "integer"
                    start:
                      description: "Time at which the window opens, in UTC, as HH:MM."
                      maxLength: 5
                      pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
                      type: "string"
                  required:
                  - "minutes"
                  - "start"
                  type: "object"
                maxItems: 16
                type: "array"
              masterName:
                default: "mymaster"
                description: "Master name that Sentinel clients ask for. Cannot be\
                  \ changed later. With coordinators.shared, it is always the name\
                  \ of the resource. Default: mymaster."
                maxLength: 64
                pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
                type: "string"
                x-kubernetes-validations:
                - message: "the master name cannot be changed: create another RedisGroup\
                    \ and migrate the data"
                  reason: "FieldValueForbidden"
                  rule: "self == oldSelf"
              monitoring:
                default:
                  serviceMonitor: false
                  serviceMonitorLabels: {}
                  dashboard: false
                description: "Optional resources for Prometheus and Grafana."
                properties:
                  dashboard:
                    default: false
                    description: "Whether to create a ConfigMap with a Grafana dashboard,\
                      \ labelled grafana_dashboard. Default: false."
                    type: "boolean"
                  exporter:
                    description: "Adds redis_exporter to every Redis pod; {} is enough.\
                      \ Default: no exporter."
                    properties:
                      image:
                        default: "oliver006/redis_exporter:v1.89.0"
                        description: "Container image of redis_exporter. Default:\
                          \ oliver006/redis_exporter:v1.89.0."
                        maxLength: 512
                        minLength: 1
                        type: "string"
                      resources:
                        description: "Resource requests and limits of the exporter\
                          \ container. Default: requests of 10m CPU and 32Mi memory,\
                          \ and a memory limit of 128Mi."
                        properties:
                          claims:
                            description: "Resource claims of the pod that this container\
                              \ uses. Default: none."
                            items:
                              properties:
                                name:
                                  description: "Name of the resource claim."
                                  type: "string"
                                request:
                                  description: "Name of one request in the claim.\
                                    \ Default: all requests."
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
                            description: "Resource limits, such as memory: 2Gi. Default:\
                              \ no limits."
                            type: "object"
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                              x-kubernetes-int-or-string: true
                            description: "Resource requests, such as cpu: 500m. Default:\
                              \ the same as the limits."
                            type: "object"
                        type: "object"
                    type: "object"
                  serviceMonitor:
                    default: false
                    description: "Whether to create a ServiceMonitor. Requires the\
                      \ CRDs of the Prometheus operator. Default: false."
                    type: "boolean"
                  serviceMonitorLabels:
                    additionalProperties:
                      type: "string"
                    description: "Additional labels by which Prometheus selects the\
                      \ ServiceMonitor, such as release: prometheus. Default: only\
                      \ the standard labels of the cluster."
                    maxProperties: 16
                    type: "object"
                type: "object"
              network:
                default:
                  policies: true
                description: "Network policies, and addresses for clients outside\
                  \ Kubernetes."
                properties:
                  outside:
                    description: "Address at which clients outside Kubernetes reach\
                      \ each Redis pod, as HOST:PORT. $(POD_NAME) expands to the pod's\
                      \ name, and $(HOST_IP) to the IP address of its Kubernetes node.\
                      \ Default: clients use the pod IP addresses."
                    maxLength: 300
                    pattern: "^[^\\s:]+:[1-9][0-9]{0,4}$"
                    type: "string"
                  podServices:
                    description: "Creates a Service of this type for each Redis pod,\
                      \ and gives its address to clients outside Kubernetes. Cannot\
                      \ be combined with outside. Default: no such Services."
                    enum:
                    - "LoadBalancer"
                    - "NodePort"
                    type: "string"
                  policies:
                    default: true
                    description: "Whether to create NetworkPolicies that admit other\
                      \ pods only to the Redis, metrics, REST, topology and bridge\
                      \ ports. Default: true."
                    type: "boolean"
                  serviceMetadata:
                    description: "Labels and annotations of all Services. Default:\
                      \ none."
                    properties:
                      annotations:
                        additionalProperties:
                          type: "string"
                        description: "Additional annotations. Default: none."
                        maxProperties: 64
                        type: "object"
                      labels:
                        additionalProperties:
                          type: "string"
                        description: "Additional labels. Default: none."
                        maxProperties: 64
                        type: "object"
                    type: "object"
                type: "object"
              paused:
                default: false
                description: "If true, the Kubernetes operator stops applying this\
                  \ spec and only reports the status. Default: false."
                type: "boolean"
              placement:
                default:
                  zoneLabel: "topology.kubernetes.io/zone"
                  zones: "Preferred"
                  hosts: "Preferred"
                  nodeSelector: {}
                  tolerations: []
                description: "Scheduling constraints of the pods."
                properties:
                  hosts:
                    default: "Preferred"
                    description: "How strictly the pods of a shard, and the coordinators,\
                      \ are spread over Kubernetes nodes. Preferred: best effort.\
                      \ Required: a pod stays Pending rather than share a node. Default:\
                      \ Preferred."
                    enum:
                    - "Preferred"
                    - "Required"
                    type: "string"
                  nodeSelector:
                    additionalProperties:
                      type: "string"
                    description: "Labels that a Kubernetes node must have to run the\
                      \ pods. Default: any node."
                    type: "object"
                  tolerations:
                    description: "Tolerations of the pods. Default: none."
                    items:
                      properties:
                        effect:
                          description: "NoSchedule, PreferNoSchedule or NoExecute.\
                            \ Default: all effects."
                          type: "string"
                        key:
                          description: "Key of the taint. Default: empty, which with\
                            \ Exists matches every taint."
                          type: "string"
                        operator:
                          description: "Equal matches a taint with the given value,\
                            \ and Exists matches any value. Default: Equal."
                          type: "string"
                        tolerationSeconds:
                          description: "How long a pod stays on a Kubernetes node\
                            \ that gets a NoExecute taint. Default: forever."
                          type: "integer"
                        value:
                          description: "Value of the taint. Default: empty."
                          type: "string"
                      type: "object"
                    maxItems: 32
                    type: "array"
                  zoneLabel:
                    default: "topology.kubernetes.io/zone"
                    description: "Kubernetes node label whose value is the failure\
                      \ domain (zone). Default: topology.kubernetes.io/zone."
                    maxLength: 317
                    type: "string"
                  zones:
                    default: "Preferred"
                    description: "How strictly the pods of a shard, and the coordinators,\
                      \ are spread over zones. Preferred: best effort. Required: a\
                      \ pod stays Pending if it would make the spread uneven. Default:\
                      \ Preferred."
                    enum:
                    - "Preferred"
                    - "Required"
                    type: "string"
                type: "object"
              podSecurityContext:
                description: "Overrides of the security context of all pods. If it\
                  \ is set, the pods get no fixed user ID, so {} lets OpenShift choose\
                  \ one. Default: user and group 999, and the restricted Pod Security\
                  \ Standard."
                properties:
                  appArmorProfile:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      localhostProfile:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      type:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                  fsGroup:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "integer"
                  fsGroupChangePolicy:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "string"
                  runAsGroup:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "integer"
                  runAsNonRoot:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "boolean"
                  runAsUser:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "integer"
                  seLinuxChangePolicy:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "string"
                  seLinuxOptions:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      level:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      role:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      type:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      user:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                  seccompProfile:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      localhostProfile:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      type:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                  supplementalGroups:
                    description: "As in a pod. Default: see the enclosing field."
                    items:
                      type: "integer"
                    type: "array"
                  supplementalGroupsPolicy:
                    description: "As in a pod. Default: see the enclosing field."
                    type: "string"
                  sysctls:
                    description: "As in a pod. Default: see the enclosing field."
                    items:
                      properties:
                        name:
                          description: "As in a pod. Default: see the enclosing field."
                          type: "string"
                        value:
                          description: "As in a pod. Default: see the enclosing field."
                          type: "string"
                      type: "object"
                    type: "array"
                  windowsOptions:
                    description: "As in a pod. Default: see the enclosing field."
                    properties:
                      gmsaCredentialSpec:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      gmsaCredentialSpecName:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                      hostProcess:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "boolean"
                      runAsUserName:
                        description: "As in a pod. Default: see the enclosing field."
                        type: "string"
                    type: "object"
                type: "object"
              redis:
                default:
                  image: "redis:7.2"
                  config: {}
                  modules: []
                description: "Image, configuration and resources of the Redis servers."
                properties:
                  config:
                    description: "redis.conf directives, for example maxmemory-policy:\
                      \ allkeys-lru. Each value is a single-line string, a number,\
                      \ yes or no. Directives that Redis can change at runtime are\
                      \ applied without a restart. Default: the server's own defaults,\
                      \ except that save is off and appendonly is yes if the cluster\
                      \ has storage."
                    maxProperties: 100
                    properties:
                      aclfile:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      bind:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-allow-pubsubshard-when-down:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-allow-reads-when-down:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-allow-replica-migration:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-bus-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-client-ipv4:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-client-ipv6:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-hostname:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-human-nodename:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-ip:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-announce-tls-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-config-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-enabled:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-link-sendbuf-limit:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-migration-barrier:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-node-timeout:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-preferred-endpoint-type:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-replica-no-failover:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-replica-validity-factor:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-require-full-coverage:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-slave-no-failover:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      cluster-slave-validity-factor:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      daemonize:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      dir:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      include:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      loadmodule:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value; list modules in redis.modules instead"
                        x-kubernetes-preserve-unknown-fields: true
                      logfile:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      masterauth:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      masteruser:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      min-replicas-to-write:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      min-slaves-to-write:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      protected-mode:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      repl-diskless-sync:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      repl-diskless-sync-delay:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      replicaof:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      requirepass:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      slaveof:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-auth-clients:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ca-cert-dir:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ca-cert-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-cert-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ciphers:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-ciphersuites:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-client-cert-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-client-key-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-client-key-file-pass:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-cluster:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-dh-params-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-key-file:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-key-file-pass:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-port:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-prefer-server-ciphers:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-protocols:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-replication:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-session-cache-size:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-session-cache-timeout:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      tls-session-caching:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      unixsocket:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                      user:
                        description: "Set by Slotkeeper: leave it out."
                        enum:
                        - "no value, because Slotkeeper sets it; remove it"
                        x-kubernetes-preserve-unknown-fields: true
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  image:
                    default: "redis:7.2"
                    description: "Container image of Redis 6.2, 7 or 8, or a Valkey\
                      \ image that provides redis-server and redis-cli. Default: redis:7.2."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                  modules:
                    description: "Modules to load. Each is the path of a file in the\
                      \ image, with its arguments, or the word bundled for all modules\
                      \ of the Redis 8 image or of Valkey's bundle. Default: none."
                    items:
                      type: "string"
                    maxItems: 32
                    type: "array"
                  podTemplate:
                    description: "Pod template that is merged into the Redis pods,\
                      \ such as labels, a priority class or more containers. It cannot\
                      \ replace what Slotkeeper depends on. Default: none."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  resources:
                    description: "Resource requests and limits of the Redis container.\
                      \ Default: a request of 250m CPU, and no limits."
                    properties:
                      claims:
                        description: "Resource claims of the pod that this container\
                          \ uses. Default: none."
                        items:
                          properties:
                            name:
                              description: "Name of the resource claim."
                              type: "string"
                            request:
                              description: "Name of one request in the claim. Default:\
                                \ all requests."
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
                        description: "Resource limits, such as memory: 2Gi. Default:\
                          \ no limits."
                        type: "object"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        description: "Resource requests, such as cpu: 500m. Default:\
                          \ the same as the limits."
                        type: "object"
                    type: "object"
                type: "object"
              replicas:
                default: 1
                description: "Number of replicas, in addition to the primary. With\
                  \ 0, the group is unavailable while its pod is down. Default: 1."
                maximum: 5.0
                minimum: 0.0
                type: "integer"
              storage:
                description: "Persistent volume of each Redis pod. Cannot be added\
                  \ or removed later. Default: none, so a pod's data is lost with\
                  \ the pod."
                properties:
                  size:
                    description: "Size of each volume, for example 10Gi. Can be increased\
                      \ if the storage class allows volume expansion."
                    maxLength: 20
                    pattern: "^[1-9][0-9]*(Mi|Gi|Ti)$"
                    type: "string"
                    x-kubernetes-validations:
                    - message: "a volume cannot shrink: keep the size, or create another\
                        \ resource"
                      reason: "FieldValueInvalid"
                      rule: "quantity(self).compareTo(quantity(oldSelf)) >= 0"
                  storageClassName:
                    description: "Storage class of the volumes. Cannot be changed\
                      \ later. Default: the default storage class of the Kubernetes\
                      \ cluster."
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
                description: "TLS for the Redis servers. Cannot be added or removed\
                  \ later. Default: connections are not encrypted."
                properties:
                  announceNames:
                    description: "Whether clients are directed to the pods' DNS names,\
                      \ if the certificate has *.NAME-nodes.NAMESPACE.svc. It is decided\
                      \ once, when the resource is created. Default: true."
                    type: "boolean"
                  secretName:
                    description: "Name of a Secret with the keys tls.crt, tls.key\
                      \ and ca.crt, such as cert-manager creates."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                required:
                - "secretName"
                type: "object"
              update:
                default: {}
                description: "Settings for rolling updates."
                properties:
                  allowDowntime:
                    default: false
                    description: "Whether to restart a primary that has no replica.\
                      \ The group is unavailable during the restart. Default: false."
                    type: "boolean"
                  stepTimeoutSeconds:
                    default: 600
                    description: "How long a replaced pod may take to get back in\
                      \ sync before the rolling update stops, in seconds. Default:\
                      \ 600."
                    maximum: 86400.0
                    minimum: 10.0
                    type: "integer"
                type: "object"
              users:
                description: "ACL users that are kept identical on all nodes. Changes\
                  \ do not restart any pod. Default: only the user named default."
                items:
                  properties:
                    name:
                      description: "User name. Must not be default, because the agents\
                        \ authenticate as that user."
                      maxLength: 64
                      minLength: 1
                      pattern: "^[A-Za-z0-9_.@:-]+$"
                      type: "string"
                    rules:
                      description: "Rules in ACL SETUSER syntax, without passwords,\
                        \ for example ~app:* +@all -@admin."
                      maxLength: 7000
                      minLength: 1
                      type: "string"
                    secretName:
                      description: "Name of a Secret whose key password holds the\
                        \ user's password. During a password rotation, the optional\
                        \ key also-accepted holds a second valid password."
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
              volumeClaimMetadata:
                description: "Labels and annotations of all volume claims. Default:\
                  \ none."
                properties:
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "Additional annotations. Default: none."
                    maxProperties: 64
                    type: "object"
                  labels:
                    additionalProperties:
                      type: "string"
                    description: "Additional labels. Default: none."
                    maxProperties: 64
                    type: "object"
                type: "object"
              whenDeleted:
                default: "Retain"
                description: "Whether the volumes are kept (Retain) or deleted (Delete)\
                  \ when this resource is deleted. Default: Retain."
                enum:
                - "Delete"
                - "Retain"
                type: "string"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".storage"
              message: "storage cannot be added to or removed from an existing group:\
                \ create another RedisGroup and migrate the data"
              reason: "FieldValueForbidden"
              rule: "has(self.storage) == has(oldSelf.storage)"
            - fieldPath: ".auth"
              message: "a password cannot be added to or removed from an existing\
                \ group; to rotate the password, see docs/kubernetes/security.md"
              reason: "FieldValueForbidden"
              rule: "has(self.auth) == has(oldSelf.auth)"
            - fieldPath: ".tls"
              message: "TLS cannot be added to or removed from an existing group:\
                \ create another RedisGroup and migrate the data"
              reason: "FieldValueForbidden"
              rule: "has(self.tls) == has(oldSelf.tls)"
            - fieldPath: ".bootstrap"
              message: "bootstrap cannot be added to an existing group: use slotkeeper\
                \ restore or slotkeeper import"
              reason: "FieldValueForbidden"
              rule: "!has(self.bootstrap) || has(oldSelf.bootstrap)"
          status:
            description: "Observed state of the group, as of the last reconciliation."
            properties:
              conditions:
                description: "The conditions Ready, Progressing, Degraded, ScalingBlocked,\
                  \ UpdateBlocked, BackupFailed and PodsColocated."
                items:
                  properties:
                    lastTransitionTime:
                      description: "Time at which the status last changed, in UTC."
                      type: "string"
                    message:
                      description: "Human-readable details."
                      type: "string"
                    observedGeneration:
                      description: "Generation of the spec that this condition describes."
                      type: "integer"
                    reason:
                      description: "Machine-readable reason; docs/kubernetes/troubleshooting.md\
                        \ lists the values."
                      type: "string"
                    status:
                      description: "True or False."
                      type: "string"
                    type:
                      description: "Ready, Progressing, Degraded, ScalingBlocked,\
                        \ UpdateBlocked, BackupFailed, PodsColocated or Bootstrapped."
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
                description: "Completion time of the last successful scheduled backup,\
                  \ in UTC."
                type: "string"
              leader:
                description: "The leading coordinator."
                type: "string"
              mapVersion:
                description: "Version of the coordinators' map, which grows with every\
                  \ change of the group."
                type: "integer"
              masterName:
                description: "Master name that Sentinel clients ask for."
                type: "string"
              observedGeneration:
                description: "Generation of the spec that this status describes."
                type: "integer"
              operation:
                description: "The operation that the coordinators are running, if\
                  \ any."
                properties:
                  id:
                    description: "Operation ID, as listed by slotkeeper operations."
                    type: "integer"
                  kind:
                    description: "Kind of operation, such as add-shard."
                    type: "string"
                  progress:
                    description: "Progress, such as 512 of 4096 slots."
                    type: "string"
                  state:
                    description: "State of the operation: queued, running, paused\
                      \ or aborting."
                    type: "string"
                  text:
                    description: "Description of the operation."
                    type: "string"
                type: "object"
              primary:
                description: "Name of the primary's pod."
                type: "string"
              replicas:
                description: "Number of replicas that belong to the group."
                type: "integer"
              selector:
                description: "Label selector of the Redis pods."
                type: "string"
              state:
                description: "State of the group, such as forming, active, failing-over\
                  \ or switching-over."
                type: "string"
              update:
                description: "Pods that a rolling update has replaced and that are\
                  \ not yet back in sync."
                items:
                  properties:
                    pod:
                      description: "Name of the pod."
                      type: "string"
                    since:
                      description: "Time at which the pod was deleted, in UTC."
                      type: "string"
                    uid:
                      description: "UID of the pod that was deleted."
                      type: "string"
                  type: "object"
                type: "array"
              users:
                description: "ACL users that are managed through spec.users."
                items:
                  type: "string"
                type: "array"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "the name of a RedisGroup must have at most 34 lower-case letters,\
            \ digits and dashes, beginning with a letter, so that Services and pods\
            \ can have its name: choose another name"
          reason: "FieldValueInvalid"
          rule: "has(self.status) || self.metadata.name.matches('^[a-z]([-a-z0-9]{0,32}[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: ".status.selector"
        specReplicasPath: ".spec.replicas"
        statusReplicasPath: ".status.replicas"
      status: {}
