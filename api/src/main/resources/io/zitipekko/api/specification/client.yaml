# The client API. design/api-descriptions.md says how a controller completes it.

x-resources:
  services: {type: Service, parameters: [{name: configTypes, in: query, explode: true, schema: {$ref: '#/components/schemas/ConfigTypes'}}]}
  sessions: {type: Session}

paths:
  /.well-known/est/cacerts:
    get:
      operationId: getCaBundle
      summary: "Get the network's CAs, as PKCS #7 in Base64"
      responses:
        '200':
          description: Success.
          content: {application/pkcs7-mime: {schema: {type: string}}}
  /downloads/{file}:
    get:
      operationId: getDownload
      summary: Download a client package
      responses:
        '200':
          description: Success.
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
  /install.sh:
    get:
      operationId: getInstallScript
      summary: Get the script that installs the client on Linux and macOS
      responses:
        '200':
          description: Success.
          content: {text/plain: {schema: {type: string}}}
  /install.cmd:
    get:
      operationId: getWindowsInstallScript
      summary: Get the script that installs the client on Windows
      responses:
        '200':
          description: Success.
          content: {text/plain: {schema: {type: string}}}
  /protocols:
    get:
      operationId: listProtocols
      summary: Get the address of this API
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: object, additionalProperties: {type: object, required: [address], properties: {address: {type: string}}}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /external-jwt-signers:
    get:
      operationId: listExternalJwtSigners
      summary: List the identity providers at which one can log in
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicSignerList'}}}

  # Enrollment
  /enroll:
    post:
      operationId: enroll
      summary: Enroll by any method. The body may also be a CSR in PEM
      parameters:
        - name: method
          in: query
          schema: {type: string, enum: [ott, ottca, ca, updb, erott, trott, token, ownRouter]}
          description: 'Default: that of the token. ownRouter takes the token of ownRouters.tokenFile.'
        - {name: enrollQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/EnrollQuery'}}
        - name: ziti-token-issuer-id
          in: header
          schema: {type: string}
          description: The id of the signer that must have issued the external JWT.
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/ott:
    post:
      operationId: enrollOtt
      summary: Enroll an identity with a one-time token and clientCsr
      parameters:
        - {name: enrollQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/EnrollQuery'}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/ottca:
    post:
      operationId: enrollOttCa
      summary: Enroll an identity with a one-time token and the connection's certificate
      parameters:
        - {name: enrollQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/EnrollQuery'}}
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/ca:
    post:
      operationId: enrollCa
      summary: Create an identity for the connection's certificate
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /enroll/updb:
    post:
      operationId: enrollUpdb
      summary: Enroll an identity with a one-time token and a password
      parameters:
        - {name: enrollQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/EnrollQuery'}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/erott:
    post:
      operationId: enrollRouter
      summary: Enroll a router with a one-time token, certCsr and serverCertCsr
      parameters:
        - {name: enrollQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/EnrollQuery'}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/token:
    post:
      operationId: enrollByToken
      summary: Create an identity for the external JWT that is the bearer token
      parameters:
        - {name: enrollQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/EnrollQuery'}}
        - name: ziti-token-issuer-id
          in: header
          schema: {type: string}
          description: The id of the signer that must have issued the external JWT.
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollBody'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/extend/router:
    post:
      operationId: extendRouter
      summary: Renew the certificates of the router whose certificate the connection has
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, allOf: [{$ref: '#/components/schemas/EnrollBody'}], x-required: [certCsr, serverCertCsr]}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
  /enroll/job:
    post:
      operationId: joinJob
      summary: Join as a CI job, with its OIDC token as bearer token
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/JobJoin'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrolledResponse'}}}
    get:
      operationId: getJob
      summary: Get the job whose certificate the connection has
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/JobResponse'}}}
    delete:
      operationId: leaveJob
      summary: End the job whose certificate the connection has
      responses:
        '200': {$ref: '#/components/responses/Empty'}

  # Services
  /services/{id}:
    get:
      operationId: getService
      summary: Get one service
      parameters:
        - {name: configTypes, in: query, explode: true, schema: {$ref: '#/components/schemas/ConfigTypes'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ServiceResponse'}}}
  /services/{id}/terminators:
    get:
      operationId: listServiceTerminators
      summary: List the terminators of a service
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data, meta]
                properties:
                  data:
                    type: array
                    items:
                      type: object
                      allOf: [{$ref: '#/components/schemas/Entity'}]
                      required: [identity, routerId, serviceId, service]
                      properties:
                        identity: {type: string}
                        routerId: {type: string}
                        serviceId: {type: string}
                        service: {$ref: '#/components/schemas/Reference'}
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /services/{id}/edge-routers:
    get:
      operationId: listServiceEdgeRouters
      summary: List the edge routers at which you can use a service
      parameters:
        - {name: session-token, in: header, schema: {type: string}, description: 'The token of a service session, which is then checked.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [edgeRouters]
                    properties:
                      edgeRouters: {type: array, items: {$ref: '#/components/schemas/UsableRouter'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /services/{id}/verify-peer:
    post:
      operationId: verifyPeer
      summary: Ask whether the other end of a connection may use the service
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              allOf: [{x-java: api.client.ServiceRoutes$PeerBody}]
              required: [type]
              properties:
                type: {type: string, enum: [Dial, Bind], description: What the peer does.}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PeerVerdictResponse'}}}
  /services/{id}/callers:
    post:
      operationId: listCallers
      summary: Ask, as a host, for the roles of identities that dial the service
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/CallersQuery'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CallersResponse'}}}
  /services/{id}/ssh-login:
    post:
      operationId: checkSshLogin
      summary: Ask, as a host, whether an identity may log in by SSH
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/SshLoginRequest'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SshLoginResponse'}}}
  /services/{id}/ssh-verdict:
    post:
      operationId: reportSshVerdict
      summary: Tell, as a host, whether its sshd has accepted a client
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/SshVerdict'}]}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '403':
          description: CERTIFICATE_REQUIRED, unless the connection has the identity's certificate.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /ssh/commands:
    post:
      operationId: reportSshCommands
      summary: Tell, as a host, whose commands run on it
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/SshCommands'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SshCommandsStoredResponse'}}}
  /ssh:
    get:
      operationId: listSshMachines
      summary: List the machines that this identity may log in to, or may ask for
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SshMachinesResponse'}}}
  /ssh/host:
    post:
      operationId: reportSshHost
      summary: Report this machine's host key, and the users that its owner allows
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/SshMachinesHostReport'}]}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '403':
          description: CERTIFICATE_REQUIRED, unless the connection has the identity's certificate.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /sessions:
    post:
      operationId: createSession
      summary: Open a service session
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              allOf: [{x-java: api.client.SessionRoutes$SessionBody}]
              required: [type]
              properties:
                type: {type: string, enum: [Dial, Bind], description: 'Default: Dial.'}
              x-required: [serviceId]
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SessionResponse'}}}
        '409':
          description: INVALID_POSTURE, with the failing checks in error.cause.data.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /posture-response:
    post:
      operationId: sendPostureResponse
      summary: Report the state of the device
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PostureResponse'}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PostureResultResponse'}}}
  /posture-response-bulk:
    post:
      operationId: sendPostureResponses
      summary: Report several states of the device
      requestBody:
        required: true
        content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/PostureResponse'}}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PostureResultResponse'}}}

  # Requests, history and diagnosis
  /access-requests:
    post:
      operationId: createAccessRequest
      summary: Ask for access to a service
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/AccessRequestCreate'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessRequestResponse'}}}
        '403':
          description: ACCESS_REQUEST_REFUSED. Among other things, the session must be bound to a certificate.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /access-requests/{id}/end:
    post:
      operationId: endAccessRequest
      summary: Withdraw your request, or give back its grant. It may be repeated
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessRequestResponse'}}}
        '403':
          description: ACCESS_REQUEST_REFUSED.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /current-identity/history:
    get:
      operationId: getOwnHistory
      summary: Get a page of your history, without hosts, policies and the reasons of refused dials
      parameters:
        - {name: historyQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/HistoryQuery'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/HistoryPageResponse'}}}
        '403':
          description: 'BEARER_TOKEN_REFUSED: the session is not bound to a certificate.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /diagnosis/explain:
    get:
      operationId: explain
      summary: Check each step between you and a service
      parameters:
        - {name: question, in: query, explode: true, schema: {$ref: '#/components/schemas/Question'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ExplanationResponse'}}}
  /diagnosis/requestable:
    get:
      operationId: listRequestable
      summary: List the services that you may ask for
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/RequestableService'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /diagnosis/connections:
    get:
      operationId: listCircuitConnections
      summary: List the connections of a circuit that you have dialed
      parameters:
        - {name: circuit, in: query, required: true, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/Connection'}}
                  meta: {$ref: '#/components/schemas/Meta'}

components:
  schemas:
    # Enrollment
    EnrollQuery:
      type: object
      properties:
        token: {type: string, description: 'The jti claim of the enrollment token, unless the body has it.'}
        name: {type: string, description: The name of the host.}
        ownEnd: {type: boolean, description: The client can prove its identity in verified connections.}
        ephemeral:
          type: boolean
          description: 'With an enrollment key: the client stores nothing, so its identity is deleted when it leaves or stays away.'
    EnrollBody:
      type: object
      allOf: [{x-java: api.client.EnrollmentRoutes$EnrollBody}]
      properties:
        serverCsr: {type: string, description: Another name for serverCertCsr.}
    Enrolled:
      type: object
      properties:
        cert: {type: string, description: PEM.}
        serverCert: {type: string, description: PEM.}
        ca: {type: string, description: PEM.}
        username: {type: string}
        controllers: {type: array, items: {$ref: '#/components/schemas/Controller'}}
      description: The fields depend on the method.

    # Services
    PostureResponse:
      type: object
      allOf: [{x-java: api.client.PostureRoutes$Body}]
      required: [typeId]
      properties:
        typeId: {type: string, enum: [OS, DOMAIN, MAC, PROCESS, ENDPOINT_STATE]}
      x-required: [id, typeId]
      description: The fields depend on typeId.
    PostureResult:
      type: object
      required: [services]
      properties:
        services:
          type: array
          items:
            type: object
            required: [id, name, postureQueryType, timeout, timeoutRemaining]
            properties:
              id: {type: string}
              name: {type: string}
              postureQueryType: {type: string}
              timeout: {type: integer, format: int64}
              timeoutRemaining: {type: integer, format: int64}
          description: Those that soon need a new TOTP code.
