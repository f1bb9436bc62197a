openapi: 3.1.0
info:
  title: Slotkeeper coordinator
  version: '1'
  summary: Read and stream the slot map of a Redis Cluster, and run failovers, switchovers and slot migrations.
  description: >-
    Any coordinator serves reads. Errors are RFC 9457 problem documents with a stable code. Frames, the event bus and
    the TCP bridge are described in docs/protocol.md. Later releases may add fields to any response, so clients must
    ignore fields that they do not know. Request bodies with unknown fields are rejected.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:8080
security:
  - {}
  - token: []
tags:
  - {name: slots, description: The slot map and the location of slots and keys}
  - {name: cluster, description: Cluster status and administration}
  - {name: service, description: 'Health checks, metrics and backup of the coordinator'}
paths:
  /v1/slots:
    get:
      operationId: getSlots
      tags: [slots]
      summary: Get the whole slot map as a snapshot frame
      parameters:
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Current'
      responses:
        '200':
          description: The snapshot frame. The ETag is the map version in quotes
          headers:
            ETag: {schema: {type: string}, example: '"41"'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Snapshot'}
        '304': {description: The map is still at the version given in If-None-Match}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/slots/stream:
    get:
      operationId: streamSlots
      tags: [slots]
      summary: Stream slot map changes over a WebSocket (subprotocol slotkeeper.v1.json)
      parameters:
        - $ref: '#/components/parameters/StreamSince'
      responses:
        '101': {description: Switched to WebSocket. Each frame is a Snapshot or a Change. A client that asks also receives Current frames}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '426': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/slots/{slot}:
    get:
      operationId: getSlot
      tags: [slots]
      summary: Get the shard that serves a slot
      parameters:
        - $ref: '#/components/parameters/Slot'
      responses:
        '200':
          description: The shard and its nodes
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Location'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/slots/{slot}/content:
    get:
      operationId: getSlotContent
      tags: [slots]
      summary: Get the number and size of the keys in a slot
      description: The keys are counted for each request, on a replica if the shard has one.
      parameters:
        - $ref: '#/components/parameters/Slot'
      responses:
        '200':
          description: The number and size of the keys
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SlotContent'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/keys/{key}:
    get:
      operationId: getKey
      tags: [slots]
      summary: Get the slot and shard of a key
      parameters:
        - $ref: '#/components/parameters/Key'
      responses:
        '200':
          description: The slot with its shard and nodes
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Location'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/shards:
    get:
      operationId: getShards
      tags: [cluster]
      summary: List all shards with their findings
      responses:
        '200':
          description: The shards
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shards'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/shards/{id}:
    get:
      operationId: getShard
      tags: [cluster]
      summary: Get one shard with its findings
      parameters:
        - $ref: '#/components/parameters/ShardId'
      responses:
        '200':
          description: The shard
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardStatus'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/shards/{id}/failover:
    post:
      operationId: failover
      tags: [cluster]
      summary: Promote a replica immediately
      parameters:
        - $ref: '#/components/parameters/ShardId'
      requestBody: {$ref: '#/components/requestBodies/Promotion'}
      responses:
        '200':
          description: The new primary is active. With dryRun, the replica that would be promoted
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/Promoted'}
                  - {$ref: '#/components/schemas/PlannedPromotion'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/shards/{id}/switchover:
    post:
      operationId: switchover
      tags: [cluster]
      summary: Promote a replica without losing an acknowledged write
      parameters:
        - $ref: '#/components/parameters/ShardId'
      requestBody: {$ref: '#/components/requestBodies/Promotion'}
      responses:
        '200':
          description: The new primary is active. With dryRun, the replica that would be promoted
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/Promoted'}
                  - {$ref: '#/components/schemas/PlannedPromotion'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/switchover:
    post:
      operationId: switchoverAll
      tags: [cluster]
      summary: Switch all shards over to a zone, one after another
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ZoneSwitchover'}
      responses:
        '200':
          description: Every shard was tried. Check complete
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZoneSwitched'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/placement:
    get:
      operationId: getPlacement
      tags: [cluster]
      summary: Show how the loss of each zone and each host would affect the shards
      responses:
        '200':
          description: One entry per zone, followed by one entry per host
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Placement'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
  /v1/coordinators:
    get:
      operationId: getCoordinators
      tags: [cluster]
      summary: List the coordinators of the group and those waiting to be added
      responses:
        '200':
          description: The coordinators, sorted by ID
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Group'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
    post:
      operationId: addCoordinator
      tags: [cluster]
      summary: Add a coordinator that is waiting to join, or that has changed its address
      requestBody: {$ref: '#/components/requestBodies/Voter'}
      responses:
        '200':
          description: The coordinator is now a voter
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupChanged'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/coordinators/{id}:
    delete:
      operationId: removeCoordinator
      tags: [cluster]
      summary: Remove a coordinator from the group. A running coordinator then exits
      parameters:
        - $ref: '#/components/parameters/CoordinatorId'
      responses:
        '200':
          description: The coordinator is no longer a voter
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupChanged'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/backup:
    get:
      operationId: getBackup
      tags: [service]
      summary: Get a backup of the coordinator state for `slotkeeper coordinator restore`
      description: The backup contains the password hashes of managed users. If API tokens are configured, this request needs a token that is marked `admin`.
      responses:
        '200':
          description: The state as applied on this coordinator
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backup'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/adopt:
    post:
      operationId: adopt
      tags: [cluster]
      summary: Adopt a running Redis Cluster, or an observed group
      description: >-
        Checks the cluster, disables its built-in failover with CONFIG SET, and saves the previous settings in the Raft
        log. The response is sent when the change is committed. /v1/status shows the phase taking-over until all nodes
        are configured.
      requestBody: {$ref: '#/components/requestBodies/ManagementRequest'}
      responses:
        '200':
          description: The change is committed, or the dry run found no obstacle
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagementResult'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/observe:
    post:
      operationId: observe
      tags: [cluster]
      summary: Observe a running Redis Cluster without changing it
      description: >-
        Publishes the cluster's slot map and follows the failovers that the cluster performs itself. Slotkeeper reports
        what it would do, but takes no action.
      requestBody: {$ref: '#/components/requestBodies/ManagementRequest'}
      responses:
        '200':
          description: The change is committed, or the dry run found no obstacle
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagementResult'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/release:
    post:
      operationId: release
      tags: [cluster]
      summary: Release the cluster from management
      description: >-
        Restores the previous settings and the built-in failover on all nodes. /v1/status shows the phase handing-back
        until that is done. The request is refused while an operation is unfinished or a primary is being elected.
      requestBody: {$ref: '#/components/requestBodies/ManagementRequest'}
      responses:
        '200':
          description: The change is committed, or the dry run found no obstacle
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagementResult'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/drills:
    post:
      operationId: drill
      tags: [cluster]
      summary: Inject a fault for a drill
      description: >-
        Requires a healthy cluster, and agents and coordinators that were started with --allow-drills. The drill is
        recorded in the history with the code DRILL before the fault is injected.
      requestBody: {$ref: '#/components/requestBodies/Drill'}
      responses:
        '200':
          description: The fault is injected (for a switchover, started), or the dry run found no obstacle
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DrillBegun'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/shards/{id}/reassign:
    post:
      operationId: reassign
      tags: [cluster]
      summary: Reassign the slots of a shard that has lost all its nodes and their data
      parameters:
        - $ref: '#/components/parameters/ShardId'
      requestBody: {$ref: '#/components/requestBodies/Reassign'}
      responses:
        '200':
          description: The slots are reassigned. With dryRun, the shards that would get them
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/nodes:
    get:
      operationId: getNodes
      tags: [cluster]
      summary: List all nodes and their agents
      responses:
        '200':
          description: The nodes
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Nodes'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/nodes/{id}:
    get:
      operationId: getNode
      tags: [cluster]
      summary: Get one node
      parameters:
        - $ref: '#/components/parameters/NodeId'
      responses:
        '200':
          description: The node
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeStatus'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /v1/nodes/{id}/drain:
    post:
      operationId: drain
      tags: [cluster]
      summary: Drain a node so that it is safe to stop, or undo the drain
      parameters:
        - $ref: '#/components/parameters/NodeId'
      requestBody: {$ref: '#/components/requestBodies/Drain'}
      responses:
        '200':
          description: The node is drained, the drain is undone, or the dry run found no obstacle
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/declared:
    get:
      operationId: getDeclared
      tags: [cluster]
      summary: List the managed ACL users, settings and function libraries, without passwords
      parameters:
        - {name: group, in: query, description: Limits the response to one group, schema: {type: string}}
      responses:
        '200':
          description: The managed items, sorted by name
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Declared'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
    post:
      operationId: declare
      tags: [cluster]
      summary: Set or remove a managed ACL user, setting or function library on all nodes
      requestBody: {$ref: '#/components/requestBodies/Declaration'}
      responses:
        '200':
          description: All reachable nodes have applied the change
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/declared/check:
    post:
      operationId: checkDeclaration
      tags: [cluster]
      summary: Check a change to a managed user, setting or library without applying it
      description: Runs the checks of POST /v1/declared. A server also validates the rules of a user, but not the value of a setting or the code of a library. A change to the user that the agents log in with is refused with AGENT_USER.
      requestBody: {$ref: '#/components/requestBodies/Declaration'}
      responses:
        '200':
          description: The change passes the checks
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/pause:
    post:
      operationId: pause
      tags: [cluster]
      summary: Pause automatic failovers and repairs for maintenance
      requestBody: {$ref: '#/components/requestBodies/Pause'}
      responses:
        '200':
          description: The pause has started
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/resume:
    post:
      operationId: resume
      tags: [cluster]
      summary: End a maintenance pause
      requestBody: {$ref: '#/components/requestBodies/Resume'}
      responses:
        '200':
          description: The pause has ended
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/site:
    get:
      operationId: getSite
      tags: [cluster]
      summary: Get this coordinator's role, and how well a site could take over
      parameters:
        - {name: zone, in: query, schema: {type: string}, description: 'A zone of that site. Default: the standby site'}
      responses:
        '200':
          description: The view of this coordinator
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Site'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
    post:
      operationId: changeSite
      tags: [cluster]
      summary: Take one step of a site's promotion or return
      description: Send it to the Raft leader of the site's coordinators, because it is not forwarded. Each step can be repeated.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [action]
              properties:
                action: {type: string, enum: [declare, retire, activate, follow]}
                zone: {type: string, description: 'The second site, only for declare'}
      responses:
        '200':
          description: The view of this coordinator
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Site'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/data-sets:
    get:
      operationId: getDataSets
      tags: [cluster]
      summary: Get the identity of each shard's data, which a backup records
      responses:
        '200':
          description: The replication streams that each shard's primaries have written. The first one identifies the data.
          content:
            application/json:
              schema:
                type: object
                required: [clusterId, streams]
                properties:
                  clusterId: {type: string}
                  streams:
                    type: object
                    additionalProperties: {type: array, items: {type: string}}
        '401': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
  /v1/backups:
    post:
      operationId: reportBackup
      tags: [cluster]
      summary: Report the outcome of a backup, for the alerts
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [outcome]
              properties:
                group: {type: string, description: Required for a group; omitted for a cluster.}
                outcome: {type: string, enum: [good, suspect, failed]}
                ageMillis: {type: integer, format: int64, minimum: 0, description: How long ago the backup began.}
                text: {type: string, description: What is wrong with it.}
      responses:
        '200':
          description: The outcome is recorded
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upkept'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/lost-writes:
    get:
      operationId: listLostWrites
      tags: [cluster]
      summary: List the writes that failovers have lost and agents have saved
      parameters:
        - {name: shard, in: query, schema: {type: string}}
      responses:
        '200':
          description: The records, oldest first
          content:
            application/json:
              schema:
                type: object
                required: [records]
                properties:
                  records:
                    type: array
                    items:
                      type: object
                      required: [id, shard, atMillis, writes, keys, exact, gaps, reviewed, text, cut, replicationId, forkOffset, configEpoch]
                      properties:
                        id: {type: string}
                        shard: {type: string}
                        atMillis: {type: integer, format: int64}
                        writes: {type: integer, format: int64}
                        keys: {type: integer, format: int64}
                        exact: {type: boolean, description: False if the successor may have received some of the writes.}
                        gaps: {type: array, items: {type: string}, description: Why the record is incomplete.}
                        reviewed: {type: boolean}
                        text: {type: string}
                        cut: {type: integer, format: int64, description: The writes in the file up to this position were replicated.}
                        replicationId: {type: string, description: The stream of the successor; empty if unknown.}
                        forkOffset: {type: integer, format: int64, description: Where that stream begins; -1 if unknown.}
                        configEpoch: {type: integer, format: int64}
        '401': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/lost-writes/{id}:
    delete:
      operationId: discardLostWrites
      tags: [cluster]
      summary: Delete a record of lost writes
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The record is deleted
          content:
            application/json:
              schema:
                type: object
                required: [text]
                properties:
                  text: {type: string}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/lost-writes/{id}/data:
    get:
      operationId: readLostWrites
      tags: [cluster]
      summary: Read a part of the file of a record; needs the admin token
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer, format: int64, minimum: 0, default: 0}}
      responses:
        '200':
          description: Up to 192 KiB in Base64; empty at the end of the file
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: string}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/lost-writes/{id}/review:
    post:
      operationId: reviewLostWrites
      tags: [cluster]
      summary: End the notice about a record, and keep it
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The record is marked
          content:
            application/json:
              schema:
                type: object
                required: [text]
                properties:
                  text: {type: string}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/history:
    get:
      operationId: getHistory
      tags: [cluster]
      summary: List history events with their reasons, oldest first
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/HistorySince'
        - {name: group, in: query, schema: {type: string}, description: Only the events of this group or shard}
        - {name: fromMillis, in: query, schema: {type: integer, format: int64, minimum: 0}, description: 'Only the events from this Unix time on, in milliseconds'}
      responses:
        '200':
          description: The most recent events
          content:
            application/json:
              schema: {$ref: '#/components/schemas/History'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /v1/operations:
    get:
      operationId: getOperations
      tags: [cluster]
      summary: List unfinished and recently ended operations, oldest first
      responses:
        '200':
          description: The operations
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Operations'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
    post:
      operationId: startOperation
      tags: [cluster]
      summary: Start an operation, or only plan it with dryRun
      requestBody: {$ref: '#/components/requestBodies/Operation'}
      responses:
        '200':
          description: The running or queued operation. With dryRun, its plan
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperationAnswer'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/operations/{id}:
    get:
      operationId: getOperation
      tags: [cluster]
      summary: Get one operation
      parameters:
        - $ref: '#/components/parameters/OperationId'
      responses:
        '200':
          description: The operation
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Operation'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
    delete:
      operationId: abortOperation
      tags: [cluster]
      summary: Abort an operation. Slots being migrated are completed or rolled back, and all other slots stay where they are
      parameters:
        - $ref: '#/components/parameters/OperationId'
      responses:
        '200':
          description: The operation is being aborted
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Operation'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/operations/{id}/pause:
    post:
      operationId: pauseOperation
      tags: [cluster]
      summary: Pause an operation. Slots being migrated are completed first, or abandoned if the operation is throttled
      parameters:
        - $ref: '#/components/parameters/OperationId'
      responses:
        '200':
          description: The operation
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Operation'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/operations/{id}/resume:
    post:
      operationId: resumeOperation
      tags: [cluster]
      summary: Resume a paused operation
      parameters:
        - $ref: '#/components/parameters/OperationId'
      responses:
        '200':
          description: The operation
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Operation'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/operations/{id}/throttle:
    post:
      operationId: throttleOperation
      tags: [cluster]
      summary: Change the migration rate of an operation
      parameters:
        - $ref: '#/components/parameters/OperationId'
      requestBody: {$ref: '#/components/requestBodies/Throttle'}
      responses:
        '200':
          description: The operation
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Operation'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
        '504': {$ref: '#/components/responses/Problem'}
  /v1/trends:
    get:
      operationId: getTrends
      tags: [cluster]
      summary: Get cluster metrics for the last hour, with one value per ten seconds
      responses:
        '200':
          description: The metrics that this coordinator has collected since it started
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Trends'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /v1/status:
    get:
      operationId: getStatus
      tags: [cluster]
      summary: Get the status of the whole cluster, or of one group
      parameters:
        - {name: group, in: query, description: Limits the response to one group, schema: {type: string}}
      responses:
        '200':
          description: The status
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /health/live:
    get:
      operationId: live
      tags: [service]
      summary: Check that the process is alive. It may still be waiting for the other coordinators of its group
      parameters:
        - {$ref: '#/components/parameters/Serving'}
      responses:
        '200':
          description: The process is alive
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Live'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /health/ready:
    get:
      operationId: ready
      tags: [service]
      summary: Check that every shard is serving. If not, the problem document gives the reason
      parameters:
        - {name: group, in: query, description: Limits the response to one group, schema: {type: string}}
      responses:
        '200':
          description: All shards are serving
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ready'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
        '500': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      operationId: metrics
      tags: [service]
      summary: Get the metrics in the Prometheus text format
      responses:
        '200':
          description: The metrics
          content:
            text/plain:
              schema: {type: string}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /openapi.yaml:
    get:
      operationId: openapi
      tags: [service]
      summary: Get this OpenAPI document
      responses:
        '200':
          description: The document
          content:
            application/yaml:
              schema: {type: string}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /:
    get:
      operationId: index
      tags: [service]
      summary: List the main endpoints
      responses:
        '200':
          description: The list
          content:
            text/plain:
              schema: {type: string}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: >-
        Required for all paths except /health if the coordinator runs with --api-tokens-file. Tokens marked `read` allow
        GET requests, and tokens marked `admin` allow all requests.
  parameters:
    OperationId:
      name: id
      in: path
      required: true
      description: ID of the operation
      schema: {type: integer, minimum: 1}
    IfNoneMatch:
      {name: If-None-Match, in: header, description: ETag of an earlier response, schema: {type: string}, example: '"41"'}
    Current:
      name: current
      in: query
      description: If true, the response is 503 unless the map provably has every change that is more than 2 s old
      schema: {type: boolean, default: false}
    Serving:
      name: serving
      in: query
      allowEmptyValue: true
      description: If present, the response is 503 while this coordinator is waiting for the rest of its group, or has no leader and withholds its map
      schema: {type: string}
    StreamSince:
      name: since
      in: query
      description: The map version that the client has. If omitted, the first frame is a snapshot
      schema: {type: integer, format: int64, minimum: 0}
      example: 41
    Slot: {name: slot, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 16383}, example: 12182}
    Key:
      name: key
      in: path
      required: true
      description: The bytes of the key. Percent-encode everything that is not plain text, and write a slash as %2F
      schema: {type: string, minLength: 1}
      example: foo
    ShardId: {name: id, in: path, required: true, schema: {type: string}, example: s1}
    NodeId:
      {name: id, in: path, required: true, description: Node ID or agent name, schema: {type: string}, example: a1}
    CoordinatorId:
      {name: id, in: path, required: true, schema: {type: string}, example: c4}
    Limit:
      name: limit
      in: query
      description: Maximum number of events. The most recent events are returned
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    HistorySince:
      name: since
      in: query
      description: Return only events with a higher sequence number
      schema: {type: integer, format: int64, minimum: 0, default: 0}
  requestBodies:
    Promotion:
      required: false
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Promotion'}
          example: {to: a2, timeoutMillis: 2000}
    Voter:
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Voter'}
          example: {id: c4, address: '10.0.0.4:6701'}
    ManagementRequest:
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/ManagementRequest'}
          example: {dryRun: true}
    Drain:
      required: false
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Drain'}
          example: {undo: false, timeoutMillis: 2000}
    Reassign:
      required: false
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Reassign'}
          example: {dryRun: true}
    Declaration:
      required: true
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Declaration'}
          example: {setting: maxclients, value: '20000'}
    Pause:
      required: false
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Pause'}
          example: {forMillis: 600000, reason: new kernel}
    Resume:
      required: false
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Resume'}
          example: {shard: s1}
    Drill:
      required: true
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Drill'}
          example: {fault: hang, node: a2, forMillis: 5000, dryRun: true}
    Operation:
      required: true
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema: {$ref: '#/components/schemas/OperationRequest'}
          example: {kind: move, slots: 0-99, shard: s2, dryRun: true}
    Throttle:
      required: true
      description: At most 65536 bytes; unknown fields are refused
      content:
        application/json:
          schema:
            type: object
            required: [keysPerSecond]
            additionalProperties: false
            properties:
              keysPerSecond: {type: integer, minimum: 0, maximum: 1000000000, description: 'Migration rate. 0 adapts the rate to the spare capacity of the nodes, and the maximum value means full speed'}
          example: {keysPerSecond: 1000}
  responses:
    Problem:
      description: The request was refused or has failed
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:slotkeeper:problem:unknown-shard
            title: Unknown shard
            status: 404
            detail: there is no shard 's9'; see /v1/shards
            code: UNKNOWN_SHARD
            instance: /v1/shards/s9
  schemas:
    Version:
      type: integer
      format: int64
      minimum: 0
      description: Version of the slot map. Increases by one with every change
    NodeRef:
      type: object
      required: [id, host, port, zone]
      properties:
        id: {type: string, pattern: '^[0-9a-f]{40}$'}
        host: {type: string}
        port: {type: integer, minimum: 1, maximum: 65535}
        zone: {type: string, description: Failure domain; empty when unknown}
        down:
          type: boolean
          description: In the slot map, true if the node is down, hung or unreachable. Absent otherwise
        outside:
          type: object
          description: The address at which outside clients reach the node, if it differs from the node's own address
          required: [host, port]
          properties:
            host: {type: string}
            port: {type: integer, minimum: 1, maximum: 65535}
      example: {id: 07c37dfeb235213a872192d90877d0cd55635b91, host: 10.0.0.1, port: 6379, zone: a}
    SlotRanges:
      type: array
      description: The first and last slot of each range, in ascending order
      items:
        type: array
        minItems: 2
        maxItems: 2
        items: {type: integer, minimum: 0, maximum: 16383}
      example: [[0, 5460]]
    ShardState: {type: string, enum: [forming, active, failing-over, switching-over, lost, observed, releasing]}
    ShardMode:
      type: string
      enum: [standalone]
      description: Present only for a group of servers without cluster mode. Its ID is the group's name, and it has no slots
    Acks:
      type: integer
      minimum: 1
      description: The number to pass to WAIT to confirm a write. Present only if the shard protects confirmed writes
    InSync:
      type: array
      description: The node IDs of the replicas in the in-sync set. Present only together with acks
      items: {type: string, pattern: '^[0-9a-f]{40}$'}
    Current:
      type: object
      description: The answer to a WebSocket ping with the payload "current N", if the coordinator's map is current
      required: [type, version, ping]
      properties:
        type: {type: string, enum: [current]}
        version: {$ref: '#/components/schemas/Version'}
        ping: {type: integer, format: int64, minimum: 0, description: The N of the ping}
      example: {type: current, version: 41, ping: 7}
    Shard:
      type: object
      required: [id, epoch, slots, state, primary, replicas]
      properties:
        id: {type: string}
        epoch: {type: integer, format: int64, minimum: 0}
        mode: {$ref: '#/components/schemas/ShardMode'}
        slots: {$ref: '#/components/schemas/SlotRanges'}
        state: {$ref: '#/components/schemas/ShardState'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        replicas: {type: array, items: {$ref: '#/components/schemas/NodeRef'}}
        acks: {$ref: '#/components/schemas/Acks'}
        inSync: {$ref: '#/components/schemas/InSync'}
    Snapshot:
      type: object
      required: [type, version, shards, migrations]
      properties:
        type: {const: snapshot}
        version: {$ref: '#/components/schemas/Version'}
        shards: {type: array, items: {$ref: '#/components/schemas/Shard'}}
        migrations: {$ref: '#/components/schemas/Migrations'}
      example: {type: snapshot, version: 0, shards: [], migrations: []}
    Migrations:
      type: array
      items:
        type: object
        required: [from, to, slots]
        properties:
          from: {type: string, description: The shard that owns the slots}
          to: {type: string}
          slots: {type: array, items: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}}
    Change:
      type: object
      required: [type, version, cause, shards, removedShards]
      properties:
        type: {const: change}
        version: {$ref: '#/components/schemas/Version'}
        cause: {type: string, description: Stable reason code}
        shards:
          type: array
          description: The changed shards. Each entry completely replaces the shard with the same ID
          items: {$ref: '#/components/schemas/Shard'}
        migrations: {$ref: '#/components/schemas/Migrations'}
        removedShards: {type: array, items: {type: string}}
      example: {type: change, version: 42, cause: PRIMARY_CRASHED, shards: [], removedShards: []}
    Location:
      type: object
      required: [slot, shard, version, primary, replicas]
      properties:
        slot: {type: integer, minimum: 0, maximum: 16383}
        shard: {type: string}
        version: {$ref: '#/components/schemas/Version'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        replicas: {type: array, items: {$ref: '#/components/schemas/NodeRef'}}
        acks: {$ref: '#/components/schemas/Acks'}
        inSync: {$ref: '#/components/schemas/InSync'}
    ShardStatus:
      type: object
      required: [id, epoch, slots, state, primary, replicas, slotCount, refusal, maxLagBytes, leaseMillis, silenceMillis, findings]
      properties:
        id: {type: string}
        epoch: {type: integer, format: int64, minimum: 0}
        mode: {$ref: '#/components/schemas/ShardMode'}
        slots: {$ref: '#/components/schemas/SlotRanges'}
        state: {$ref: '#/components/schemas/ShardState'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        replicas: {type: array, items: {$ref: '#/components/schemas/NodeRef'}}
        acks: {$ref: '#/components/schemas/Acks'}
        inSync: {$ref: '#/components/schemas/InSync'}
        slotCount: {type: integer, minimum: 0, maximum: 16384}
        refusal: {type: string, description: Why a write to this shard would be refused or get no reply now; empty if the shard is serving}
        maxLagBytes: {type: integer, format: int64, minimum: -1, description: Largest replication lag among the replicas; -1 if unknown}
        leaseMillis: {type: integer, format: int64, minimum: -1, description: How long the primary may accept writes without a lease renewal. Exceeds the configured lease if renewals arrive late; -1 if unknown}
        silenceMillis: {type: integer, format: int64, minimum: -1, description: 'Time from the last heartbeat until the primary is replaced, if its host becomes unreachable; -1 if unknown'}
        syncsEveryWrite:
          type: object
          description: With confirmed writes, the nodes whose files can be proof after a restart, by ID. True if that also holds after a crash
          additionalProperties: {type: boolean}
        findings:
          type: array
          description: Diagnosed problems, most urgent first
          items:
            type: object
            required: [code, text]
            properties:
              code: {type: string}
              text: {type: string}
    Shards:
      type: object
      required: [version, shards]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        shards: {type: array, items: {$ref: '#/components/schemas/ShardStatus'}}
    NodeStatus:
      type: object
      description: A null field is unknown, because no heartbeat has arrived for the node or the node does not respond
      required: [id, host, port, zone, agent, shard, role, process, agentAlive, membership, reportAgeMillis, lagBytes,
        drained, serverVersion, offset, keys, linkUp, load, problem, problemText, note]
      properties:
        id: {type: [string, 'null'], pattern: '^[0-9a-f]{40}$'}
        host: {type: [string, 'null']}
        port: {type: [integer, 'null'], minimum: 1, maximum: 65535}
        zone: {type: string}
        agent: {type: string}
        shard: {type: [string, 'null']}
        role: {type: string, enum: [primary, replica, spare, unusable]}
        process: {type: string, enum: [unknown, up, loading, gone, silent, busy, hung]}
        agentAlive: {type: boolean}
        membership:
          type: string
          enum: [joined, left, unknown]
          description: The agent's membership as this coordinator sees it; unknown if it has not been a member since the coordinator started
        reportAgeMillis: {type: integer, format: int64, minimum: -1, description: Age of the latest heartbeat; -1 if none has arrived}
        lagBytes: {type: integer, format: int64, minimum: -1, description: Replication lag; -1 if unknown}
        group: {type: string, description: Name of the node's group; omitted in cluster mode}
        sentinels:
          type: array
          description: The host:port of each Sentinel that watches the node; omitted in cluster mode
          items: {type: string}
        inSync: {type: boolean, description: Whether the replica is in the in-sync set. Present only if its shard protects confirmed writes}
        priority: {type: integer, minimum: 0, description: 'Promotion priority. A lower number is preferred, and 0 is never promoted automatically'}
        drained: {type: boolean, description: 'The node is drained for a restart, and is not promoted until then'}
        removed: {type: boolean, description: 'The spare was removed from its shard, and is used again only by a request that names it'}
        serverVersion: {type: [string, 'null']}
        engine: {type: string, enum: [redis, valkey], description: Absent until the agent has reported it}
        offset: {type: [integer, 'null'], format: int64}
        keys: {type: [integer, 'null'], format: int64}
        linkUp: {type: [boolean, 'null']}
        runId: {type: [string, 'null'], description: The server's run ID; it changes with every restart}
        synced: {type: boolean, description: 'The node is up and usable; a replica also has all data and a link to its primary'}
        load: {$ref: '#/components/schemas/Load'}
        problem: {type: string, description: Why the node cannot be used; NONE if it can be used}
        problemText: {type: string}
        note: {type: string}
    Nodes:
      type: object
      required: [nodes]
      properties:
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeStatus'}}
    HistoryEntry:
      type: object
      required: [sequence, at, atMillis, version, shard, event, code, severity, text, figures]
      properties:
        sequence: {type: integer, format: int64, minimum: 1}
        at: {type: string, format: date-time}
        atMillis: {type: integer, format: int64}
        version: {$ref: '#/components/schemas/Version'}
        shard: {type: string, description: Empty if the event concerns a node or the whole cluster}
        event: {type: string}
        code: {type: string, description: Stable reason code. docs/troubleshooting.md has an entry for each code}
        severity:
          type: string
          enum: [routine, info, warning, critical]
          description: >-
            How much attention the event needs, derived from its code. routine is bookkeeping in a healthy cluster. info
            is a requested change, a completed repair or a recovery. warning means that redundancy is reduced or that the
            operator may have to act. critical means that a shard has lost its primary, cannot accept writes, or may
            have lost data.
        text: {type: string}
        figures:
          type: object
          description: Measurements by name, e.g. detectMicros. estimatedLossBytes is the replication lag before a failover, and no bound
          additionalProperties: {type: integer, format: int64}
        loss:
          type: string
          description: >-
            The writes that a promotion has lost: none, unknown, a number, or a number after "at least" or "at most". The loss
            of a failover is unknown until its former primary reports it.
        corrects: {type: integer, format: int64, description: The sequence number of the failover whose loss this event reports}
    History:
      type: object
      required: [history]
      properties:
        history: {type: array, items: {$ref: '#/components/schemas/HistoryEntry'}}
    Operations:
      type: object
      required: [operations]
      properties:
        operations: {type: array, items: {$ref: '#/components/schemas/Operation'}}
      example: {operations: []}
    Operation:
      type: object
      required: [id, kind, state, code, text, reason, waitingFor, shard, startedAt, endedAt, progress, nodes, moves]
      properties:
        warnings: {$ref: '#/components/schemas/Warnings'}
        id: {type: integer, minimum: 1}
        kind: {type: string, enum: [move, rebalance, add-shard, drain-shard, remove-shard, add-replica, remove-replica, forget-node, revert]}
        by: {const: memory, description: Present only for a rebalance by memory}
        state: {type: string, enum: [queued, running, paused, aborting, done, aborted]}
        code: {type: string, description: Stable reason code of the last state change}
        text: {type: string, description: Description of the operation}
        reason: {type: string, description: Why the operation is in this state; may be empty}
        waitingFor: {type: string, description: What prevents the operation from continuing or completing; may be empty}
        shard: {type: string, description: The shard that the operation concerns; may be empty}
        startedAt: {type: string, format: date-time}
        endedAt: {type: [string, 'null'], format: date-time}
        keysPerSecond: {type: integer, minimum: 0, maximum: 1000000000}
        bigKeyBytes: {type: integer, minimum: 1024}
        bigKeys: {type: string, enum: [last, skip, abort]}
        progress: {$ref: '#/components/schemas/Progress'}
        nodes: {$ref: '#/components/schemas/OperationNodes'}
        moves: {$ref: '#/components/schemas/Moves'}
    Progress:
      type: object
      required: [slots, slotsDone, slotsOpen, slotsWaiting, slotsSkipped, keys, bytes, keysTotal, keysPerSecond, bytesPerSecond, etaMillis]
      properties:
        slots: {type: integer, description: Total number of slots that the operation migrates}
        slotsDone: {type: integer}
        slotsOpen: {type: integer}
        slotsWaiting: {type: integer}
        slotsSkipped: {type: integer, description: Slots that are not migrated because they contain a big key}
        keys: {type: integer, description: Keys migrated so far}
        bytes: {type: integer, description: Size of the keys migrated so far}
        keysTotal: {type: integer, description: 'Keys in all slots to migrate, estimated from the key counts of the nodes'}
        keysPerSecond: {type: integer, description: Average over the last ten seconds}
        bytesPerSecond: {type: integer, description: Average over the last ten seconds}
        etaMillis: {type: [integer, 'null'], description: Estimated time to completion at the current rate; null if unknown}
    OperationNodes:
      type: array
      description: The nodes that form a new shard, join a shard, or leave; empty for the other kinds of operation
      items:
        type: object
        required: [id, agent, host, port]
        properties:
          id: {type: string, pattern: '^[0-9a-f]{40}$'}
          agent: {type: string}
          host: {type: string}
          port: {type: integer}
    Moves:
      type: array
      items:
        type: object
        required: [from, to, count, slots]
        properties:
          from: {type: string}
          to: {type: string}
          count: {type: integer, minimum: 1}
          slots: {type: array, items: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}}
    WeighedMoves:
      type: array
      items:
        type: object
        required: [from, to, count, slots, keys, bytes, biggestKeyBytes, bigKeySlots, targetMemoryLeft]
        properties:
          from: {type: string}
          to: {type: string}
          count: {type: integer, minimum: 1}
          slots: {type: array, items: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}}
          keys: {type: [integer, 'null'], description: Current number of keys in the slots; null if no node reported it within 6 s}
          bytes: {type: [integer, 'null'], description: Memory used by these keys}
          biggestKeyBytes: {type: [integer, 'null'], description: Memory used by the largest key}
          bigKeySlots:
            type: array
            items: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}
            description: Slots that contain a key larger than bigKeyBytes
          targetMemoryLeft:
            type: [integer, 'null']
            description: Bytes that the target can accept before it evicts keys or refuses writes; null if it has no maxmemory
    Plan:
      type: object
      required: [dryRun, kind, text, shard, slots, nodes, moves, problems]
      properties:
        dryRun: {const: true}
        warnings: {$ref: '#/components/schemas/Warnings'}
        kind: {type: string}
        text: {type: string}
        shard: {type: string}
        slots: {type: integer}
        nodes: {$ref: '#/components/schemas/OperationNodes'}
        by: {const: memory, description: Present only for a rebalance by memory}
        memory: {$ref: '#/components/schemas/MemoryBalance'}
        moves: {$ref: '#/components/schemas/WeighedMoves'}
        problems:
          type: array
          description: Problems that would stop the operation
          items:
            type: object
            required: [code, shard, text]
            properties:
              code: {type: string}
              shard: {type: string}
              text: {type: string}
    MemoryBalance:
      type: object
      description: The effect of a rebalance by memory. Sizes are the measured memory usage of keys.
      required: [bytesToMove, toleranceBytes, shards, oversizedSlots]
      properties:
        bytesToMove: {type: integer, format: int64}
        toleranceBytes: {type: integer, format: int64, description: Slots move only if some shard changes by more than this}
        shards:
          type: array
          items:
            type: object
            required: [shard, weight, bytesBefore, bytesAfter, slotsBefore, slotsAfter, limitedByMaxmemory, method]
            properties:
              shard: {type: string}
              weight: {type: number}
              bytesBefore: {type: integer, format: int64}
              bytesAfter: {type: integer, format: int64}
              slotsBefore: {type: integer}
              slotsAfter: {type: integer}
              limitedByMaxmemory: {type: boolean, description: Whether the shard lacks the free memory for its share}
              method: {type: [string, 'null'], description: 'slot-stats, scan or sample; null for a drained shard'}
        oversizedSlots:
          type: array
          description: The slots that are too large to help, the largest first
          items:
            type: object
            required: [slot, shard, bytes]
            properties:
              slot: {type: integer, minimum: 0, maximum: 16383}
              shard: {type: string, description: The owner after the rebalance}
              bytes: {type: integer, format: int64}
    OperationAnswer:
      oneOf:
        - $ref: '#/components/schemas/Operation'
        - $ref: '#/components/schemas/Plan'
    OperationRequest:
      type: object
      required: [kind]
      additionalProperties: false
      properties:
        kind: {type: string, enum: [move, rebalance, add-shard, drain-shard, remove-shard, add-replica, remove-replica, forget-node]}
        slots: {type: string, description: 'Slots and slot ranges, for the kind move', example: '7,100-199'}
        shard:
          type: string
          description: >-
            For move, the target shard. For drain-shard and remove-shard, the shard that gives up its slots. For
            add-replica, the shard that gets the replica; the default is the shard with the fewest replicas.
        nodes:
          type: array
          items: {type: string}
          description: >-
            Agent names or node IDs. For add-shard and add-replica, the spare nodes to use; the default is any spare
            that was not removed earlier. For remove-replica, the replicas to remove. For forget-node, replicas or
            spares whose agents have stopped sending heartbeats.
        by:
          type: string
          enum: [slots, memory]
          description: What a rebalance evens out; the default is slots. With memory, the response can take a minute.
        placement: {type: string, enum: [balanced, ring, merged]}
        weights: {type: object, additionalProperties: {type: number}}
        keysPerSecond: {type: integer, minimum: 0, maximum: 1000000000}
        bigKeyBytes: {type: integer, minimum: 1024}
        bigKeys: {type: string, enum: [last, skip, abort]}
        dryRun: {type: boolean}
    SlotContent:
      type: object
      required: [slot, shard, keys, bytes, biggestKeyBytes]
      properties:
        slot: {type: integer, minimum: 0, maximum: 16383}
        shard: {type: string}
        keys: {type: [integer, 'null'], format: int64, description: Null if no node of the shard reported the count in time}
        bytes: {type: [integer, 'null'], format: int64}
        biggestKeyBytes: {type: [integer, 'null'], format: int64}
      example: {slot: 12182, shard: s3, keys: 7, bytes: 1240, biggestKeyBytes: 312}
    Load:
      type: [object, 'null']
      description: The load of the node, which its agent reports every two seconds; null if there is no recent report
      properties:
        memoryBytes: {type: [integer, 'null'], format: int64}
        memoryLimitBytes: {type: [integer, 'null'], format: int64, description: Memory limit; 0 if there is none}
        clients: {type: [integer, 'null'], format: int64, description: Number of client connections}
        operationsPerSecond: {type: [integer, 'null'], format: int64}
        evictionsPerSecond: {type: [integer, 'null'], format: int64}
        cpuMicrosPerSecond: {type: [integer, 'null'], format: int64}
        slowestAnswerMicros: {type: [integer, 'null'], format: int64, description: The slowest response time of the node that its agent measured}
    Trends:
      type: object
      required: [fromMillis, stepMillis, figures]
      properties:
        fromMillis: {type: integer, format: int64, description: 'Start of the first step, in milliseconds since 1970'}
        stepMillis: {type: integer}
        figures:
          type: object
          description: One array per metric, oldest value first; null for unknown values
          required: [failovers, lagBytes, memoryBytes, keys, operationsPerSecond, clients, leaderDelayMillis]
          additionalProperties: {type: array, items: {type: [integer, 'null'], format: int64}}
    Coordinators:
      type: array
      description: The coordinators of the group
      items:
        type: object
        required: [id, present, url]
        properties:
          id: {type: string}
          present: {type: boolean, description: Whether the coordinator is currently a member of the cluster}
          url: {type: [string, 'null'], description: URL of the coordinator's HTTP interface; null if it has not announced one}
    Group:
      type: object
      required: [coordinators]
      properties:
        coordinators:
          type: array
          items:
            type: object
            required: [id, address, votes, leads]
            properties:
              id: {type: string}
              address: {type: string, description: Raft address as host:port}
              votes: {type: boolean, description: 'True if the coordinator is a voter, false if it is waiting to be added'}
              present: {type: boolean, description: False if this coordinator cannot reach that voter}
              leads: {type: boolean}
      example: {coordinators: [{id: c1, address: '10.0.0.1:6701', votes: true, leads: true}]}
    Voter:
      type: object
      required: [id, address]
      additionalProperties: false
      properties:
        id: {type: string}
        address: {type: string, description: Raft address as host:port}
    GroupChanged:
      type: object
      required: [id, text]
      properties:
        id: {type: string}
        text: {type: string}
      example: {id: c4, text: 'c4 is now a voter. The group has 5 members: c1, c2, c3, c4, c5.'}
    Standby:
      type: object
      required: [secondSite, ready, maxLagBytes, problems]
      properties:
        secondSite: {type: string, description: The zone that is the second site; empty if there is none}
        ready: {type: boolean, description: Whether the site could take over now}
        maxLagBytes: {type: integer, format: int64}
        problems: {type: array, items: {type: string}, description: The first reasons why it could not}
    Site:
      type: object
      required: [id, site, role, leads, otherRole, generation, twoGroups, operationInProgress, standby, shards]
      properties:
        id: {type: string}
        site: {type: string, description: The setting standby-site of this coordinator}
        role: {type: string, enum: [active, retired, standby]}
        leads: {type: boolean, description: Whether it is the Raft leader of its site}
        otherRole: {type: [string, 'null'], description: "The role of the other site's coordinators, if they are in contact"}
        generation: {type: integer, format: int64, description: Grows with each change of the active coordinators}
        twoGroups: {type: boolean, description: Whether each site has coordinators}
        operationInProgress: {type: boolean}
        standby: {$ref: '#/components/schemas/Standby'}
        shards:
          type: array
          items:
            type: object
            required: [id, primary, primaryReachable, primaryReportAgeMillis, successor, lagBytes, problem]
            properties:
              id: {type: string}
              primary: {type: string, description: The name of its agent}
              primaryReachable: {type: boolean}
              primaryReportAgeMillis: {type: integer, format: int64}
              successor: {type: [string, 'null'], description: "The agent of the site's most current node"}
              lagBytes: {type: integer, format: int64, description: -1 if unknown}
              problem: {type: [string, 'null']}
    Status:
      type: object
      required: [id, leader, clusterId, version, mode, ready, phase, text, pauses, warnings, nodes, shards, access, coordinators]
      properties:
        group: {type: string, description: The group that the request names}
        standby: {$ref: '#/components/schemas/Standby'}
        access: {type: string, enum: [read, admin], description: Access level of the caller}
        coordinators: {$ref: '#/components/schemas/Coordinators'}
        id: {type: string, description: ID of the responding coordinator}
        leader: {type: [string, 'null'], description: ID of the leader; null while there is none}
        clusterId: {type: string}
        clusterName: {type: string, description: Display name of the cluster; omitted if no name is configured}
        insecure: {type: boolean, description: Present if this coordinator uses --insecure to run without certificates or tokens}
        version: {$ref: '#/components/schemas/Version'}
        mode: {type: string, enum: [cluster, standalone], description: Whether the coordinators manage a cluster or groups}
        ready: {type: boolean}
        phase: {type: string, enum: [electing, gathering, forming, active, degraded, waiting, observing, taking-over, handing-back]}
        text: {type: string}
        pauses:
          type: array
          description: Maintenance pauses
          items:
            type: object
            required: [shard, leftMillis, reason]
            properties:
              shard: {type: [string, 'null'], description: Null if the pause applies to all shards}
              leftMillis: {type: integer, format: int64, minimum: 0}
              reason: {type: string}
        warnings: {$ref: '#/components/schemas/Warnings'}
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeStatus'}}
        shards: {type: array, items: {$ref: '#/components/schemas/ShardStatus'}}
    Promotion:
      type: object
      additionalProperties: false
      properties:
        to: {type: string, minLength: 1, description: 'Node ID or agent name of the replica. If omitted, the best replica is chosen'}
        epoch: {type: integer, format: int64, description: Refuse the request unless the shard still has this epoch from a dry run}
        timeoutMillis:
          type: integer
          minimum: 100
          maximum: 60000
          default: 2000
          description: For a switchover, how long writes may stay paused before the switchover is rolled back
        dryRun: {type: boolean, default: false, description: Only report which replica would be promoted and the estimated data loss}
        zone: {type: string, minLength: 1, description: Zone of the replica to promote. Cannot be combined with to}
        force:
          type: boolean
          default: false
          description: For a failover, accept that confirmed writes may be lost, or that a standby's primary may still be running
      example: {to: a2, timeoutMillis: 2000}
    ZoneSwitchover:
      type: object
      additionalProperties: false
      required: [zone]
      properties:
        zone: {type: string, minLength: 1}
        timeoutMillis: {type: integer, minimum: 100, maximum: 60000, default: 2000, description: The longest write pause of each shard}
        dryRun: {type: boolean, default: false, description: Only report which replicas would be promoted}
      example: {zone: a}
    ZoneSwitched:
      type: object
      required: [zone, complete, shards]
      properties:
        zone: {type: string}
        complete: {type: boolean, description: No shard was refused}
        shards:
          type: array
          items:
            type: object
            required: [shard, outcome]
            properties:
              shard: {type: string}
              outcome: {type: string, enum: [switched, already, refused]}
              result:
                anyOf:
                  - {$ref: '#/components/schemas/Promoted'}
                  - {$ref: '#/components/schemas/PlannedPromotion'}
              code: {$ref: '#/components/schemas/Code'}
              detail: {type: string}
    Drain:
      type: object
      additionalProperties: false
      properties:
        undo: {type: boolean, default: false, description: 'Undo the drain, so that the node may be promoted again without a restart'}
        timeoutMillis:
          type: integer
          minimum: 100
          maximum: 60000
          default: 2000
          description: How long the writes of a primary may stay paused before the drain is rolled back
        dryRun: {type: boolean, default: false, description: Only check whether the node can be drained}
        exclusive: {type: boolean, default: false, description: Refuse with NODE_DRAINED if any node of the shard is already drained}
      example: {undo: false, timeoutMillis: 2000}
    Reassign:
      type: object
      additionalProperties: false
      properties:
        dryRun: {type: boolean, default: false, description: Only report which shards would get the slots}
      example: {dryRun: true}
    Declaration:
      type: object
      additionalProperties: false
      description: Names one user, setting or function library, and either gives its rules, value or code, or removes it
      properties:
        user: {type: string, minLength: 1, maxLength: 64}
        rules: {type: string, maxLength: 8000, description: 'Rules as for ACL SETUSER, with each password written as # and its SHA-256. An omitted part (state, passwords or permissions) keeps its managed value, or else the value on the nodes. The rule reset discards all previous values'}
        keepPasswords: {type: boolean, default: false, description: Keep the existing passwords valid in addition to the new ones}
        setting: {type: string, minLength: 1, maxLength: 64}
        value: {type: string}
        function: {type: string, minLength: 1, maxLength: 64, description: Name of a function library}
        code: {type: string, maxLength: 32000, description: 'Library code as for FUNCTION LOAD, with the same name in its first line'}
        group: {type: string, description: 'Changes only this group. Default: the group of the token, or else all nodes'}
        remove: {type: boolean, default: false}
        force: {type: boolean, default: false, description: Apply a setting even if nodes would evict keys or refuse writes}
      example: {setting: maxclients, value: '20000'}
    Declared:
      type: object
      required: [revision, users, settings, functions]
      properties:
        revision: {type: integer, format: int64, minimum: 0, description: Increases by one with every change}
        group: {type: string, description: The group whose entries these are; omitted if they are those of all nodes}
        hasOwnEntries: {type: boolean, description: Whether that group has entries of its own}
        users:
          type: array
          items:
            type: object
            required: [name, rules, passwords]
            properties:
              name: {type: string}
              rules: {type: string}
              passwords: {type: integer, minimum: 0}
        settings:
          type: array
          items:
            type: object
            required: [name, value]
            properties:
              name: {type: string}
              value: {type: string}
        functions:
          type: array
          items:
            type: object
            required: [name, code]
            properties:
              name: {type: string}
              code: {type: string}
      example: {revision: 2, users: [{name: app, rules: 'on ~app:* +@all', passwords: 1}], settings: [{name: maxclients, value: '20000'}], functions: []}
    Pause:
      type: object
      additionalProperties: false
      properties:
        shard: {type: string, minLength: 1, description: 'Shard ID. If omitted, the pause applies to all shards'}
        forMillis: {type: integer, minimum: 1000, maximum: 86400000, default: 600000}
        reason: {type: string, minLength: 1, maxLength: 200}
      example: {forMillis: 600000, reason: new kernel}
    Resume:
      type: object
      additionalProperties: false
      properties:
        shard: {type: string, minLength: 1, description: 'Shard ID. If omitted, the cluster-wide pause is ended'}
      example: {shard: s1}
    Upkept:
      type: object
      required: [shard, node, leftMillis, text]
      properties:
        shard: {type: [string, 'null'], description: 'Null if the result concerns all shards, or a node that is in no shard'}
        node: {type: [string, 'null'], pattern: '^[0-9a-f]{40}$', description: ID of the drained node}
        leftMillis: {type: integer, format: int64, minimum: 0, description: Remaining time of a pause}
        text: {type: string}
      example: {shard: null, node: null, leftMillis: 600000, text: Automatic failovers and repairs of all shards are paused.}
    Warnings:
      type: array
      description: Problems that cause no harm yet, but would after the next change of a primary or of slot ownership
      items:
        type: object
        required: [code, text]
        properties:
          code: {type: string, example: USERS_DIFFER}
          text: {type: string}
    Promoted:
      type: object
      required: [version, primary, tookMillis, blockedMillis]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        tookMillis: {type: number, minimum: 0}
        blockedMillis: {type: number, minimum: 0, description: How long writes were paused; 0 for a failover}
        loss: {type: string, description: 'The data loss, described in one sentence'}
        warnings: {$ref: '#/components/schemas/Warnings'}
      example:
        version: 43
        primary: {id: 07c37dfeb235213a872192d90877d0cd55635b91, host: 10.0.0.2, port: 6379, zone: b}
        tookMillis: 9.871
        blockedMillis: 6.02
        loss: No acknowledged write is lost.
    PlannedPromotion:
      type: object
      required: [dryRun, version, primary, loss]
      properties:
        dryRun: {type: boolean, enum: [true]}
        version: {$ref: '#/components/schemas/Version'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        epoch: {type: integer, format: int64, description: The shard's epoch. Send it with the request that confirms this plan}
        loss: {type: string, description: 'The estimated data loss, described in one sentence'}
      example:
        dryRun: true
        version: 42
        primary: {id: 07c37dfeb235213a872192d90877d0cd55635b91, host: 10.0.0.2, port: 6379, zone: b}
        loss: The replica had all writes up to the primary's last heartbeat.
    Placement:
      type: object
      required: [version, losses]
      properties:
        version: {type: integer, minimum: 0}
        losses:
          type: array
          items:
            type: object
            required: [domain, name, survived, shards]
            properties:
              domain: {type: string, enum: [zone, host]}
              name: {type: string}
              survived: {type: boolean, description: Whether every shard would keep serving}
              shards:
                type: array
                items:
                  type: object
                  required: [shard, effect, left, down]
                  properties:
                    shard: {type: string}
                    effect: {type: string, enum: [untouched, loses-replicas, fails-over, lost]}
                    left: {type: array, items: {type: string}, description: 'The nodes that would remain, as host:port'}
                    down: {type: array, items: {type: string}, description: Nodes outside this zone or host that are already down or out of sync}
      example:
        version: 41
        losses:
          - domain: zone
            name: a
            survived: true
            shards: [{shard: s1, effect: fails-over, left: ['10.0.0.2:6379'], down: []}]
    ManagementRequest:
      type: object
      additionalProperties: false
      properties:
        dryRun: {type: boolean, default: false, description: Only report what would be done}
        group:
          type: string
          pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$'
          description: The group to adopt or release. Optional if the request applies to only one group
    ManagementResult:
      type: object
      required: [wish, dryRun, text]
      properties:
        wish: {type: string, enum: [observe, adopt, release]}
        dryRun: {type: boolean}
        text: {type: string, description: 'The actions taken, listed by shard or by node'}
      example:
        wish: adopt
        dryRun: true
        text: 'Slotkeeper would adopt the following shards; s1: slots 0-16383, primary 10.0.0.1:6379, replica 10.0.0.2:6379.'
    Backup:
      type: object
      required: [cluster, version, backup]
      properties:
        cluster: {type: string, description: ID of the cluster}
        version: {type: integer, format: int64, description: Version of the slot map in the backup}
        backup: {type: string, contentEncoding: base64}
      example: {cluster: 0d6cf0b1, version: 41, backup: U0xPVFNOQVA=}
    Drill:
      type: object
      required: [fault]
      additionalProperties: false
      properties:
        fault: {$ref: '#/components/schemas/Fault'}
        node: {type: string, description: 'Node ID or agent name, for the faults crash, hang and kill-agent'}
        shard: {type: string, description: 'Shard ID, for the fault switchover'}
        forMillis:
          type: integer
          minimum: 100
          maximum: 60000
          default: 5000
          description: How long the node hangs. The agent ends the hang even if other processes die in the meantime
        dryRun: {type: boolean, default: false, description: Only check whether the drill would be accepted}
    DrillBegun:
      type: object
      required: [fault, text, dryRun]
      properties:
        fault: {$ref: '#/components/schemas/Fault'}
        text: {type: string}
        dryRun: {type: boolean}
      example:
        fault: crash
        text: 'A drill was requested: the process of node a1, the primary 10.0.0.1:6379 of shard s1, is killed.'
        dryRun: false
    Fault:
      type: string
      enum: [crash, hang, kill-agent, switchover, hand-over, kill-leader]
    Live:
      type: object
      required: [status]
      properties:
        status: {const: live}
      example: {status: live}
    Ready:
      type: object
      required: [status, text]
      properties:
        status: {const: ready}
        text: {type: string}
      example: {status: ready, text: All shards serve.}
    Problem:
      type: object
      description: A problem document as defined in RFC 9457
      required: [type, title, status, detail, code, instance]
      properties:
        type: {type: string, format: uri}
        title: {type: string}
        status: {type: integer, minimum: 400, maximum: 599}
        detail: {type: string}
        code: {$ref: '#/components/schemas/Code'}
        instance: {type: string, format: uri-reference}
    Code:
      type: string
      description: Stable error code
      enum:
        - INVALID_PARAMETER
        - INVALID_REQUEST
        - UNKNOWN_FIELD
        - MALFORMED_JSON
        - MALFORMED_URL
        - UNSUPPORTED_SUBPROTOCOL
        - TOKEN_REQUIRED
        - ADMIN_TOKEN_REQUIRED
        - CROSS_ORIGIN
        - UNKNOWN_PATH
        - UNKNOWN_SLOT
        - SLOT_NOT_ASSIGNED
        - METHOD_NOT_ALLOWED
        - SITE_NOT_READY
        - BODY_TOO_LARGE
        - UNSUPPORTED_MEDIA_TYPE
        - UPGRADE_REQUIRED
        - INTERNAL_ERROR
        - NOT_READY
        - UNKNOWN_SHARD
        - UNKNOWN_NODE
        - NOT_A_REPLICA
        - ALREADY_PRIMARY
        - REPLICA_NOT_IN_SYNC
        - REPLICA_DOWN
        - NODE_DRAINED
        - NO_ELIGIBLE_REPLICA
        - PRIMARY_DOWN
        - PRIMARY_NOT_FENCED
        - CONFIRMED_WRITES_AT_RISK
        - OPERATION_IN_PROGRESS
        - CLUSTER_NOT_FORMED
        - UNKNOWN_OPERATION
        - UNKNOWN_RECORD
        - WRONG_STATE
        - NOTHING_TO_DO
        - NOT_ENOUGH_NODES
        - NODE_NOT_REGISTERED
        - NODE_IN_USE
        - NODE_IS_PRIMARY
        - NODE_ALIVE
        - BAD_WEIGHT
        - SHARD_LOST
        - SHARD_FORMING
        - LAST_SHARD
        - SLOT_NOT_OWNED
        - SLOTS_WITHOUT_OWNER
        - NOT_ENOUGH_MEMORY
        - MEMORY_NOT_MEASURED
        - NOT_IN_CHARGE
        - ALREADY_IN_CHARGE
        - ADOPTION_REFUSED
        - SENTINELS_ACTIVE
        - NO_SLOTS
        - CLUSTER_NOT_HEALTHY
        - DECLARATION_REFUSED
        - AGENT_USER
        - UNKNOWN_COORDINATOR
        - COORDINATOR_NOT_READY
        - MAJORITY_AWAY
        - DRILL_NOT_ALLOWED
        - DRILL_NOT_POSSIBLE
        - TIMED_OUT
        - OUTCOME_UNKNOWN
        - NOT_LEADER
