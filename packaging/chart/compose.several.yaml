# For a member of an HA cluster, each on its own machine. The '.env' file is the same on every machine, except for the first line:
#   ZITI_PEKKO_HOST=ctrl2.example.net
#   ZITI_PEKKO_CONTROLLERS=ctrl1.example.net:1280,ctrl2.example.net:1280,ctrl3.example.net:1280
#   docker compose -f compose.yaml -f compose.several.yaml up -d
# Every other controller's machine first needs the 'authority' folder, with the CA, from the first one: docs/guides/kubernetes-and-docker.md.
services:
  controller:
    environment:
      ZITI_PEKKO_CONTROLLERS: ${ZITI_PEKKO_CONTROLLERS:?set it to the addresses of all controllers}
      ZITI_PEKKO_CLUSTER: ${ZITI_PEKKO_HOST:?set it to the hostname of this machine}:6262
      ZITI_PEKKO_TRUSTED: ${ZITI_PEKKO_HOST}
    volumes: [ "./authority:/run/authority:ro" ]

  router-token:
    environment:
      # A second 'router1' would replace the first one.
      ZITI_PEKKO_ROUTER: ${ZITI_PEKKO_HOST}
