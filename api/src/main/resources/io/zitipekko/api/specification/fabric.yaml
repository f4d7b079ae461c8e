# The fabric API. design/api-descriptions.md says how a controller completes it.

x-resources:
  fleets: {type: Fleet}
  routers: {type: Router}
  links: {type: Link}
  services: {type: Service}
  terminators: {type: Terminator}
  circuits: {type: Circuit}

paths:
  # Fleets
  /fleets:
    post:
      operationId: createFleet
      summary: 'Create a fleet: routers that enroll with one token'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/FleetCreate'}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/FleetCreatedResponse'}}}
  /fleets/{id}/token:
    post:
      operationId: replaceFleetToken
      summary: Replace a fleet's token
      responses:
        '200': {$ref: '#/components/responses/Empty'}
    delete:
      operationId: revokeFleetToken
      summary: Revoke a fleet's token
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /fleets/{id}/rollout:
    put:
      operationId: putFleetRollout
      summary: Store the progress of a rolling operation
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{x-java: actors.model.entity.Fleet$Rollout}], x-required: [operation]}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
    delete:
      operationId: deleteFleetRollout
      summary: Forget that progress
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /fleets/{id}/members:
    get:
      operationId: listFleetMembers
      summary: List a fleet's routers with their state, by name
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/FleetMember'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /actor-cluster:
    get:
      operationId: listActorClusterMembers
      summary: 'List the members of the actor cluster: the controllers, then the routers. Empty unless this controller is a member'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/ActorClusterMember'}}
                  meta: {$ref: '#/components/schemas/Meta'}

  # The cluster
  /cluster/list-members:
    get:
      operationId: listClusterMembers
      summary: List the controllers of the cluster
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/ClusterMember'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /cluster/add-member:
    post:
      operationId: addClusterMember
      summary: Add a controller whose log is empty
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [address, isVoter]
              properties:
                address: {type: string, description: 'Its control address, such as tls:ctrl2.example.net:1280.'}
                isVoter: {type: boolean}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /cluster/remove-member:
    post:
      operationId: removeClusterMember
      summary: Remove a controller, after it has handed over its history
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: {type: string}
                withoutHistory: {type: boolean, description: Skips the handover.}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '409':
          description: 'HANDOVER_IN_PROGRESS: repeat the request.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /cluster/transfer-leadership:
    post:
      operationId: transferLeadership
      summary: Make another controller the leader
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {newLeaderId: {type: string, description: 'Default: the member that follows best.'}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /database:
    post:
      operationId: createDefaultSnapshot
      summary: Copy the controller's data to its own disk
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /database/snapshot:
    post:
      operationId: createSnapshot
      summary: Copy the controller's data to a path on its own disk
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {path: {type: string}}}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: object, required: [path], properties: {path: {type: string}}}
                  meta: {$ref: '#/components/schemas/Meta'}

  # Routers
  /routers/{id}/quiesce:
    post:
      operationId: quiesceRouter
      summary: Steer new circuits away from a router's terminators
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /routers/{id}/dequiesce:
    post:
      operationId: dequiesceRouter
      summary: Undo that
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /routers/{id}/restart:
    post:
      operationId: restartRouter
      summary: Restart a router
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '409':
          description: ROUTER_DID_NOT_FOLLOW.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /routers/{id}/renew-certificates:
    post:
      operationId: renewRouterCertificates
      summary: Let a router renew its certificates
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '409':
          description: ROUTER_DID_NOT_FOLLOW.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /inspections:
    post:
      operationId: inspect
      summary: Ask nodes for their internal state
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [appRegex, requestedValues]
              properties:
                appRegex: {type: string, description: Selects nodes by id or name.}
                requestedValues: {type: array, items: {type: string}, description: Such as stackdump or links.}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [success, errors, values]
                properties:
                  success: {type: boolean}
                  errors: {type: array, items: {type: string}, nullable: true}
                  values:
                    type: array
                    items:
                      type: object
                      required: [appId, name, value]
                      properties:
                        appId: {type: string}
                        name: {type: string}
                        value: {}
                    nullable: true
  /ws-api:
    get:
      operationId: openManagementChannel
      summary: Open the websocket for events, traces and validations
      responses:
        '101': {description: Success.}

  # Services
  /circuits/{id}:
    delete:
      operationId: deleteCircuit
      summary: Close a circuit
      requestBody:
        required: false
        content: {application/json: {schema: {type: object, properties: {immediate: {type: boolean}}}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}

components:
  schemas:
    # Fleets
    FleetCreate: {type: object, allOf: [{$ref: '#/components/schemas/FleetPatch'}], x-required: [name, limit, expiresAt]}

    # The cluster
    ClusterMember:
      type: object
      required: [id, address, version, voter, leader, connected, readOnly, preferredLeader]
      properties:
        id: {type: string}
        address: {type: string}
        version: {type: string}
        voter: {type: boolean}
        leader: {type: boolean}
        connected: {type: boolean}
        readOnly: {type: boolean}
        preferredLeader: {type: boolean}
        index: {type: integer, format: int64, description: The newest change that it has applied.}
        checksum: {type: string, description: Of all changes up to there.}
        note: {type: string, description: What is wrong with it.}
        removalLoses: {type: string, description: What its removal would lose now.}

    # Routers
    RouterCreate: {type: object, allOf: [{required: [id], properties: {id: {type: string}}}, {$ref: '#/components/schemas/RouterUpdate'}]}
    RouterUpdate:
      type: object
      allOf: [{$ref: '#/components/schemas/RouterSettings'}]
      properties:
        fingerprint: {type: string, description: Of its certificate. A PUT needs it if the router has one.}
    Router:
      type: object
      allOf: [{$ref: '#/components/schemas/RouterState'}]
      required: [connected, listenerAddresses]
      properties:
        connected: {type: boolean}
        versionInfo: {$ref: '#/components/schemas/RouterVersion'}
        listenerAddresses:
          type: array
          items:
            type: object
            required: [address, protocol]
            properties:
              address: {type: string}
              protocol: {type: string}
          nullable: true
    Link:
      type: object
      required:
        - id
        - protocol
        - dialAddress
        - state
        - '_links'
        - sourceRouter
        - destRouter
        - down
        - cost
        - staticCost
        - iteration
        - sourceLatency
        - destLatency
        - connections
      properties:
        id: {type: string}
        protocol: {type: string}
        dialAddress: {type: string}
        state: {type: string}
        '_links': {$ref: '#/components/schemas/Links'}
        sourceRouter: {$ref: '#/components/schemas/Reference'}
        destRouter: {$ref: '#/components/schemas/Reference'}
        down: {type: boolean}
        cost: {type: integer, format: int64}
        staticCost: {type: integer, format: int64}
        iteration: {type: integer, format: int64}
        sourceLatency: {type: integer, format: int64, description: Nanoseconds.}
        destLatency: {type: integer, format: int64, description: Nanoseconds.}
        connections:
          type: array
          items:
            type: object
            required: [type, source, dest]
            properties:
              type: {type: string}
              source: {type: string}
              dest: {type: string}
    LinkPatch:
      type: object
      properties:
        staticCost: {type: integer, format: int64, minimum: 0, maximum: 2147483647}
        down: {type: boolean}

    # Services
    ServiceCreate: {type: object, allOf: [{x-file: service}], x-without: [roleAttributes, configs, encryptionRequired], x-required: [name]}
    Service:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: service}]
      x-without: [roleAttributes, configs, encryptionRequired]
    TerminatorCreate:
      type: object
      allOf: [{$ref: '#/components/schemas/TerminatorSettings'}]
      properties:
        instanceId: {type: string}
        hostId: {type: string}
        instanceSecret: {type: string, description: Base64.}
    Terminator:
      type: object
      allOf: [{$ref: '#/components/schemas/TerminatorState'}]
      required: [instanceId, hostId]
      properties:
        instanceId: {type: string}
        hostId: {type: string}
    Circuit:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [clientId, service, terminator, path]
      properties:
        clientId: {type: string}
        service: {$ref: '#/components/schemas/Reference'}
        terminator: {$ref: '#/components/schemas/Reference'}
        path:
          type: object
          required: [nodes, links]
          properties:
            nodes: {type: array, items: {$ref: '#/components/schemas/Reference'}}
            links: {type: array, items: {$ref: '#/components/schemas/Reference'}}
