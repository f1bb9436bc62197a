---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "rediscoordinatorsets.slotkeeper.io"
spec:
  group: "slotkeeper.io"
  names:
    kind: "RedisCoordinatorSet"
    plural: "rediscoordinatorsets"
    shortNames:
    - "rdcs"
    singular: "rediscoordinatorset"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.leader"
      name: "Leader"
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
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "Slotkeeper coordinators that many RedisGroups share."
        properties:
          spec:
            description: "Desired state of the coordinator set."
            properties:
              auth:
                description: "Password of the Sentinel port. Default: the port accepts\
                  \ every client, with any password."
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
                description: "Settings for failure detection and failover in all groups."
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
              tls:
                description: "TLS for the Sentinel port. Default: its connections\
                  \ are not encrypted."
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
          status:
            description: "Observed state of the coordinator set, as of the last reconciliation."
            properties:
              conditions:
                description: "The conditions of a RedisGroup. Ready means that the\
                  \ coordinators have a leader."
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
              leader:
                description: "The leading coordinator."
                type: "string"
              mapVersion:
                description: "Version of the coordinators' map, which grows with every\
                  \ change of a group."
                type: "integer"
              observedGeneration:
                description: "Generation of the spec that this status describes."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "the name of a RedisCoordinatorSet must have at most 33 lower-case\
            \ letters, digits and dashes, beginning with a letter, so that Services\
            \ and pods can have its name: choose another name"
          reason: "FieldValueInvalid"
          rule: "has(self.status) || self.metadata.name.matches('^[a-z]([-a-z0-9]{0,31}[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      status: {}
