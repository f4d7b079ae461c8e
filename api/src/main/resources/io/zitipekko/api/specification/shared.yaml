# What several APIs have. design/api-descriptions.md says how a controller completes it.

paths:
  # The network
  /downloads:
    get:
      operationId: listDownloads
      summary: Get the client packages that this controller offers, and the lines that install them
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/DownloadsResponse'}}}
  /version:
    get:
      operationId: getVersion
      summary: Get the controller's version, APIs and capabilities
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/VersionResponse'}}}
  /enumerated-capabilities:
    get:
      operationId: listCapabilities
      summary: List the capabilities that a controller may have
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /enumerated-router-capabilities:
    get:
      operationId: listRouterCapabilities
      summary: List the capabilities that a router may have
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /network-jwts:
    get:
      operationId: listNetworkJwts
      summary: List the tokens that identify the network
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/NetworkJwtList'}}}
  /controllers:
    get:
      operationId: listControllers
      summary: List controllers
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/ControllerList'}}}
  /retirements:
    get:
      operationId: getRetirements
      summary: Get the signed list of retired keys
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/RetirementSignedResponse'}}}
  /database/check-data-integrity:
    post:
      operationId: checkDataIntegrity
      summary: Start a search for references to missing entities
      responses:
        '202':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyResponse'}}}
  /database/fix-data-integrity:
    post:
      operationId: fixDataIntegrity
      summary: Start the same search, which repairs nothing
      responses:
        '202':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyResponse'}}}
  /database/data-integrity-results:
    get:
      operationId: getDataIntegrityResults
      summary: Get the results of the last search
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
                    required: [inProgress, fixingErrors, tooManyErrors, startTime, endTime, error, results]
                    properties:
                      inProgress: {type: boolean}
                      fixingErrors: {type: boolean}
                      tooManyErrors: {type: boolean}
                      startTime: {type: string, format: date-time, nullable: true}
                      endTime: {type: string, format: date-time, nullable: true}
                      error: {type: string, nullable: true}
                      results:
                        type: array
                        items:
                          type: object
                          required: [description, fixed]
                          properties:
                            description: {type: string}
                            fixed: {type: boolean}
                        nullable: true
                  meta: {$ref: '#/components/schemas/Meta'}
  /openapi.json:
    get:
      operationId: getOpenApi
      summary: Get this document
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
  /swagger.json:
    get:
      operationId: getSwagger
      summary: Get the list of operations in Swagger 2.0
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
  /docs:
    get:
      operationId: getDocs
      summary: Get a page that links to the documents
      responses:
        '200':
          description: Success.
          content: {text/html: {}}
  /specs:
    get:
      operationId: listSpecs
      summary: List the Swagger 2.0 document of the first API
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SpecList'}}}
  /specs/{id}:
    get:
      operationId: getSpec
      summary: 'Get an entry of that list: edge-client or edge-management'
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SpecResponse'}}}
  /specs/{id}/spec:
    get:
      operationId: getSpecDocument
      summary: Get a Swagger 2.0 document
      responses:
        '200':
          description: Success.
          content:
            text/yaml: {schema: {type: object, additionalProperties: true}}
            application/json: {schema: {type: object, additionalProperties: true}}

  # Logins
  /authenticate:
    post:
      operationId: authenticate
      summary: Log in with a password, the connection's certificate, or an external JWT as bearer token
      parameters:
        - {name: method, in: query, required: true, schema: {type: string, enum: [password, cert, ext-jwt]}}
      requestBody:
        required: false
        content: {application/json: {schema: {x-java: api.client.AuthenticationRoutes$LoginBody}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CurrentApiSessionResponse'}}}
        '401':
          description: INVALID_AUTH or SSO_REFUSED.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /authenticate/mfa:
    post:
      operationId: authenticateMfa
      summary: Complete a login with a TOTP or recovery code
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MfaCode'}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /current-api-session:
    get:
      operationId: getCurrentApiSession
      summary: Get your API session
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CurrentApiSessionResponse'}}}
    delete:
      operationId: logOut
      summary: End your API session
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /current-api-session/service-updates:
    get:
      operationId: getServiceUpdates
      summary: Get the time at which your services last changed
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: object, required: [lastChangeAt], properties: {lastChangeAt: {type: string, format: date-time}}}
                  meta: {$ref: '#/components/schemas/Meta'}
  /current-api-session/totp-token:
    post:
      operationId: createTotpToken
      summary: Get a token that proves a TOTP code to routers
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MfaCode'}}}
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
                    required: [token, issuedAt]
                    properties:
                      token: {type: string}
                      issuedAt: {type: string, format: date-time}
                  meta: {$ref: '#/components/schemas/Meta'}
  /current-api-session/certificates:
    get:
      operationId: listSessionCertificates
      summary: List the certificates of your API session
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SessionCertificateList'}}}
    post:
      operationId: createSessionCertificate
      summary: Get a certificate for your API session
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, allOf: [{x-java: api.client.SessionCertificateRoutes$CertificateBody}], x-required: [csr]}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    allOf: [{$ref: '#/components/schemas/Created'}]
                    required: [certificate, cas]
                    properties:
                      certificate: {type: string, description: PEM.}
                      cas: {type: string, description: PEM.}
                  meta: {$ref: '#/components/schemas/Meta'}
  /current-api-session/certificates/{id}:
    get:
      operationId: getSessionCertificate
      summary: Get a certificate of your API session
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SessionCertificateResponse'}}}
    delete:
      operationId: deleteSessionCertificate
      summary: Delete a certificate of your API session
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /sso/providers:
    get:
      operationId: listPublicSsoProviders
      summary: List the SSO providers at which people log in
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
                      allOf: [{$ref: '#/components/schemas/PublicSigner'}]
                      required: [network]
                      properties:
                        network: {type: string, description: Names this network in the nonce of a login.}
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /sso/providers/{id}/token:
    post:
      operationId: redeemSsoGrant
      summary: Call a provider's token endpoint, with the client secret added
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                grant_type: {type: string}
                code: {type: string}
                code_verifier: {type: string}
                redirect_uri: {type: string}
                device_code: {type: string}
              description: The parameters of an OAuth token request.
      responses:
        '200':
          description: The provider's ID token. With login_again, the network would refuse it, and the client should repeat the login with prompt=login.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
        '400':
          description: An OAuth error, or an error of this API.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
        '429':
          description: Too many logins at once.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
        '502':
          description: The provider cannot be reached.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
  /sso/login:
    get:
      operationId: getSsoLogin
      summary: Get the SSO login of the device whose certificate the connection has
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SsoLoginResponse'}}}
    post:
      operationId: renewSsoLogin
      summary: Renew that login, with an ID token as bearer token
      parameters:
        - {name: host, in: query, schema: {type: string}, description: The device's host name.}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/SsoLoginResponse'}}}
  /sso/device:
    delete:
      operationId: removeOwnDevice
      summary: Delete the person's device whose certificate the connection has, unless it is revoked
      responses:
        '200': {$ref: '#/components/responses/Empty'}

  # The caller's identity
  /current-identity:
    get:
      operationId: getCurrentIdentity
      summary: Get your identity
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/IdentityResponse'}}}
  /current-identity/edge-routers:
    get:
      operationId: listOwnEdgeRouters
      summary: List the edge routers that you may use; all of them without a limit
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
                      allOf: [{$ref: '#/components/schemas/Entity'}, {$ref: '#/components/schemas/UsableRouter'}]
                      properties:
                        appData: {type: object, additionalProperties: true}
                      x-without: [urls]
                  meta: {$ref: '#/components/schemas/ListMeta'}
  /current-identity/authenticators:
    get:
      operationId: listOwnAuthenticators
      summary: List your authenticators
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AuthenticatorList'}}}
  /current-identity/authenticators/{id}:
    get:
      operationId: getOwnAuthenticator
      summary: Get one of your authenticators
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AuthenticatorResponse'}}}
    put:
      operationId: updateOwnAuthenticator
      summary: Change your username and password
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              allOf: [{x-java: api.client.CurrentIdentityRoutes$PasswordBody}]
              x-required: [currentPassword, username, password]
      responses:
        '200': {$ref: '#/components/responses/Empty'}
    patch:
      operationId: patchOwnAuthenticator
      summary: Change your username or password
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, allOf: [{x-java: api.client.CurrentIdentityRoutes$PasswordBody}], x-required: [currentPassword]}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /current-identity/authenticators/{id}/extend:
    post:
      operationId: extendOwnAuthenticator
      summary: Get a new certificate
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, allOf: [{x-java: api.client.CurrentIdentityRoutes$ExtendBody}], x-required: [clientCertCsr]}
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
                    required: [clientCert, ca]
                    properties:
                      clientCert: {type: string, description: PEM.}
                      ca: {type: string, description: PEM.}
                  meta: {$ref: '#/components/schemas/Meta'}
  /current-identity/authenticators/{id}/extend-verify:
    post:
      operationId: verifyOwnAuthenticator
      summary: Switch to the new certificate
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, allOf: [{x-java: api.client.CurrentIdentityRoutes$VerifyBody}], x-required: [clientCert]}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /current-identity/mfa:
    post:
      operationId: enrollMfa
      summary: Begin to enroll an authenticator app
      responses:
        '201':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/CreatedResponse'}}}
        '409':
          description: MFA_EXISTS.
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
    get:
      operationId: getMfa
      summary: Get your MFA enrollment, with its secrets until it is verified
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
                    allOf: [{$ref: '#/components/schemas/Entity'}]
                    required: [isVerified, recoveryCodes]
                    properties:
                      isVerified: {type: boolean}
                      provisioningUrl: {type: string}
                      recoveryCodes: {type: array, items: {type: string}, nullable: true}
                  meta: {$ref: '#/components/schemas/Meta'}
    delete:
      operationId: removeMfa
      summary: Remove your MFA enrollment
      parameters:
        - {name: mfa-validation-code, in: header, schema: {type: string}, description: A TOTP or recovery code.}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /current-identity/mfa/verify:
    post:
      operationId: verifyMfa
      summary: Finish the enrollment with a code
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MfaCode'}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /current-identity/mfa/qr-code:
    get:
      operationId: getMfaQrCode
      summary: Get the provisioning URL as a QR code
      responses:
        '200':
          description: Success.
          content: {image/png: {schema: {type: string, format: binary}}}
  /current-identity/mfa/recovery-codes:
    get:
      operationId: getRecoveryCodes
      summary: Get your recovery codes
      parameters:
        - {name: mfa-validation-code, in: header, schema: {type: string}, description: A TOTP or recovery code.}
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
                    allOf: [{$ref: '#/components/schemas/Entity'}]
                    required: [recoveryCodes]
                    properties:
                      recoveryCodes: {type: array, items: {type: string}}
                  meta: {$ref: '#/components/schemas/Meta'}
    post:
      operationId: renewRecoveryCodes
      summary: Replace your recovery codes
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MfaCode'}}}
      responses:
        '200': {$ref: '#/components/responses/Empty'}

  # Access requests
  /access-requests:
    get:
      operationId: listAccessRequests
      summary: List access requests. The client API lists your own, and those that you may decide
      parameters:
        - {name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessRequestList'}}}
        '403':
          description: 'ACCESS_REQUEST_REFUSED: in the client API, the session is not bound to a certificate.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /access-requests/{id}/approve:
    post:
      operationId: approveAccessRequest
      summary: Approve a request. The grant gets its id
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/Decision'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessRequestResponse'}}}
        '403':
          description: 'ACCESS_REQUEST_REFUSED: the caller may not decide it.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  /access-requests/{id}/deny:
    post:
      operationId: denyAccessRequest
      summary: Deny a request
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/Decision'}}}
      responses:
        '200':
          description: Success.
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessRequestResponse'}}}
        '403':
          description: 'ACCESS_REQUEST_REFUSED: the caller may not decide it.'
          content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}

