# For one of several controllers, each on a machine of its own. The file '.env' is the same on each machine, but for the first line:
#   ZITI_PEKKO_HOST=ctrl2.example.net
#   ZITI_PEKKO_CONTROLLERS=ctrl1.example.net:1280,ctrl2.example.net:1280,ctrl3.example.net:1280
#   docker compose -f compose.yaml -f compose.several.yaml up -d
# The machines of the second and of each further controller first need the folder 'authority' of the first one: docs/guides/high-availability.md.
services:
  controller:
    environment:
      ZITI_PEKKO_CONTROLLERS: ${ZITI_PEKKO_CONTROLLERS:?name all controllers}
      ZITI_PEKKO_CLUSTER: ${ZITI_PEKKO_HOST:?name this machine}:6262
    volumes: [ "./authority:/run/authority:ro" ]

  router-token:
    environment:
      # A second 'router1' would replace the first one.
      ZITI_PEKKO_ROUTER: ${ZITI_PEKKO_HOST}
