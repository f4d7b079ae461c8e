# A controller and a router in containers of their own, on the network of this machine (Linux). For a team, compose.server.yaml is simpler.
#   export ZITI_PEKKO_ADMIN_PASSWORD=…    # at least 15 characters
#   docker compose up
# Its ports are open to this machine only. ZITI_PEKKO_HOST=ctrl.example.net, the machine's own name, opens them to others.
name: @name@

# Docker's default keeps logs until the disk is full.
x-logging: &logging
  driver: json-file
  options: { max-size: 20m, max-file: "5" }

services:
  controller:
    image: @image@:@version@
    entrypoint: [start-node, controller]
    network_mode: host
    restart: unless-stopped
    tmpfs: [ "/tmp:exec,mode=1777" ]
    cap_drop: [ ALL ]
    logging: *logging
    security_opt: [ "no-new-privileges:true" ]
    environment:
      ZITI_PEKKO_ADDRESS: ${ZITI_PEKKO_HOST:-localhost}:1280
      ZITI_PEKKO_HEAP: ${ZITI_PEKKO_HEAP:-}
      ZITI_PEKKO_LOG: ${ZITI_PEKKO_LOG:-INFO}
      ZITI_PEKKO_LOG_FORMAT: ${ZITI_PEKKO_LOG_FORMAT:-}
      ZITI_PEKKO_PASSWORD: /run/secrets/admin
      ZITI_PEKKO_TRUSTED: router1
    secrets: [ admin ]
    volumes: [ "controller:/var/lib/@name@" ]
    # Podman takes no health check from an image.
    healthcheck: { test: [ CMD, health ], interval: 10s, timeout: 5s, retries: 3, start_period: 5m }

  # Enrolls the router, and exits. So the router sees neither the token nor the controller's keys.
  router-token:
    image: @image@:@version@
    entrypoint: [start-node, token]
    network_mode: host
    restart: on-failure
    tmpfs: [ "/tmp:exec,mode=1777" ]
    cap_drop: [ ALL ]
    logging: *logging
    security_opt: [ "no-new-privileges:true" ]
    depends_on:
      controller: { condition: service_healthy }
    environment:
      ZITI_PEKKO_ADDRESS: ${ZITI_PEKKO_HOST:-localhost}:3022
      ZITI_PEKKO_CONTROLLER: ${ZITI_PEKKO_HOST:-localhost}:1280
      ZITI_PEKKO_ROUTER: router1
      ZITI_PEKKO_CA: /controller/pki/root-ca/certs/root-ca.cert
      ZITI_PEKKO_ROUTER_TOKEN: /controller/router-token
    volumes: [ "router:/var/lib/@name@", "controller:/controller:ro" ]

  router:
    image: @image@:@version@
    entrypoint: [start-node, router]
    network_mode: host
    restart: unless-stopped
    tmpfs: [ "/tmp:exec,mode=1777" ]
    cap_drop: [ ALL ]
    logging: *logging
    security_opt: [ "no-new-privileges:true" ]
    depends_on:
      router-token: { condition: service_completed_successfully }
    environment:
      ZITI_PEKKO_ADDRESS: ${ZITI_PEKKO_HOST:-localhost}:3022
      ZITI_PEKKO_CONTROLLER: ${ZITI_PEKKO_HOST:-localhost}:1280
      ZITI_PEKKO_HEAP: ${ZITI_PEKKO_HEAP:-}
      ZITI_PEKKO_LOG: ${ZITI_PEKKO_LOG:-INFO}
      ZITI_PEKKO_LOG_FORMAT: ${ZITI_PEKKO_LOG_FORMAT:-}
    volumes: [ "router:/var/lib/@name@" ]

volumes:
  controller:
  router:

secrets:
  # Compose refuses secrets from variables in services with 'read_only'.
  admin:
    environment: ZITI_PEKKO_ADMIN_PASSWORD