components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: The token from 'ziti-pekko login token', from POST authenticate, or from an OIDC login.
    ztSession: {type: apiKey, in: header, name: zt-session, description: The token from POST authenticate.}
  responses:
    Empty:
      description: Success.
      content: {application/json: {schema: {$ref: '#/components/schemas/EmptyResponse'}}}
    '400Error':
      description: The request is invalid. The cause says why.
      content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
    '401Error':
      description: 'UNAUTHORIZED: the token is missing or invalid, or the caller lacks a permission.'
      content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
    '404Error':
      description: NOT_FOUND.
      content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
    '413Error':
      description: The body is too large.
      content: {application/json: {schema: {$ref: '#/components/schemas/TooLargeResponse'}}}
    '429Error':
      description: The controller is busy. Retry later.
      content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
    '503Error':
      description: CLUSTER_NO_LEADER or TIMEOUT. A change may have been made.
      content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
    OtherError:
      description: Another error.
      content: {application/json: {schema: {$ref: '#/components/schemas/ErrorResponse'}}}
  schemas:
    # Envelopes and parts
    EmptyResponse:
      type: object
      required: [data]
      properties:
        data: {type: object}
        meta: {$ref: '#/components/schemas/Meta'}
    ErrorResponse:
      type: object
      required: [error, meta]
      properties:
        error:
          type: object
          required: [code, message, requestId]
          properties:
            code: {type: string, description: 'For programs, such as NOT_FOUND. The messages may change.'}
            message: {type: string}
            requestId: {type: string}
            reason: {$ref: '#/components/schemas/Reason'}
            cause:
              type: object
              properties:
                field: {type: string}
                reason: {type: string}
                value: {type: string}
                code: {type: string}
                message: {type: string}
                data: {description: 'Details, such as the plan of a refused network file.'}
              description: Either the field that is wrong, or another error.
        meta: {type: object, additionalProperties: true}
    TooLargeResponse:
      type: object
      required: [code, message, cause]
      properties:
        code: {type: string}
        message: {type: string}
        cause: {}
    Meta: {type: object, additionalProperties: true, nullable: true}
    ListMeta:
      type: object
      required: [pagination]
      properties:
        pagination:
          type: object
          required: [limit, offset, totalCount]
          properties:
            limit: {type: integer, format: int64}
            offset: {type: integer, format: int64}
            totalCount: {type: integer, format: int64, description: The number of matches on all pages.}
        filterableFields: {type: array, items: {type: string}}
    Paging:
      type: object
      properties:
        filter:
          type: string
          description: 'A condition, such as: name contains "db" and createdAt > datetime(2026-01-01T00:00:00Z). See meta.filterableFields.'
        sort: {type: string, description: 'Fields, each with asc or desc, separated by commas.'}
        limit: {type: integer, format: int64, minimum: -1, maximum: 500, description: 'The size of a page; -1 for all. Default: 10.'}
        offset: {type: integer, format: int64, minimum: 0, maximum: 100000}
    RoleFilter:
      type: object
      properties:
        roleFilter: {type: array, items: {type: string}, description: "Only entities that these roles select: '#attribute' or '@ID'."}
        roleSemantic: {type: string, enum: [AllOf, AnyOf]}
    Links:
      type: object
      additionalProperties: {type: object, required: [href], properties: {href: {type: string}}}
      description: Related paths, relative to the API.
    Tagged:
      type: object
      properties:
        tags: {type: object, additionalProperties: true, description: 'Custom metadata. Values are strings, numbers, booleans or null.'}
    Entity: {$ref: '#/components/schemas/EntityFields'}
    Reference:
      type: object
      required: [id, entity, '_links']
      properties:
        id: {type: string}
        name: {type: string}
        entity: {type: string, description: Its collection.}
        '_links': {$ref: '#/components/schemas/Links'}
    Created:
      type: object
      required: [id, '_links']
      properties:
        id: {type: string}
        '_links': {$ref: '#/components/schemas/Links'}
    Expiry:
      type: object
      required: [expiresAt]
      properties:
        expiresAt: {type: string, format: date-time, description: Must be in the future.}

    # The network
    Version:
      type: object
      required: [version, revision, buildDate, runtimeVersion, capabilities, apiVersions]
      properties:
        version: {type: string}
        revision: {type: string}
        buildDate: {type: string}
        runtimeVersion: {type: string}
        capabilities: {type: array, items: {type: string}}
        apiVersions:
          type: object
          additionalProperties:
            type: object
            additionalProperties:
              type: object
              required: [path, apiBaseUrls]
              properties:
                path: {type: string}
                apiBaseUrls: {type: array, items: {type: string}}
          description: By API and its version.
    NetworkJwt:
      type: object
      required: [name, token]
      properties:
        name: {type: string}
        token: {type: string}
    Controller:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [name, certPem, fingerprint, isOnline, lastJoinedAt, apiAddresses]
      properties:
        name: {type: string}
        certPem: {type: string}
        fingerprint: {type: string}
        isOnline: {type: boolean}
        lastJoinedAt: {type: string, format: date-time}
        apiAddresses:
          type: object
          additionalProperties:
            type: array
            items:
              type: object
              required: [url, version]
              properties:
                url: {type: string}
                version: {type: string}
          description: By API.
        ctrlAddress: {type: string, description: Only in the management API.}
        isPreferredLeader: {type: boolean, description: Only in the management API.}
    Spec: {type: object, allOf: [{$ref: '#/components/schemas/Entity'}], required: [name], properties: {name: {type: string}}}

    # Logins
    ApiSession:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required:
        - token
        - identityId
        - authenticatorId
        - ipAddress
        - identity
        - configTypes
        - authQueries
        - isMfaRequired
        - isMfaComplete
        - isCertExtendable
        - lastActivityAt
        - cachedLastActivityAt
      properties:
        token: {type: string, description: Empty if the caller may not see it.}
        identityId: {type: string}
        authenticatorId: {type: string}
        ipAddress: {type: string}
        identity: {$ref: '#/components/schemas/Reference'}
        configTypes: {type: array, items: {type: string}}
        authQueries: {type: array, items: {$ref: '#/components/schemas/AuthQuery'}, description: The factors that the login still lacks.}
        isMfaRequired: {type: boolean}
        isMfaComplete: {type: boolean}
        isCertExtendable: {type: boolean}
        lastActivityAt: {type: string, format: date-time}
        cachedLastActivityAt: {type: string, format: date-time}
        improperClientCertChain: {type: boolean}
    CurrentApiSession:
      type: object
      allOf: [{$ref: '#/components/schemas/ApiSession'}]
      required: [token, expiresAt, expirationSeconds]
      properties:
        token: {type: string, description: 'Send it as bearer token, or in the header zt-session.'}
        expiresAt: {type: string, format: date-time, description: Each request postpones it.}
        expirationSeconds: {type: integer, format: int64}
        isCertExtendRequested: {type: boolean}
        isCertKeyRollRequested: {type: boolean}
    AuthQuery:
      type: object
      required: [typeId, provider, scopes]
      properties:
        typeId: {type: string, enum: [MFA, EXT-JWT]}
        provider: {type: string}
        id: {type: string}
        clientId: {type: string}
        format: {type: string}
        httpMethod: {type: string}
        httpUrl: {type: string}
        minLength: {type: integer, format: int64}
        maxLength: {type: integer, format: int64}
        isTotpEnrolled: {type: boolean}
        scopes: {type: array, items: {type: string}, nullable: true}
    SessionCertificate:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [subject, fingerprint, certificate, validFrom, validTo]
      properties:
        subject: {type: string}
        fingerprint: {type: string}
        certificate: {type: string}
        validFrom: {type: string, format: date-time}
        validTo: {type: string, format: date-time}
    PublicSigner:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [name, audience, externalAuthUrl, scopes, targetToken]
      properties:
        name: {type: string}
        audience: {type: string}
        externalAuthUrl: {type: string, nullable: true}
        clientId: {type: string}
        scopes: {type: array, items: {type: string}, nullable: true}
        targetToken: {type: string, enum: [ACCESS, ID]}
        enrollToCertEnabled: {type: boolean}
        enrollToTokenEnabled: {type: boolean}
        sso:
          type: object
          required: [authorizationEndpoint, accountPrompt, deviceCodes, asksUserInfo, hasClientSecret, hasAdminGroup]
          properties:
            authorizationEndpoint: {type: string}
            accountPrompt: {type: string, enum: [select_account, login], description: The OIDC prompt that lets a person choose an account.}
            maxAge: {type: integer, format: int64, description: 'The max_age to ask for, in seconds, so that the token has an auth_time.'}
            loginHint: {type: string, description: How the provider knows a device's owner. Only that device is told.}
            deviceCodes: {type: boolean}
            asksUserInfo: {type: boolean}
            hasClientSecret: {type: boolean}
            hasAdminGroup: {type: boolean}
          description: Only if the signer belongs to an SSO provider.

    # The caller's identity
    Identity:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: identity}]
      required:
        - type
        - authPolicy
        - typeId
        - isDefaultAdmin
        - isMfaEnabled
        - hasApiSession
        - hasEdgeRouterConnection
        - disabled
        - edgeRouterConnectionStatus
        - envInfo
        - sdkInfo
        - interfaces
        - authenticators
        - enrollment
      properties:
        displayName: {type: string, description: "Of a person's device: its owner and host."}
        type: {$ref: '#/components/schemas/Reference'}
        authPolicy: {$ref: '#/components/schemas/Reference'}
        typeId: {type: string, enum: [Default, Router]}
        isDefaultAdmin: {type: boolean}
        isMfaEnabled: {type: boolean}
        hasApiSession: {type: boolean}
        hasEdgeRouterConnection: {type: boolean}
        disabled: {type: boolean}
        edgeRouterConnectionStatus: {type: string, enum: [online, offline]}
        disabledAt: {type: string, format: date-time}
        disabledUntil: {type: string, format: date-time}
        envInfo: {type: object, additionalProperties: true}
        sdkInfo: {type: object, additionalProperties: true}
        interfaces: {type: array, items: {$ref: '#/components/schemas/NetworkInterface'}, nullable: true}
        authenticators:
          type: object
          additionalProperties:
            type: object
            required: [id]
            properties:
              id: {type: string}
              fingerprint: {type: string}
              username: {type: string}
          description: By method.
        enrollment:
          type: object
          additionalProperties:
            type: object
            required: [id, expiresAt]
            properties:
              id: {type: string}
              expiresAt: {type: string, format: date-time}
              token: {type: string, description: Only if the caller may enroll as this identity.}
              jwt: {type: string, description: Only if the caller may enroll as this identity.}
              caId: {type: string}
              ca: {$ref: '#/components/schemas/Reference'}
          description: The pending enrollments, by method.
      x-nullable: [externalId, permissions]
    NetworkInterface:
      type: object
      required: [name, hardwareAddress, mtu, index, isUp, isBroadcast, isLoopback, isMulticast, isRunning, addresses]
      properties:
        name: {type: string}
        hardwareAddress: {type: string}
        mtu: {type: integer, format: int64}
        index: {type: integer, format: int64}
        isUp: {type: boolean}
        isBroadcast: {type: boolean}
        isLoopback: {type: boolean}
        isMulticast: {type: boolean}
        isRunning: {type: boolean}
        addresses: {type: array, items: {type: string}}
    UsableRouter:
      type: object
      required: [name, hostname, syncStatus, isOnline, noTraversal, disabled, cost, supportedProtocols, urls]
      properties:
        name: {type: string}
        hostname: {type: string}
        syncStatus: {type: string}
        isOnline: {type: boolean}
        noTraversal: {type: boolean}
        disabled: {type: boolean}
        cost: {type: integer, format: int64}
        supportedProtocols: {type: object, additionalProperties: {type: string}, description: 'Its edge listeners, by protocol.'}
        urls: {type: object, additionalProperties: {type: string}, description: 'Its edge listeners, by protocol.'}
        trusted: {type: boolean, description: Whether it may carry the keys of ends that cannot prove themselves.}
        capabilities: {type: array, items: {type: string}}
        version: {type: string}
    Authenticator:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [method, identityId, identity]
      properties:
        method: {type: string, enum: [cert, updb]}
        identityId: {type: string}
        identity: {$ref: '#/components/schemas/Reference'}
        username: {type: string}
        certPem: {type: string}
        fingerprint: {type: string}
        isIssuedByNetwork: {type: boolean}
        isExtendRequested: {type: boolean}
        isKeyRollRequested: {type: boolean}
        lastAuthResolvedToRoot: {type: boolean}
        extendRequestedAt: {type: string, format: date-time}
    MfaCode: {type: object, allOf: [{x-java: api.client.factor.MfaRoutes$CodeBody}], x-required: [code]}

    # Services and sessions
    Service:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {x-file: service}]
      required: [permissions, config, postureQueries]
      properties:
        permissions: {type: array, items: {type: string, enum: [Dial, Bind, Invalid]}, description: What the caller may do with it.}
        config:
          type: object
          additionalProperties: {type: object, additionalProperties: true}
          nullable: true
          description: The data of the requested config types, by their names.
        postureQueries:
          type: array
          items:
            type: object
            required: [policyId, policyType, isPassing, postureQueries]
            properties:
              policyId: {type: string}
              policyType: {type: string}
              isPassing: {type: boolean}
              postureQueries: {type: array, items: {$ref: '#/components/schemas/PostureQuery'}}
          description: The posture checks of each policy that allows it.
        verifiable: {type: boolean, description: 'Only in the client API, for the SDK.'}
        autoVerified: {type: boolean, description: 'Only in the client API, for the SDK.'}
        vouching: {type: boolean, description: 'Only in the client API, for the SDK.'}
        bindOnAllRouters: {type: boolean, description: 'Only in the client API, for the SDK.'}
      x-nullable: [roleAttributes, configs]
    ConfigTypes:
      type: object
      properties:
        configTypes:
          type: array
          items: {type: string}
          description: "Names or ids of the config types whose data is wanted, or 'all'. Default: those of the login."
    PostureQuery:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [queryType, isPassing, timeout, timeoutRemaining, processes]
      properties:
        queryType: {type: string}
        isPassing: {type: boolean}
        timeout: {type: integer, format: int64, description: Seconds; -1 for none.}
        timeoutRemaining: {type: integer, format: int64, description: Seconds; -1 for none.}
        timeoutAt: {type: string, format: date-time}
        promptOnWake: {type: boolean}
        promptOnUnlock: {type: boolean}
        promptGracePeriodSeconds: {type: integer, format: int64}
        process: {$ref: '#/components/schemas/QueriedProcess'}
        processes: {type: array, items: {$ref: '#/components/schemas/QueriedProcess'}, nullable: true}
    QueriedProcess:
      type: object
      required: [osType, path]
      properties:
        osType: {type: string}
        path: {type: string}
    Session:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [type, token, apiSessionId, identityId, serviceId, apiSession, edgeRouters, '_links']
      properties:
        type: {type: string, enum: [Dial, Bind]}
        token: {type: string, description: "The session's id, unless the caller has opened the session and asks for it alone."}
        apiSessionId: {type: string}
        identityId: {type: string}
        serviceId: {type: string}
        apiSession: {allOf: [{$ref: '#/components/schemas/Reference'}], nullable: true}
        service: {allOf: [{$ref: '#/components/schemas/Reference'}], nullable: true}
        servicePolicies: {type: array, items: {$ref: '#/components/schemas/Reference'}}
        edgeRouters: {type: array, items: {$ref: '#/components/schemas/UsableRouter'}}
        '_links': {allOf: [{$ref: '#/components/schemas/Links'}], nullable: true}
      x-optional: [tags]
      x-nullable: [createdAt, updatedAt]
    TerminatorSettings:
      type: object
      allOf: [{$ref: '#/components/schemas/Tagged'}]
      required: [service, router, binding, address]
      properties:
        service: {type: string, description: The id of its service. Cannot change.}
        router: {type: string, description: The id of its router.}
        binding: {type: string}
        address: {type: string}
        cost: {type: integer, format: int64, minimum: 0, maximum: 65535}
        precedence: {type: string, enum: [default, required, failed]}
    TerminatorState:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}]
      required: [serviceId, routerId, binding, address, service, router, cost, dynamicCost, precedence]
      properties:
        serviceId: {type: string}
        routerId: {type: string}
        binding: {type: string}
        address: {type: string}
        service: {$ref: '#/components/schemas/Reference'}
        router: {$ref: '#/components/schemas/Reference'}
        cost: {type: integer, format: int64}
        dynamicCost: {type: integer, format: int64}
        precedence: {type: string, enum: [default, required, failed]}

    # Routers
    RouterSettings:
      type: object
      allOf: [{x-file: edgeRouter}]
      required: [allowedNames]
      properties:
        allowedNames:
          type: array
          items: {type: string}
          description: The host names, addresses and patterns that its certificates may have. A PUT without it keeps it, and [] clears it.
      x-without: [roleAttributes, isTunnelerEnabled, appData]
      x-required: [name]
    RouterState:
      type: object
      allOf: [{$ref: '#/components/schemas/Entity'}, {$ref: '#/components/schemas/RouterSettings'}]
      required: [tags, cost, noTraversal, disabled, configs, fingerprint, interfaces]
      properties:
        tags: {type: object, additionalProperties: true}
        cost: {type: integer, format: int64}
        noTraversal: {type: boolean}
        disabled: {type: boolean}
        configs: {type: array, items: {type: string}, nullable: true}
        fingerprint: {type: string, nullable: true}
        fleet: {$ref: '#/components/schemas/Reference'}
        interfaces: {type: array, items: {$ref: '#/components/schemas/NetworkInterface'}, nullable: true}
    RouterVersion:
      type: object
      required: [version, revision, buildDate, os, arch]
      properties:
        version: {type: string}
        revision: {type: string}
        buildDate: {type: string}
        os: {type: string}
        arch: {type: string}

    # Access requests
    AccessRequestStatus: {x-java: actors.model.entity.AccessRequest$Status}

    # Diagnosis
    Question:
      type: object
      required: [service]
      properties:
        service: {type: string, description: Name or id.}
        instance: {type: string, description: Of an addressable terminator.}
        address: {type: string, description: 'The target of the trial connection: [udp:]HOST:PORT.'}
        trial:
          type: boolean
          description: "Whether to make a trial connection. Without one, 'ok' says nothing about the server. Default: true."
    StepKind: {x-java: actors.controller.diagnosis.Step$Kind}
    StepResult: {x-java: actors.controller.diagnosis.Step$Result}

    # History
    HistoryQuery:
      type: object
      properties:
        service:
          type: string
          description: A name or an id; 'name:' or 'id:' in front says which. A name selects whatever had it at the time of a record, and all records of what has it now.
        device:
          type: string
          description: A name or an id; 'name:' or 'id:' in front says which. A name selects whatever had it at the time of a record, and all records of what has it now.
        kind: {type: string, description: 'One or more of the values that records have, separated by commas.'}
        result: {type: string, description: 'One or more of the values that records have, separated by commas.'}
        routine:
          type: boolean
          description: With false, accepted logins, certificates that their holders got themselves, and the controller's housekeeping are left out.
        since: {type: string, format: date-time, description: Selects each record that overlaps the period.}
        until: {type: string, format: date-time, description: Exclusive.}
        limit:
          type: integer
          format: int64
          minimum: 1
          maximum: 500
          description: 'Default: 100. A page can be shorter or empty, or longer by records of the same microsecond.'
        cursor: {type: string, description: The 'next' of the page before.}
    HistoryRecordKind: {x-java: actors.controller.history.HistoryRecord$Kind}
    HistoryRecordResult: {x-java: actors.controller.history.HistoryRecord$Result}
    HistoryPageCause: {x-java: actors.controller.history.HistoryPage$Cause}
    FleetRollout: {x-java: actors.model.entity.Fleet$Rollout}
