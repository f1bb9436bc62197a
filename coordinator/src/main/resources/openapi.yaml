openapi: 3.1.0
info:
  title: Slotkeeper coordinator
  version: '1'
  summary: The slot map of a Redis Cluster, its changes, and planned or forced promotions.
  description: >-
    Any coordinator answers reads. Errors are RFC 9457 problem documents whose code is stable. Frames, the event bus and
    the TCP bridge are described in docs/protocol.md. Later releases may add fields to any response, so clients must
    ignore fields that they do not know. Request bodies with unknown fields are rejected.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:8080
security:
  - {}
  - token: []
tags:
  - {name: slots, description: Where things are}
  - {name: cluster, description: How things are}
  - {name: service, description: The coordinator itself}
paths:
  /v1/slots:
    get:
      operationId: getSlots
      tags: [slots]
      summary: The whole slot map as a snapshot frame
      parameters:
        - $ref: '#/components/parameters/IfNoneMatch'
      responses:
        '200':
          description: The snapshot frame; ETag is its version in quotes
          headers:
            ETag: {schema: {type: string}, example: '"41"'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Snapshot'}
        '304': {description: The map is still at the version of If-None-Match}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /v1/slots/stream:
    get:
      operationId: streamSlots
      tags: [slots]
      summary: WebSocket of change frames (subprotocol slotkeeper.v1.json)
      parameters:
        - $ref: '#/components/parameters/StreamSince'
      responses:
        '101': {description: 'Switched to WebSocket; frames are Snapshot and Change'}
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
      summary: The shard that serves a slot
      parameters:
        - $ref: '#/components/parameters/Slot'
      responses:
        '200':
          description: The location
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Location'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /v1/slots/{slot}/content:
    get:
      operationId: getSlotContent
      tags: [slots]
      summary: How many keys a slot holds, and how large they are
      description: Counted when it is asked for, by a replica if there is one.
      parameters:
        - $ref: '#/components/parameters/Slot'
      responses:
        '200':
          description: What the slot holds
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
      summary: The slot and shard of a key
      parameters:
        - $ref: '#/components/parameters/Key'
      responses:
        '200':
          description: The location
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Location'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Problem'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /v1/shards:
    get:
      operationId: getShards
      tags: [cluster]
      summary: All shards with their diagnoses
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
      summary: One shard with its diagnoses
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
      summary: Promote a replica at once
      parameters:
        - $ref: '#/components/parameters/ShardId'
      requestBody: {$ref: '#/components/requestBodies/Promotion'}
      responses:
        '200':
          description: The new primary is active; or, with dryRun, who would be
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
          description: The new primary is active; or, with dryRun, who would be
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
  /v1/placement:
    get:
      operationId: getPlacement
      tags: [cluster]
      summary: What the loss of each zone and of each host would do to the shards
      responses:
        '200':
          description: Zones first, then hosts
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
      summary: The coordinators of the group, and those that wait to be added
      responses:
        '200':
          description: By id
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
      summary: Add a coordinator that waits for it, or one that has moved to another address
      requestBody: {$ref: '#/components/requestBodies/Voter'}
      responses:
        '200':
          description: It votes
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
      summary: Take a coordinator out of the group; it ends if it runs
      parameters:
        - $ref: '#/components/parameters/CoordinatorId'
      responses:
        '200':
          description: It has no vote any more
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
      summary: What the log has led to, for `slotkeeper coordinator restore`
      description: It holds the hashes of declared passwords, so where there are tokens it needs one that is marked `admin`.
      responses:
        '200':
          description: The state as this coordinator has applied it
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
      summary: Take a running Redis Cluster over
      description: >-
        Checks the cluster, then switches its own failover off with CONFIG SET, and keeps the former settings in the log. Answered
        when that is committed; /v1/status has the phase taking-over until all nodes are configured.
      requestBody: {$ref: '#/components/requestBodies/Custody'}
      responses:
        '200':
          description: It is committed, or a dry run found nothing in its way
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustodyTold'}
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
      summary: Watch a running Redis Cluster
      description: >-
        Publishes its slot map and follows its own failovers, says what would be done, and does nothing.
      requestBody: {$ref: '#/components/requestBodies/Custody'}
      responses:
        '200':
          description: It is committed, or a dry run found nothing in its way
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustodyTold'}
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
      summary: Hand the cluster back
      description: >-
        The nodes get their former settings and their own failover back; /v1/status has the phase handing-back until then.
        Refused while an operation has not ended or a primary is being elected.
      requestBody: {$ref: '#/components/requestBodies/Custody'}
      responses:
        '200':
          description: It is committed, or a dry run found nothing in its way
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustodyTold'}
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
      summary: Make a fault on purpose
      description: >-
        Only where agents and coordinators were started with --allow-drills, and only in a healthy cluster. The drill stands
        in the history, with the code DRILL, before the fault is made.
      requestBody: {$ref: '#/components/requestBodies/Drill'}
      responses:
        '200':
          description: The fault is made (a switchover is started), or a dry run found nothing in its way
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
      summary: Give the slots of a shard to others when all its nodes are lost with their data
      parameters:
        - $ref: '#/components/parameters/ShardId'
      requestBody: {$ref: '#/components/requestBodies/Reassign'}
      responses:
        '200':
          description: It is done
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
      summary: All nodes and their agents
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
      summary: One node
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
      summary: Make a node safe to stop, or undo that
      parameters:
        - $ref: '#/components/parameters/NodeId'
      requestBody: {$ref: '#/components/requestBodies/Drain'}
      responses:
        '200':
          description: It is done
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
      summary: ACL users, settings and functions that all nodes have alike; no passwords
      responses:
        '200':
          description: By name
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
      summary: Have an ACL user, a setting or a library of functions the same on all nodes, or do so no more
      requestBody: {$ref: '#/components/requestBodies/Declaration'}
      responses:
        '200':
          description: All nodes that answer have it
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
      summary: Check a declaration without changing anything
      description: Runs the checks of POST /v1/declared. A server also validates the rules of a user, but not the value of a setting or the code of a library. The user that the agents log in with is refused with AGENT_USER.
      requestBody: {$ref: '#/components/requestBodies/Declaration'}
      responses:
        '200':
          description: The declaration passes the checks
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
          description: It is done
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
          description: It is done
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
  /v1/history:
    get:
      operationId: getHistory
      tags: [cluster]
      summary: What happened and why, oldest first
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/HistorySince'
      responses:
        '200':
          description: The newest entries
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
      summary: Operations under way and the last ones that ended, oldest first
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
      summary: Begin an operation, or with dryRun only plan it
      requestBody: {$ref: '#/components/requestBodies/Operation'}
      responses:
        '200':
          description: The operation runs or queues; with dryRun its plan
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
      summary: One operation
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
      summary: 'Abort it: open slots are finished or taken back, the rest stays'
      parameters:
        - $ref: '#/components/parameters/OperationId'
      responses:
        '200':
          description: It is being aborted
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
      summary: 'Pause it: open slots are finished first, those of a throttled operation are given up'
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
      summary: Let it go on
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
      summary: Move faster or slower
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
      summary: The last hour, a value for every ten seconds
      responses:
        '200':
          description: The figures, as this coordinator has kept them since it started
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
      summary: The cluster at a glance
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
      summary: Whether the process works; it may still wait for the other coordinators of its group
      parameters:
        - {$ref: '#/components/parameters/Serving'}
      responses:
        '200':
          description: It does
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Live'}
        '403': {$ref: '#/components/responses/Problem'}
        '405': {$ref: '#/components/responses/Problem'}
  /health/ready:
    get:
      operationId: ready
      tags: [service]
      summary: Whether every shard serves; the problem says what is being waited for
      responses:
        '200':
          description: They do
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
      summary: Metrics in the text format of Prometheus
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
      summary: This document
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
      summary: A list of what is here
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
        Wanted by coordinators with --api-tokens-file, for everything but /health. Tokens marked `read` allow GET, those marked
        `admin` all.
  parameters:
    OperationId:
      name: id
      in: path
      required: true
      description: Number of the operation
      schema: {type: integer, minimum: 1}
    IfNoneMatch:
      {name: If-None-Match, in: header, description: ETag of an earlier answer, schema: {type: string}, example: '"41"'}
    Serving:
      name: serving
      in: query
      allowEmptyValue: true
      description: With it the answer is 503 for as long as this coordinator waits for the others of its group
      schema: {type: string}
    StreamSince:
      name: since
      in: query
      description: The version that the client has; without it the first frame is a snapshot
      schema: {type: integer, format: int64, minimum: 0}
      example: 41
    Slot: {name: slot, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 16383}, example: 12182}
    Key:
      name: key
      in: path
      required: true
      description: The key's bytes; whatever is not plain text is written as percent escapes, a slash as %2F
      schema: {type: string, minLength: 1}
      example: foo
    ShardId: {name: id, in: path, required: true, schema: {type: string}, example: s1}
    NodeId:
      {name: id, in: path, required: true, description: Node id or agent name, schema: {type: string}, example: a1}
    CoordinatorId:
      {name: id, in: path, required: true, schema: {type: string}, example: c4}
    Limit:
      name: limit
      in: query
      description: How many of the newest entries
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    HistorySince:
      name: since
      in: query
      description: Only entries with a greater sequence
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
    Custody:
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Custody'}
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
              keysPerSecond: {type: integer, minimum: 0, maximum: 1000000000, description: '0: as many as the nodes have time for; the maximum: at full speed'}
          example: {keysPerSecond: 1000}
  responses:
    Problem:
      description: The request was refused, or something failed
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
      description: Grows by one with every change of the slot map
    NodeRef:
      type: object
      required: [id, host, port, zone]
      properties:
        id: {type: string, pattern: '^[0-9a-f]{40}$'}
        host: {type: string}
        port: {type: integer, minimum: 1, maximum: 65535}
        zone: {type: string, description: Failure domain; empty when unknown}
        outside:
          type: object
          description: Where clients outside reach it, when that is not its own address
          required: [host, port]
          properties:
            host: {type: string}
            port: {type: integer, minimum: 1, maximum: 65535}
      example: {id: 07c37dfeb235213a872192d90877d0cd55635b91, host: 10.0.0.1, port: 6379, zone: a}
    SlotRanges:
      type: array
      description: First and last slot of each range, ascending
      items:
        type: array
        minItems: 2
        maxItems: 2
        items: {type: integer, minimum: 0, maximum: 16383}
      example: [[0, 5460]]
    ShardState: {type: string, enum: [forming, active, failing-over, switching-over, lost]}
    Shard:
      type: object
      required: [id, epoch, slots, state, primary, replicas]
      properties:
        id: {type: string}
        epoch: {type: integer, format: int64, minimum: 0}
        slots: {$ref: '#/components/schemas/SlotRanges'}
        state: {$ref: '#/components/schemas/ShardState'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        replicas: {type: array, items: {$ref: '#/components/schemas/NodeRef'}}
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
          from: {type: string, description: Their owner}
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
          description: Each replaces the shard of that id whole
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
    ShardStatus:
      type: object
      required: [id, epoch, slots, state, primary, replicas, slotCount, refusal, maxLagBytes, leaseMillis, silenceMillis, findings]
      properties:
        id: {type: string}
        epoch: {type: integer, format: int64, minimum: 0}
        slots: {$ref: '#/components/schemas/SlotRanges'}
        state: {$ref: '#/components/schemas/ShardState'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        replicas: {type: array, items: {$ref: '#/components/schemas/NodeRef'}}
        slotCount: {type: integer, minimum: 0, maximum: 16384}
        refusal: {type: string, description: Why a client that writes to it would be refused or get no answer now; empty when it serves}
        maxLagBytes: {type: integer, format: int64, minimum: -1, description: -1 when unknown}
        leaseMillis: {type: integer, format: int64, minimum: -1, description: How long the primary may accept writes without a renewal. Longer than the setting where renewals come late; -1 when unknown}
        silenceMillis: {type: integer, format: int64, minimum: -1, description: So long after its last heartbeat the primary is replaced when its host has fallen silent; -1 when unknown}
        findings:
          type: array
          description: Diagnoses, most urgent first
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
      description: What is null is not known, as the node has not been heard of or does not answer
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
        reportAgeMillis: {type: integer, format: int64, minimum: -1, description: -1 when there was no report}
        lagBytes: {type: integer, format: int64, minimum: -1, description: -1 when unknown}
        drained: {type: boolean, description: 'About to be restarted by somebody, and not promoted until then'}
        serverVersion: {type: [string, 'null']}
        offset: {type: [integer, 'null'], format: int64}
        keys: {type: [integer, 'null'], format: int64}
        linkUp: {type: [boolean, 'null']}
        load: {$ref: '#/components/schemas/Load'}
        problem: {type: string, description: NONE when the node can be used}
        problemText: {type: string}
        note: {type: string}
    Nodes:
      type: object
      required: [nodes]
      properties:
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeStatus'}}
    HistoryEntry:
      type: object
      required: [sequence, at, atMillis, version, shard, event, code, text, figures]
      properties:
        sequence: {type: integer, format: int64, minimum: 1}
        at: {type: string, format: date-time}
        atMillis: {type: integer, format: int64}
        version: {$ref: '#/components/schemas/Version'}
        shard: {type: string, description: Empty when it is about a node or the cluster}
        event: {type: string}
        code: {type: string}
        text: {type: string}
        figures:
          type: object
          description: Measurements by name, e.g. detectMicros, estimatedLossBytes
          additionalProperties: {type: integer, format: int64}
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
        state: {type: string, enum: [queued, running, paused, aborting, done, aborted]}
        code: {type: string, description: Stable code of the last change of state}
        text: {type: string, description: What it is to do}
        reason: {type: string, description: Why it is in this state; may be empty}
        waitingFor: {type: string, description: What keeps it from going on or from ending; may be empty}
        shard: {type: string, description: The shard that it is about; may be empty}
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
        slots: {type: integer, description: That the operation moves}
        slotsDone: {type: integer}
        slotsOpen: {type: integer}
        slotsWaiting: {type: integer}
        slotsSkipped: {type: integer, description: That stay because of a big key}
        keys: {type: integer, description: Moved so far}
        bytes: {type: integer, description: Their size}
        keysTotal: {type: integer, description: 'Of all slots that move, estimated from what the nodes hold'}
        keysPerSecond: {type: integer, description: Over the last ten seconds}
        bytesPerSecond: {type: integer, description: Over the last ten seconds}
        etaMillis: {type: [integer, 'null'], description: 'Until it has ended at this rate; null while nobody can tell'}
    OperationNodes:
      type: array
      description: Nodes that form a shard, that join one, or that leave; empty for the other kinds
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
          keys: {type: [integer, 'null'], description: Keys in the slots now; null when no node said so within 6 s}
          bytes: {type: [integer, 'null'], description: Memory that they take}
          biggestKeyBytes: {type: [integer, 'null'], description: Memory of the largest of them}
          bigKeySlots:
            type: array
            items: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}
            description: Slots with a key above bigKeyBytes
          targetMemoryLeft:
            type: [integer, 'null']
            description: Bytes that the target can take in before it evicts keys or refuses writes; null when it has no maxmemory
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
        moves: {$ref: '#/components/schemas/WeighedMoves'}
        problems:
          type: array
          description: What the operation would stop at
          items:
            type: object
            required: [code, shard, text]
            properties:
              code: {type: string}
              shard: {type: string}
              text: {type: string}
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
        slots: {type: string, description: 'Slots and ranges, for kind move', example: '7,100-199'}
        shard:
          type: string
          description: >-
            Where slots go to; for drain-shard and remove-shard the one that gives them away; for add-replica the one that
            gets a replica, by default that with the fewest
        nodes:
          type: array
          items: {type: string}
          description: >-
            Agents or node ids. add-shard, add-replica: spare nodes to use, by default any that were not removed before.
            remove-replica: replicas. forget-node: replicas or spares whose agents are silent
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
        keys: {type: [integer, 'null'], format: int64, description: Null when no node of the shard said so in time}
        bytes: {type: [integer, 'null'], format: int64}
        biggestKeyBytes: {type: [integer, 'null'], format: int64}
      example: {slot: 12182, shard: s3, keys: 7, bytes: 1240, biggestKeyBytes: 312}
    Load:
      type: [object, 'null']
      description: What the node has to do, as its agent tells it every two seconds; null when it does not
      properties:
        memoryBytes: {type: [integer, 'null'], format: int64}
        memoryLimitBytes: {type: [integer, 'null'], format: int64, description: 0 for none}
        clients: {type: [integer, 'null'], format: int64, description: Connections of clients}
        operationsPerSecond: {type: [integer, 'null'], format: int64}
        evictionsPerSecond: {type: [integer, 'null'], format: int64}
        slowestAnswerMicros: {type: [integer, 'null'], format: int64, description: The longest that its agent waited for an answer}
    Trends:
      type: object
      required: [fromMillis, stepMillis, figures]
      properties:
        fromMillis: {type: integer, format: int64, description: When the first value begins, milliseconds since 1970}
        stepMillis: {type: integer}
        figures:
          type: object
          description: Oldest value first; null where nothing is known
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
          present: {type: boolean, description: It is a member of the cluster now}
          url: {type: [string, 'null'], description: 'Where its HTTP interface listens, when it says so'}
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
              address: {type: string, description: 'host:port of its log'}
              votes: {type: boolean, description: It is in the group; else it waits to be added}
              leads: {type: boolean}
      example: {coordinators: [{id: c1, address: '10.0.0.1:6701', votes: true, leads: true}]}
    Voter:
      type: object
      required: [id, address]
      additionalProperties: false
      properties:
        id: {type: string}
        address: {type: string, description: 'host:port of its log'}
    GroupChanged:
      type: object
      required: [id, text]
      properties:
        id: {type: string}
        text: {type: string}
      example: {id: c4, text: 'c4 votes now. The group has 5: c1, c2, c3, c4, c5.'}
    Status:
      type: object
      required: [id, leader, clusterId, version, ready, phase, text, pauses, warnings, nodes, shards, access, coordinators]
      properties:
        access: {type: string, enum: [read, admin], description: What whoever asked may do here}
        coordinators: {$ref: '#/components/schemas/Coordinators'}
        id: {type: string, description: This coordinator}
        leader: {type: [string, 'null'], description: The leading coordinator; null while there is none}
        clusterId: {type: string}
        version: {$ref: '#/components/schemas/Version'}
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
              shard: {type: [string, 'null'], description: No shard for all shards}
              leftMillis: {type: integer, format: int64, minimum: 0}
              reason: {type: string}
        warnings: {$ref: '#/components/schemas/Warnings'}
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeStatus'}}
        shards: {type: array, items: {$ref: '#/components/schemas/ShardStatus'}}
    Promotion:
      type: object
      additionalProperties: false
      properties:
        to: {type: string, minLength: 1, description: Node id or agent name; without it the best replica is chosen}
        timeoutMillis:
          type: integer
          minimum: 100
          maximum: 60000
          default: 2000
          description: Switchover, how long writes may stay paused before everything is undone
        dryRun: {type: boolean, default: false, description: Only say who would be promoted and what that costs}
      example: {to: a2, timeoutMillis: 2000}
    Drain:
      type: object
      additionalProperties: false
      properties:
        undo: {type: boolean, default: false, description: The node may be promoted again without a restart}
        timeoutMillis:
          type: integer
          minimum: 100
          maximum: 60000
          default: 2000
          description: How long the writes of a primary may stay paused before everything is undone
        dryRun: {type: boolean, default: false, description: Only say whether it can be done}
      example: {undo: false, timeoutMillis: 2000}
    Reassign:
      type: object
      additionalProperties: false
      properties:
        dryRun: {type: boolean, default: false, description: Only say who would get the slots}
      example: {dryRun: true}
    Declaration:
      type: object
      additionalProperties: false
      description: One user, setting or library of functions, with rules, a value or code, or to be removed
      properties:
        user: {type: string, minLength: 1, maxLength: 64}
        rules: {type: string, maxLength: 8000, description: 'As ACL SETUSER takes them; passwords as # and their SHA-256. An omitted part (state, passwords, rights) stays as it is declared, or as the nodes have it. After reset nothing stays'}
        keepPasswords: {type: boolean, default: false, description: Present passwords stay valid beside new ones}
        setting: {type: string, minLength: 1, maxLength: 64}
        value: {type: string}
        function: {type: string, minLength: 1, maxLength: 64, description: Name of a library}
        code: {type: string, maxLength: 32000, description: 'As FUNCTION LOAD takes it, with that name in its first line'}
        remove: {type: boolean, default: false}
        force: {type: boolean, default: false, description: Declare a setting even if nodes would evict keys or refuse writes}
      example: {setting: maxclients, value: '20000'}
    Declared:
      type: object
      required: [revision, users, settings, functions]
      properties:
        revision: {type: integer, format: int64, minimum: 0, description: Grows by one with every change}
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
        shard: {type: string, minLength: 1, description: Shard id; without it all shards}
        forMillis: {type: integer, minimum: 1000, maximum: 86400000, default: 600000}
        reason: {type: string, minLength: 1, maxLength: 200}
      example: {forMillis: 600000, reason: new kernel}
    Resume:
      type: object
      additionalProperties: false
      properties:
        shard: {type: string, minLength: 1, description: Shard id; without it the pause of all shards}
      example: {shard: s1}
    Upkept:
      type: object
      required: [shard, node, leftMillis, text]
      properties:
        shard: {type: [string, 'null'], description: No shard for all shards and for a node without one}
        node: {type: [string, 'null'], pattern: '^[0-9a-f]{40}$', description: The drained node}
        leftMillis: {type: integer, format: int64, minimum: 0, description: What is left of a pause}
        text: {type: string}
      example: {shard: null, node: null, leftMillis: 600000, text: Automatic failovers and repairs of all shards are paused.}
    Warnings:
      type: array
      description: What hurts nobody yet, and would after the next change of a primary or of slots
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
        loss: {type: string, description: 'What it costs, in a sentence'}
        warnings: {$ref: '#/components/schemas/Warnings'}
      example:
        version: 43
        primary: {id: 07c37dfeb235213a872192d90877d0cd55635b91, host: 10.0.0.2, port: 6379, zone: b}
        tookMillis: 9.871
        blockedMillis: 6.02
        loss: Nothing is lost.
    PlannedPromotion:
      type: object
      required: [dryRun, version, primary, loss]
      properties:
        dryRun: {type: boolean, enum: [true]}
        version: {$ref: '#/components/schemas/Version'}
        primary: {$ref: '#/components/schemas/NodeRef'}
        loss: {type: string, description: 'What it would cost, in a sentence'}
      example:
        dryRun: true
        version: 42
        primary: {id: 07c37dfeb235213a872192d90877d0cd55635b91, host: 10.0.0.2, port: 6379, zone: b}
        loss: Nothing is lost that the leader had heard of.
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
              survived: {type: boolean, description: Every shard goes on}
              shards:
                type: array
                items:
                  type: object
                  required: [shard, effect, left, down]
                  properties:
                    shard: {type: string}
                    effect: {type: string, enum: [untouched, loses-replicas, fails-over, lost]}
                    left: {type: array, items: {type: string}, description: 'Nodes that are left, host:port'}
                    down: {type: array, items: {type: string}, description: Nodes elsewhere that are down or out of sync already}
      example:
        version: 41
        losses:
          - domain: zone
            name: a
            survived: true
            shards: [{shard: s1, effect: fails-over, left: ['10.0.0.2:6379'], down: []}]
    Custody:
      type: object
      additionalProperties: false
      properties:
        dryRun: {type: boolean, default: false, description: Only tell what would be done}
    CustodyTold:
      type: object
      required: [wish, dryRun, text]
      properties:
        wish: {type: string, enum: [observe, adopt, release]}
        dryRun: {type: boolean}
        text: {type: string, description: 'What is done, shard by shard or node by node'}
      example:
        wish: adopt
        dryRun: true
        text: 'Would do this: s1: slots 0-16383, primary 10.0.0.1:6379, replicas [10.0.0.2:6379].'
    Backup:
      type: object
      required: [cluster, version, backup]
      properties:
        cluster: {type: string, description: 'Id of the cluster'}
        version: {type: integer, format: int64, description: 'Version of the slot map in it'}
        backup: {type: string, contentEncoding: base64}
      example: {cluster: 0d6cf0b1, version: 41, backup: U0xPVFNOQVA=}
    Drill:
      type: object
      required: [fault]
      additionalProperties: false
      properties:
        fault: {$ref: '#/components/schemas/Fault'}
        node: {type: string, description: 'Node id or agent name; for crash, hang and kill-agent'}
        shard: {type: string, description: For switchover}
        forMillis:
          type: integer
          minimum: 100
          maximum: 60000
          default: 5000
          description: How long a node hangs; the agent ends it whoever dies meanwhile
        dryRun: {type: boolean, default: false, description: Only find out whether it would be done}
    DrillBegun:
      type: object
      required: [fault, text, dryRun]
      properties:
        fault: {$ref: '#/components/schemas/Fault'}
        text: {type: string}
        dryRun: {type: boolean}
      example:
        fault: crash
        text: 'A drill was asked for: the process of node a1, the primary 10.0.0.1:6379 of shard s1, is killed.'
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
      description: RFC 9457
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
      description: Stable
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
        - OPERATION_IN_PROGRESS
        - CLUSTER_NOT_FORMED
        - UNKNOWN_OPERATION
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
        - NOT_IN_CHARGE
        - ALREADY_IN_CHARGE
        - ADOPTION_REFUSED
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
