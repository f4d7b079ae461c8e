# The management API. design/api-descriptions.md says how a controller completes it.

x-resources:
  people: {type: Person}
  grants: {type: Grant}
  request-policies: {type: RequestPolicy}
  sso-providers: {type: SsoProvider}
  join-rules: {type: JoinRule}
  identities:
    type: Identity
    parameters:
      - {name: roleFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/RoleFilter'}}
  identity-types: {type: IdentityType}
  authenticators: {type: Authenticator}
  enrollments: {type: Enrollment}
  enrollment-keys: {type: EnrollmentKey}
  auth-policies: {type: AuthPolicy}
  external-jwt-signers: {type: ExternalJwtSigner}
  cas: {type: Ca}
  api-sessions: {type: ApiSession}
  sessions: {type: Session}
  revocations: {type: Revocation}
  services:
    type: Service
    parameters:
      - {name: roleFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/RoleFilter'}}
      - {name: configTypes, in: query, explode: true, schema: {$ref: '#/components/schemas/ConfigTypes'}}
      - name: asIdentity
        in: query
        schema: {type: string}
        description: Shows the permissions and configs of this identity, by name or id. For administrators.
  configs: {type: Config}
  config-types: {type: ConfigType}
  terminators: {type: Terminator}
  service-policies: {type: ServicePolicy}
  edge-router-policies: {type: EdgeRouterPolicy}
  service-edge-router-policies: {type: ServiceEdgeRouterPolicy}
  posture-checks:
    type: PostureCheck
    parameters:
      - {name: roleFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/RoleFilter'}}
  posture-check-types: {type: PostureCheckType}
  edge-routers:
    type: EdgeRouter
    parameters:
      - {name: roleFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/RoleFilter'}}
  transit-routers: {type: TransitRouter}
  routers: {type: Router}

paths:
  # People
  /people/invite:
    post:
      operationId: invitePerson
      summary: Invite a device of a person, who is created if needed
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/InvitationRequest'}]}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/InvitationResponse'}}}
  /people/prepare:
    post:
      operationId: preparePerson
      summary: Add a colleague whom the first login with this verified address claims
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/PersonPreparation'}]}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonPreparedResponse'}}}
  /people/account:
    post:
      operationId: createPersonAccount
      summary: Give a person a link that sets up their account at the built-in provider
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/PersonAccountRequest'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonAccountAnswerResponse'}}}
  /people/merge:
    post:
      operationId: mergePeople
      summary: Give an invited person's devices, groups and rules to a provider's person
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/PersonMerge'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonResponse'}}}
  /people/revoke:
    post:
      operationId: revokePeople
      summary: Revoke a person, or the present members of a group
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Who'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PeopleSummaryRevokedResponse'}}}
  /people/restore:
    post:
      operationId: restorePeople
      summary: Undo that revocation
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Who'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PeopleSummaryRestoredResponse'}}}
  /people/undo-revocation:
    post:
      operationId: undoPeopleRevocation
      summary: Undo it without some credentials, or only list them
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/RestorationOfPeople'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PeopleSummaryRestoredResponse'}}}
  /people/approve:
    post:
      operationId: approvePeople
      summary: Let the browsers and new devices of a person or a group's members in again, once their sessions at the provider have ended
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Who'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PeopleSummaryApprovedResponse'}}}
  /people/logout:
    post:
      operationId: logOutPeople
      summary: End all logins of a person, or of the present members of a group
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/RestorationOfPeople'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PeopleSummaryLoggedOutResponse'}}}
  /people/{id}/ssh-keys:
    get:
      operationId: listPersonSshKeys
      summary: List a person's public SSH keys
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SshKeyList'}}}
    post:
      operationId: addPersonSshKey
      summary: Add a public key with which the person's devices log in by SSH
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/SshKeyCreate'}]}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SshKeyResponse'}}}
  /people/{id}/ssh-keys/{keyId}:
    delete:
      operationId: deletePersonSshKey
      summary: Delete a person's SSH key; open sessions stay open
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /people/{id}/mfa:
    delete:
      operationId: removePersonMfa
      summary: Remove all TOTP apps of a person, who can then set up a new one
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /named-people:
    get:
      operationId: findPerson
      summary: Find the person whom a name or address means; the list has one entry or none
      parameters:
        - name: name
          in: query
          required: true
          schema: {type: string}
          description: If it is ambiguous, the answer is 400 with the candidates.
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonList'}}}
  /revoked-accounts:
    get:
      operationId: listRevokedAccounts
      summary: List the revoked accounts at SSO providers, also those of deleted people
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/RevokedAccountList'}}}
  /groups:
    get:
      operationId: listGroups
      summary: List groups
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/GroupList'}}}

  # Grants and requests
  /grants:
    post:
      operationId: createGrant
      summary: Grant access to a service for a time
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/GrantCreate'}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/NewGrantResponse'}}}
  /grants/preview:
    get:
      operationId: previewGrant
      summary: Tell what a grant would mean for verification
      parameters:
        - {name: personId, in: query, schema: {type: string}, description: 'The holder: give one of the two.'}
        - {name: identityId, in: query, schema: {type: string}, description: 'The holder: give one of the two.'}
        - {name: serviceId, in: query, required: true, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/GrantPreviewResponse'}}}
  /grants/{id}/extend:
    post:
      operationId: extendGrant
      summary: Postpone the end of a grant
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/GrantExtension'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/GrantResponse'}}}

  # Network files
  /network:
    get:
      operationId: exportNetwork
      summary: Export the network file. With ?format=openziti it has the format of 'ziti ops export', which this document does not describe
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/NetworkFileResponse'}}}
  /network/plan:
    post:
      operationId: planNetwork
      summary: Show what applying a network file would do
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PlanRequest'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PlanResponse'}}}
        '409':
          description: 'CONFLICT: a service has another version.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /network/apply:
    post:
      operationId: applyNetwork
      summary: Apply a network file, in one change. To expose a service, give a file with only 'expose'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PlanRequest'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PlanResponse'}}}
        '400':
          description: If the file has mistakes or failing tests, the plan is in error.cause.data.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
        '409':
          description: 'CONFLICT: the network has changed meanwhile. Retry.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /network/exposed:
    get:
      operationId: getExposedService
      summary: Get a service as it stands under 'expose'
      parameters:
        - {name: service, in: query, required: true, schema: {type: string}, description: Its name.}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ExposedServiceOptionsResponse'}}}
  /network/unused:
    get:
      operationId: getUnusedAccess
      summary: List the access that Dial policies give and nobody has used
      parameters:
        - name: seconds
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 1, maximum: 999999999}
          description: The period, which ends now.
        - {name: service, in: query, schema: {type: string}, description: 'Its name. Default: all.'}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/UnusedAccessResponse'}}}
  /network/proposal:
    get:
      operationId: getProposal
      summary: Get a network file that narrows a subnet, wildcard or port range to the destinations that were used
      parameters:
        - name: seconds
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 1, maximum: 999999999}
          description: The period, which ends now.
        - {name: service, in: query, required: true, schema: {type: string}, description: Its name.}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ProposalResponse'}}}
        '503':
          description: The history of a controller cannot be read.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}

  # History and diagnosis
  /history:
    get:
      operationId: getHistory
      summary: Get a page of the history, from all controllers
      parameters:
        - name: person
          in: query
          schema: {type: string}
          description: One person, by name or id. Like 'device', it also matches the other party. The answer is 400 if it fits several.
        - name: destination
          in: query
          schema: {type: string}
          description: Only dials to this address, subnet or wildcard, as [tcp:|udp:]ADDRESS[:PORTS].
        - {name: historyQuery, in: query, explode: true, schema: {$ref: '#/components/schemas/HistoryQuery'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/HistoryPageResponse'}}}
  /history/period:
    get:
      operationId: getHistoryPeriod
      summary: Get how long the history is kept
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/HistoryPeriodResponse'}}}
    put:
      operationId: setHistoryPeriod
      summary: Set how long the history is kept. Older records are deleted within a minute
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/HistoryPeriodChange'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/HistoryPeriodResponse'}}}
  /diagnosis/explain:
    get:
      operationId: explain
      summary: Check each step between an identity and a service
      parameters:
        - {name: identity, in: query, required: true, schema: {type: string}, description: 'Name or id, person:NAME or group:NAME.'}
        - {name: question, in: query, explode: true, schema: {$ref: '#/components/schemas/Question'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ExplanationResponse'}}}
  /diagnosis/hosting:
    get:
      operationId: explainHosting
      summary: Check whether an identity could host a service now
      parameters:
        - {name: identity, in: query, required: true, schema: {type: string}, description: Name or id.}
        - {name: service, in: query, required: true, schema: {type: string}, description: Name or id.}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ExplanationResponse'}}}
  /diagnosis/paths:
    get:
      operationId: listPaths
      summary: List the paths to a service, from each router
      parameters:
        - {name: service, in: query, required: true, schema: {type: string}, description: Name or id.}
        - {name: instance, in: query, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/ServicePath'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /diagnosis/status:
    get:
      operationId: getStatus
      summary: Get what is unhealthy, and the gaps in the network's protection
      parameters:
        - name: limit
          in: query
          schema: {type: integer, format: int64, minimum: 0, maximum: 500}
          description: 'Problems to list of each kind. Default: 5.'
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/StatusResponse'}}}
  /diagnosis/refusals:
    get:
      operationId: listRefusals
      summary: List the latest refused dial or login of each identity and service that this controller has heard of
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {x-java: actors.controller.diagnosis.RecentRefusals$Refusal}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /public-url:
    get:
      operationId: getPublicUrl
      summary: Get the URL of the public name, if there is one
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicUrlResponse'}}}

  # SSO and CI
  /sso-providers/{id}:
    delete:
      operationId: deleteSsoProvider
      summary: Delete one SSO provider
      parameters:
        - name: withPeople
          in: query
          schema: {type: boolean}
          description: Also deletes its people and their devices. Required while it has any.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /sso-providers/trial:
    post:
      operationId: tryNewSsoProvider
      summary: Try a login at a provider, without adding it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              allOf: [{$ref: '#/components/schemas/SsoProviderCreate'}, {$ref: '#/components/schemas/SsoTrialRequest'}]
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SsoTrialResponse'}}}
  /sso-providers/{id}/trial:
    post:
      operationId: trySsoProvider
      summary: Try a login at a provider, and store nothing
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SsoTrialRequest'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SsoTrialResponse'}}}
  /sso-providers/{id}/scim:
    get:
      operationId: getScim
      summary: Get the state of a provider's provisioning
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ScimResponse'}}}
    put:
      operationId: replaceScimToken
      summary: Create or replace a provider's SCIM token
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ScimResponse'}}}
    delete:
      operationId: deleteScimToken
      summary: Delete a provider's SCIM token
      responses:
        '200': {$ref: '#/components/responses/Empty'}

  # Identities
  /identities/{id}/disable:
    post:
      operationId: disableIdentity
      summary: Disable an identity
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [durationMinutes]
              properties:
                durationMinutes: {type: integer, format: int64, description: '0 for no end.'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /identities/{id}/enable:
    post:
      operationId: enableIdentity
      summary: Enable an identity, also after a lockout
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /identities/{id}/revoke:
    post:
      operationId: revokeIdentity
      summary: Disable an identity, and get a receipt from all nodes
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/IdentitySummaryRevokedResponse'}}}
  /identities/{id}/logout:
    post:
      operationId: logOutIdentity
      summary: End all logins of an identity, and get a receipt from all nodes
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/Restoration'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/IdentitySummaryLoggedOutResponse'}}}
  /identities/{id}/undo-revocation:
    post:
      operationId: undoIdentityRevocation
      summary: Enable an identity, and list the credentials that work again
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Restoration'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/IdentitySummaryRestoredResponse'}}}
  /identities/{id}/mfa:
    delete:
      operationId: removeIdentityMfa
      summary: Remove an identity's MFA enrollment, and the TOTP apps that it shares with its person's other devices
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /identities/{id}/services:
    get:
      operationId: listIdentityServices
      summary: List the services that an identity may dial or bind
      parameters:
        - {name: pagingByPolicyType, in: query, explode: true, schema: {$ref: '#/components/schemas/PagingByPolicyType'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ServiceList'}}}
  /identities/{id}/policy-advice/{serviceId}:
    get:
      operationId: getPolicyAdvice
      summary: Get what the policies allow an identity to do with a service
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
                    required: [identityId, serviceId, identity, service, commonRouters]
                    properties:
                      identityId: {type: string}
                      serviceId: {type: string}
                      identity: {$ref: '#/components/schemas/Reference'}
                      service: {$ref: '#/components/schemas/Reference'}
                      isDialAllowed: {type: boolean}
                      isBindAllowed: {type: boolean}
                      identityRouterCount: {type: integer, format: int64}
                      serviceRouterCount: {type: integer, format: int64}
                      commonRouters:
                        type: array
                        items:
                          type: object
                          allOf: [{$ref: '#/components/schemas/Reference'}]
                          required: [isOnline]
                          properties:
                            isOnline: {type: boolean}
                        nullable: true
                  meta: {$ref: '#/components/schemas/Meta'}
  /identities/{id}/service-configs:
    get:
      operationId: listIdentityServiceConfigs
      summary: List the configs that replace those of services for an identity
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
                      allOf: [{$ref: '#/components/schemas/ServiceConfig'}]
                      required: [service, config]
                      properties:
                        service: {$ref: '#/components/schemas/Reference'}
                        config: {$ref: '#/components/schemas/Reference'}
                  meta: {$ref: '#/components/schemas/ListMeta'}
    post:
      operationId: addIdentityServiceConfigs
      summary: Add such configs
      requestBody:
        required: true
        content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ServiceConfig'}}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
    delete:
      operationId: removeIdentityServiceConfigs
      summary: Remove such configs
      requestBody:
        required: true
        content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ServiceConfig'}}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /identities/{id}/posture-data:
    get:
      operationId: getPostureData
      summary: Get the latest posture responses of an identity's devices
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
                    required: [os, domain, mac, processes, apiSessionPostureData]
                    properties:
                      os:
                        type: object
                        allOf: [{$ref: '#/components/schemas/PostureAnswer'}]
                        required: [type, version, build]
                        properties:
                          type: {type: string, nullable: true}
                          version: {type: string, nullable: true}
                          build: {type: string, nullable: true}
                      domain:
                        type: object
                        allOf: [{$ref: '#/components/schemas/PostureAnswer'}]
                        required: [domain]
                        properties:
                          domain: {type: string, nullable: true}
                      mac:
                        type: object
                        allOf: [{$ref: '#/components/schemas/PostureAnswer'}]
                        required: [addresses]
                        properties:
                          addresses: {type: array, items: {type: string}, nullable: true}
                      processes:
                        type: array
                        items:
                          type: object
                          allOf: [{$ref: '#/components/schemas/PostureAnswer'}]
                          required: [path, binaryHash, isRunning, signerFingerprints]
                          properties:
                            path: {type: string}
                            binaryHash: {type: string}
                            isRunning: {type: boolean}
                            signerFingerprints: {type: array, items: {type: string}}
                      apiSessionPostureData:
                        type: object
                        additionalProperties:
                          type: object
                          required: [mfa, endpointState, sdkInfo]
                          properties:
                            mfa:
                              type: object
                              required: [apiSessionId, passedMfa, passedAt, passedOnWake, passedOnUnlock]
                              properties:
                                apiSessionId: {type: string}
                                passedMfa: {type: boolean}
                                passedAt: {type: string, format: date-time, nullable: true}
                                passedOnWake: {type: boolean, nullable: true}
                                passedOnUnlock: {type: boolean, nullable: true}
                            endpointState:
                              type: object
                              required: [wokenAt, unlockedAt]
                              properties:
                                wokenAt: {type: string, format: date-time, nullable: true}
                                unlockedAt: {type: string, format: date-time, nullable: true}
                            sdkInfo: {type: object, additionalProperties: true}
                        description: By API session.
                  meta: {$ref: '#/components/schemas/Meta'}
  /identities/{id}/failed-service-requests:
    get:
      operationId: listFailedServiceRequests
      summary: List the service sessions that posture checks have refused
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
                    type: array
                    items:
                      type: object
                      required: [apiSessionId, serviceId, serviceName, sessionType, when, policyFailures]
                      properties:
                        apiSessionId: {type: string}
                        serviceId: {type: string}
                        serviceName: {type: string}
                        sessionType: {type: string, enum: [Dial, Bind]}
                        when: {type: string, format: date-time}
                        policyFailures:
                          type: array
                          items:
                            type: object
                            required: [policyId, policyName, checks]
                            properties:
                              policyId: {type: string}
                              policyName: {type: string}
                              checks:
                                type: array
                                items:
                                  type: object
                                  required: [postureCheckId, postureCheckName, postureCheckType, actualValue, expectedValue]
                                  properties:
                                    postureCheckId: {type: string}
                                    postureCheckName: {type: string}
                                    postureCheckType: {type: string}
                                    actualValue: {description: The form depends on the type.}
                                    expectedValue: {description: The form depends on the type.}
                                    semantic: {type: string, enum: [AllOf, AnyOf]}
                                    criteria: {type: object, additionalProperties: true}
                  meta: {$ref: '#/components/schemas/Meta'}
  /authenticators/{id}/re-enroll:
    post:
      operationId: reEnrollAuthenticator
      summary: Replace an authenticator with an enrollment
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Expiry'}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CreatedResponse'}}}
  /authenticators/{id}/request-extend:
    post:
      operationId: requestCertificateRenewal
      summary: Ask the identity's SDK to renew its certificate
      requestBody:
        required: false
        content: {application/json: {schema: {type: object, properties: {rollKeys: {type: boolean}}}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /enrollments/{id}/refresh:
    post:
      operationId: refreshEnrollment
      summary: Replace the token of an enrollment
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Expiry'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CreatedResponse'}}}
  /enrollment-keys:
    post:
      operationId: createEnrollmentKey
      summary: Create a token with which several machines enroll
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/EnrollmentKeyCreate'}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EnrollmentKeyCreatedResponse'}}}
  /cas/{id}/verify:
    post:
      operationId: verifyCa
      summary: Prove that you have the CA's key
      requestBody:
        required: true
        content:
          text/plain: {schema: {type: string, description: 'A certificate of this CA in PEM, with the verification token as common name.'}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /cas/{id}/jwt:
    get:
      operationId: getCaJwt
      summary: Get the token with which the CA's certificates enroll
      responses:
        '200':
          description: Success.
          content: {application/jwt: {schema: {type: string, format: binary}}}
  /sessions/{id}/route-path:
    get:
      operationId: getSessionRoutePath
      summary: Get the routers of a circuit of this session
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: object, required: [routePath], properties: {routePath: {type: array, items: {type: string}}}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /retirements:
    post:
      operationId: retireKey
      summary: Retire the key of a certificate
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/RetirementRequest'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/RetirementResponse'}}}
  /retirements/entries:
    get:
      operationId: listRetirements
      summary: List the retired keys and routers
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/RetirementEntry'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /direct-paths:
    get:
      operationId: getDirectPaths
      summary: Tell whether the network has direct paths on
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/DirectPathsResponse'}}}
    put:
      operationId: setDirectPaths
      summary: Turn direct paths on or off
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/DirectPathsRequest'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/DirectPathsResponse'}}}
  /trusted-routers:
    get:
      operationId: getTrustedRouters
      summary: List the trusted routers
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/TrustedRoutersResponse'}}}
  /trusted-routers/{id}:
    put:
      operationId: addTrustedRouter
      summary: Trust a router until it must enroll again
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/TrustedRoutersResponse'}}}
    delete:
      operationId: removeTrustedRouter
      summary: Stop trusting a router
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/TrustedRoutersResponse'}}}
  /unconfirmed-restores:
    get:
      operationId: listUnconfirmedRestores
      summary: List the restores that await a confirmation. Meanwhile the network serves only administrators
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/Restore'}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /unconfirmed-restores/{id}/confirm:
    post:
      operationId: confirmRestore
      summary: Confirm a restore, and so serve everybody whom the network knows now
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /company:
    get:
      operationId: getCompany
      summary: Get the company's name, which the portal and the dashboard show
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CompanyResponse'}}}
    put:
      operationId: setCompany
      summary: Set the company's name
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/Company'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CompanyResponse'}}}
  /webhooks:
    get:
      operationId: listWebhooks
      summary: List the webhooks, with their state at this controller
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
                  meta: {$ref: '#/components/schemas/Meta'}
    post:
      operationId: createWebhook
      summary: Store a webhook, which every controller then runs
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/WebhookCreate'}]}}}
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookCreatedResponse'}}}
  /webhooks/{name}:
    delete:
      operationId: deleteWebhook
      summary: Remove a stored webhook
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /webhooks/{name}/test:
    post:
      operationId: testWebhook
      summary: Send one event of the type webhook.test
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTestResponse'}}}
  /key-replacements:
    post:
      operationId: replaceKeys
      summary: Replace keys of the public name and the web apps
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/KeyReplacementRequest'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/KeyReplacementResponse'}}}
    get:
      operationId: getKeyReplacement
      summary: Tell what the controllers still have to do for the last replacement
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/KeyReplacementResponse'}}}
  /public-revocations:
    post:
      operationId: revokePublicCertificate
      summary: Revoke a certificate at the ACME server
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, allOf: [{$ref: '#/components/schemas/PublicRevocation'}]}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyResponse'}}}

  # Services
  /services/{id}/identities:
    get:
      operationId: listServiceIdentities
      summary: List the identities that may dial or bind a service
      parameters:
        - {name: pagingByPolicyType, in: query, explode: true, schema: {$ref: '#/components/schemas/PagingByPolicyType'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/IdentityList'}}}

  # Policies
  /identity-role-attributes:
    get:
      operationId: listIdentityRoleAttributes
      summary: List the role attributes of identities
      parameters:
        - {name: attributeFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/AttributeFilter'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data, meta]
                properties:
                  data: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /service-role-attributes:
    get:
      operationId: listServiceRoleAttributes
      summary: List the role attributes of services
      parameters:
        - {name: attributeFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/AttributeFilter'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data, meta]
                properties:
                  data: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /edge-router-role-attributes:
    get:
      operationId: listEdgeRouterRoleAttributes
      summary: List the role attributes of edge routers
      parameters:
        - {name: attributeFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/AttributeFilter'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data, meta]
                properties:
                  data: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /posture-check-role-attributes:
    get:
      operationId: listPostureCheckRoleAttributes
      summary: List the role attributes of posture checks
      parameters:
        - {name: attributeFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/AttributeFilter'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data, meta]
                properties:
                  data: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /identity-role-attribute-usage:
    get:
      operationId: listIdentityRoleAttributeUsage
      summary: List what uses each role attribute of identities
      parameters:
        - {name: usageFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/UsageFilter'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AttributeUsageList'}}}
  /service-role-attribute-usage:
    get:
      operationId: listServiceRoleAttributeUsage
      summary: List what uses each role attribute of services
      parameters:
        - {name: usageFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/UsageFilter'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AttributeUsageList'}}}
  /edge-router-role-attribute-usage:
    get:
      operationId: listEdgeRouterRoleAttributeUsage
      summary: List what uses each role attribute of edge routers
      parameters:
        - {name: usageFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/UsageFilter'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AttributeUsageList'}}}
  /posture-check-role-attribute-usage:
    get:
      operationId: listPostureCheckRoleAttributeUsage
      summary: List what uses each role attribute of posture checks
      parameters:
        - {name: usageFilter, in: query, explode: true, schema: {$ref: '#/components/schemas/UsageFilter'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AttributeUsageList'}}}

  # Routers
  /edge-routers/{id}/re-enroll:
    post:
      operationId: reEnrollEdgeRouter
      summary: Invalidate a router's certificate, and create a new enrollment token
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /unconfirmed-routers:
    get:
      operationId: listUnconfirmedRouters
      summary: List the excluded routers that may still have circuits, without filter or pages
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/UnconfirmedRouterList'}}}
  /unconfirmed-routers/{id}:
    delete:
      operationId: dismissUnconfirmedRouter
      summary: Stop waiting for an excluded router
      responses:
        '200': {$ref: '#/components/responses/Empty'}

  # The controller
  /summary:
    get:
      operationId: getSummary
      summary: Count the entities of each kind
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: object, additionalProperties: {type: integer, format: int64}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /database/snapshot:
    post:
      operationId: createSnapshot
      summary: Copy the controller's data to its own disk
      responses:
        '200': {$ref: '#/components/responses/Empty'}

components:
  schemas:
    # Grants and requests
    RequestPolicyCreate: {type: object, allOf: [{x-file: requestPolicy}], x-required: [name, maxDuration]}
    RequestPolicy:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: requestPolicy}]
      required: [serviceRolesDisplay, requesterRolesDisplay, approverRolesDisplay]
      properties:
        serviceRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
        requesterRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
        approverRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
      x-nullable: [serviceRoles, requesterRoles, approverRoles]

    # Network files
    NetworkFile: {x-file: '#'}

    # SSO and CI
    SsoProviderCreate: {type: object, allOf: [{$ref: '#/components/schemas/SsoProviderPatch'}], x-required: [name, issuer, clientId]}
    SsoProviderPreset: {x-java: actors.model.entity.SsoProvider$Preset}
    JoinRulePreset: {x-java: actors.model.entity.JoinRule$Preset}

    # Identities
    IdentityCreate:
      type: object
      allOf: [{x-file: identity}]
      required: [type, enrollment]
      properties:
        type: {type: string, enum: [Default, User, Device, Service, Router], description: All but Router mean Default.}
        enrollment:
          type: object
          properties:
            ott: {type: boolean, description: A one-time token.}
            ottca: {type: string, description: The id of the CA whose certificate enrolls.}
            updb: {type: string, description: The username for a password.}
          description: Only for a new identity. The first of these counts.
      x-required: [name, type, isAdmin]
    RevocationReceiptState: {x-java: actors.controller.status.RevocationReceipt$State}
    PagingByPolicyType:
      type: object
      allOf: [{$ref: '#/components/schemas/Paging'}]
      properties:
        policyType: {type: string, enum: [dial, bind]}
    ServiceConfig:
      type: object
      required: [serviceId, configId]
      properties:
        serviceId: {type: string}
        configId: {type: string}
    PostureAnswer:
      type: object
      required: [postureCheckId, lastUpdatedAt, timedOut]
      properties:
        postureCheckId: {type: string}
        lastUpdatedAt: {type: string, format: date-time, nullable: true}
        timedOut: {type: boolean}
    IdentityType: {type: object, allOf: [{$ref: '#/components/schemas/Entity'}], required: [name], properties: {name: {type: string}}}
    AuthenticatorCreate:
      type: object
      allOf: [{$ref: '#/components/schemas/Tagged'}]
      required: [identityId, method]
      properties:
        identityId: {type: string}
        method: {type: string, enum: [cert, updb]}
        username: {type: string, description: For updb.}
        password: {type: string, description: For updb.}
        certPem: {type: string, description: For cert.}
    AuthenticatorUpdate:
      type: object
      allOf: [{$ref: '#/components/schemas/Tagged'}]
      required: [username, password]
      properties:
        username: {type: string}
        password: {type: string}
    EnrollmentCreate:
      type: object
      allOf:
        - required: [identityId, method]
          properties:
            identityId: {type: string}
            method: {type: string, enum: [ott, ottca, updb]}
        - {$ref: '#/components/schemas/Expiry'}
      properties:
        username: {type: string, description: For updb.}
        caId: {type: string, description: For ottca.}
    Enrollment:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [method, token, expiresAt]
      properties:
        method: {type: string}
        token: {type: string, description: Empty if the caller may not see it.}
        jwt: {type: string, description: The enrollment token that users get.}
        expiresAt: {type: string, format: date-time}
        identityId: {type: string}
        edgeRouterId: {type: string}
        transitRouterId: {type: string}
        caId: {type: string}
        username: {type: string}
        identity: {$ref: '#/components/schemas/Reference'}
        edgeRouter: {$ref: '#/components/schemas/Reference'}
        transitRouter: {$ref: '#/components/schemas/Reference'}
    AuthPolicyCreate: {type: object, allOf: [{x-file: authPolicy}], x-optional: [tags, secondary.requireExtJwtSigner]}
    AuthPolicy: {type: object, allOf: [{$ref: '#/components/schemas/AuthPolicyCreate'}, {$ref: '#/components/schemas/Entity'}]}
    ExternalJwtSignerCreate: {type: object, allOf: [{x-file: externalJwtSigner}], x-required: [name, issuer, audience, enabled]}
    ExternalJwtSigner:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: externalJwtSigner}]
      required: [fingerprint, commonName, notBefore, notAfter]
      properties:
        fingerprint: {type: string, nullable: true}
        commonName: {type: string}
        notBefore: {type: string, format: date-time}
        notAfter: {type: string, format: date-time}
      x-nullable: [certPem, jwksEndpoint, kid, externalAuthUrl, clientId, scopes]
      x-optional: [enrollToCertEnabled, enrollToTokenEnabled, enrollAttributeClaimsSelector]
    CaCreate:
      type: object
      allOf: [{x-file: ca}]
      x-required: [name, certPem, isAuthEnabled, isOttCaEnrollmentEnabled, isAutoCaEnrollmentEnabled, identityRoles]
    Ca:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: ca}]
      required: [fingerprint, verificationToken, isVerified]
      properties:
        fingerprint: {type: string}
        verificationToken: {type: string}
        isVerified: {type: boolean}
      x-nullable: [identityRoles]
      x-optional: [externalIdClaim]
    RevocationCreate:
      type: object
      allOf: [{$ref: '#/components/schemas/Tagged'}]
      required: [id, type]
      properties:
        id: {type: string, description: 'Of the token, the API session or the identity.'}
        type: {type: string, enum: [JTI, API_SESSION, IDENTITY]}
    Revocation:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [type, expiresAt]
      properties:
        type: {type: string, enum: [JTI, API_SESSION, IDENTITY]}
        expiresAt: {type: string, format: date-time}

    # Services
    ServiceCreate: {type: object, allOf: [{x-file: service}], x-required: [name, encryptionRequired]}
    ConfigCreate: {type: object, allOf: [{x-file: config}], x-optional: [tags]}
    Config:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: config}]
      required: [configType]
      properties:
        configType: {$ref: '#/components/schemas/Reference'}
    ConfigTypeCreate: {type: object, allOf: [{x-file: configType}], x-required: [name]}
    ConfigType: {type: object, allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: configType}], x-nullable: [schema]}
    TerminatorCreate:
      type: object
      allOf: [{$ref: '#/components/schemas/TerminatorSettings'}]
      properties:
        identity: {type: string, description: 'The instance, for addressable terminators.'}
        identitySecret: {type: string, description: Base64.}
    Terminator:
      type: object
      allOf: [{$ref: '#/components/schemas/TerminatorState'}]
      required: [identity]
      properties:
        identity: {type: string}

    # Policies
    NamedRole:
      type: object
      required: [role, name]
      properties:
        role: {type: string}
        name: {type: string, description: 'The role, with a name in place of an id.'}
    ServicePolicyCreate: {type: object, allOf: [{x-file: servicePolicy}], x-required: [name, type, semantic]}
    ServicePolicy:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: servicePolicy}]
      required: [identityRolesDisplay, serviceRolesDisplay, postureCheckRolesDisplay]
      properties:
        identityRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
        serviceRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
        postureCheckRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
      x-nullable: [identityRoles, serviceRoles, postureCheckRoles]
    EdgeRouterPolicyCreate: {type: object, allOf: [{x-file: edgeRouterPolicy}], x-required: [name, semantic]}
    EdgeRouterPolicy:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: edgeRouterPolicy}]
      required: [isSystem, identityRolesDisplay, edgeRouterRolesDisplay]
      properties:
        isSystem: {type: boolean}
        identityRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
        edgeRouterRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
      x-nullable: [identityRoles, edgeRouterRoles]
    ServiceEdgeRouterPolicyCreate: {type: object, allOf: [{x-file: serviceEdgeRouterPolicy}], x-required: [name, semantic]}
    ServiceEdgeRouterPolicy:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: serviceEdgeRouterPolicy}]
      required: [serviceRolesDisplay, edgeRouterRolesDisplay]
      properties:
        serviceRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
        edgeRouterRolesDisplay: {type: array, items: {$ref: '#/components/schemas/NamedRole'}}
      x-nullable: [serviceRoles, edgeRouterRoles]
    PostureCheckCreate:
      type: object
      allOf: [{x-file: postureCheck}]
      x-required: [name, typeId]
      x-optional: [operatingSystems.versions, process.hashes, process.signerFingerprint, processes.hashes, processes.signerFingerprints]
    PostureCheckPatch:
      type: object
      allOf: [{$ref: '#/components/schemas/PostureCheckCreate'}]
      x-required: [typeId]
      x-optional: [process.osType, process.path]
    PostureCheck:
      type: object
      allOf: [{$ref: '#/components/schemas/PostureCheckCreate'}, {$ref: '#/components/schemas/Entity'}]
      required: [roleAttributes, version]
      properties:
        roleAttributes: {type: array, items: {type: string}}
        version: {type: integer, format: int64, description: Counts its updates.}
      x-nullable: [process.hashes]
    PostureCheckType:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [name, version, operatingSystems]
      properties:
        name: {type: string}
        version: {type: string, nullable: true}
        operatingSystems:
          type: array
          items:
            type: object
            required: [type, versions]
            properties:
              type: {type: string}
              versions: {type: array, items: {type: string}, nullable: true}
    AttributeFilter:
      type: object
      properties:
        filter: {type: string, description: 'Such as: id contains "db" limit 10. Without a limit the list is complete.'}
    UsageFilter: {type: object, allOf: [{$ref: '#/components/schemas/AttributeFilter'}], properties: {withIds: {type: boolean}}}
    AttributeUsage:
      type: object
      required: [roleAttribute, usage]
      properties:
        roleAttribute: {type: string}
        usage:
          type: object
          additionalProperties:
            type: object
            required: [count, ids]
            properties:
              count: {type: integer, format: int64}
              ids: {type: array, items: {type: string}, nullable: true}
          description: By kind of entity.

    # Routers
    EdgeRouterCreate: {type: object, allOf: [{x-file: edgeRouter}, {$ref: '#/components/schemas/RouterSettings'}], x-required: [name]}
    EdgeRouter:
      type: object
      allOf: [{x-file: edgeRouter}, {$ref: '#/components/schemas/TransitRouter'}]
      required: [certPem, hostname, syncStatus, supportedProtocols, capabilities, versionInfo]
      properties:
        certPem: {type: string, nullable: true}
        hostname: {type: string}
        syncStatus: {type: string}
        supportedProtocols: {type: object, additionalProperties: {type: string}}
        capabilities: {type: array, items: {type: string}, nullable: true}
        capabilitiesMask: {type: integer, format: int64}
        versionInfo: {$ref: '#/components/schemas/RouterVersion'}
      x-nullable: [roleAttributes]
      x-optional: [fingerprint]
    TransitRouterCreate: {$ref: '#/components/schemas/RouterSettings'}
    TransitRouter:
      type: object
      allOf: [{$ref: '#/components/schemas/RouterState'}]
      required: [isOnline, isVerified, unverifiedCertPem, unverifiedFingerprint]
      properties:
        isOnline: {type: boolean}
        isVerified: {type: boolean}
        unverifiedCertPem: {type: string, nullable: true}
        unverifiedFingerprint: {type: string, nullable: true}
        enrollmentToken: {type: string, description: 'Until it has enrolled, for callers who may change routers.'}
        enrollmentJwt: {type: string, description: 'Until it has enrolled, for callers who may change routers.'}
        enrollmentCreatedAt: {type: string, format: date-time}
        enrollmentExpiresAt: {type: string, format: date-time}
    RouterCreate: {$ref: '#/components/schemas/RouterSettings'}
    Router: {$ref: '#/components/schemas/TransitRouter'}
