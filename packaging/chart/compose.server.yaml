# A team's server, as the handbook sets it up. Save this file as compose.yaml in a folder of its own, with this '.env' beside it:
#   ZITI_PEKKO_HOST=ziti.example.com
#   ZITI_PEKKO_PUBLIC_NAME=net.example.com
# Point both names at this machine, and open its TCP port 443. Then, agreeing to the terms of Let's Encrypt:
#   docker compose up --wait
#   docker compose exec server @name@ status
# A new release replaces this file, so keep your own settings in compose.override.yaml.
name: @name@-server

services:
  server:
    image: @image@:@version@
    command: >-
      server --address ${ZITI_PEKKO_HOST:?set it to the name at which machines connect, such as ziti.example.com}:443 --router-port 443
      --acme ${ZITI_PEKKO_PUBLIC_NAME:?set it to the name that browsers open, such as net.example.com} ${ZITI_PEKKO_OPTIONS:-}
    restart: unless-stopped
    # The router drains for up to 8 s, and then the controller stops.
    stop_grace_period: 30s
    ports: [ "443:443" ]
    # The server is not root. Podman, unlike Docker, keeps the container's low ports for root.
    sysctls: { net.ipv4.ip_unprivileged_port_start: 0 }
    # Commands such as 'explain' connect to these names, and a machine behind NAT may not reach its own public address.
    extra_hosts: [ "${ZITI_PEKKO_HOST}:127.0.0.1", "${ZITI_PEKKO_PUBLIC_NAME}:127.0.0.1" ]
    read_only: true
    tmpfs: [ "/tmp:exec,mode=1777" ]
    cap_drop: [ ALL ]
    security_opt: [ "no-new-privileges:true" ]
    environment:
      # Makes /var/lib/@name@/@name@-server the home, for every command. A restore must be able to move it, so it is not the volume itself.
      XDG_STATE_HOME: /var/lib/@name@
      ZITI_PEKKO_HEAP: ${ZITI_PEKKO_HEAP:-}
      ZITI_PEKKO_LOG: ${ZITI_PEKKO_LOG:-INFO}
      ZITI_PEKKO_LOG_FORMAT: ${ZITI_PEKKO_LOG_FORMAT:-}
      ZITI_PEKKO_READY_PORT: "1281"
    volumes: [ "data:/var/lib/@name@" ]
    healthcheck: { test: [ CMD, health, "1281" ], interval: 5s, timeout: 5s, retries: 3, start_period: 5m }
    # Docker's default keeps logs until the disk is full.
    logging:
      driver: json-file
      options: { max-size: 20m, max-file: "5" }

volumes:
  data:
