# Runs three Raftplay replicas that share a PostgreSQL database, behind Caddy.
#   RAFTPLAY_HOST=raft.example.org RAFTPLAY_PASSWORD=… docker compose -f deploy/compose.cluster.yaml up -d --build
# You can also set the variables in deploy/.env, which is also the place for RAFTPLAY_OPERATOR_SECRET.
# Requires Docker Compose 2.23.1 or later.
# Most sites need only the single server in compose.yaml. See docs/server-reference.md.

# Volume names start with the project name, so changing it detaches the existing data.
name: raftplay-cluster

# Docker does not rotate logs by default.
x-logging: &logging
  driver: json-file
  options:
    max-size: 10m
    max-file: "5"

x-replica: &replica
  image: raftplay
  command:
    - serve
    - --addr=:8080
    - --host=${RAFTPLAY_HOST:?set it to the public host name, such as raft.example.org}
    # These names allow scraping /metrics from the Compose network.
    - --host=raftplay-1:8080
    - --host=raftplay-2:8080
    - --host=raftplay-3:8080
    - --store=postgres://raftplay@postgres/raftplay
    - --behind-proxy
  environment:
    GOMEMLIMIT: 400MiB # This is for the front. The worker processes get 68% of mem_limit.
    RAFTPLAY_OPERATOR_SECRET: ${RAFTPLAY_OPERATOR_SECRET:-} # Without this secret, nobody can create a class.
    PGPASSWORD: ${RAFTPLAY_PASSWORD:?set it to the password that the replicas use for PostgreSQL}
  healthcheck:
    interval: 5s # A rolling upgrade waits for this check after each replica.
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 2g
  pids_limit: 1024 # Every thread of every worker process counts.
  restart: unless-stopped
  logging: *logging
  stop_grace_period: 15s
  depends_on:
    postgres:
      condition: service_healthy

services:
  # The first replica builds the image, and the others reuse it.
  raftplay-1:
    <<: *replica
    build: ..
  raftplay-2: &other-replica
    <<: *replica
    pull_policy: never
  raftplay-3: *other-replica

  postgres:
    image: postgres:17
    environment:
      POSTGRES_USER: raftplay
      POSTGRES_PASSWORD: ${RAFTPLAY_PASSWORD}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: ["CMD", "pg_isready", "-q", "-h", "127.0.0.1", "-U", "raftplay"]
      interval: 5s
      start_period: 30s
    shm_size: 256m
    mem_limit: 2g
    restart: unless-stopped
    logging: *logging
    stop_grace_period: 1m

  proxy:
    image: caddy:2
    # Compose does not recreate the proxy when the Caddyfile changes, but it does when this variable changes.
    # After you edit the Caddyfile itself, run "up -d --no-deps --force-recreate proxy".
    environment:
      RAFTPLAY_HOST: ${RAFTPLAY_HOST}
    ports:
      - "80:80"
      - "443:443"
      - "443:443/udp"
    configs:
      - source: caddyfile
        target: /etc/caddy/Caddyfile
    volumes:
      - certificates:/data
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    restart: unless-stopped
    logging: *logging
    depends_on: [raftplay-1, raftplay-2, raftplay-3]

configs:
  caddyfile:
    content: |
      {
        # Caddy logs failed requests. Omit their headers and URLs, which can hold keys, class codes and short links.
        log {
          format filter {
            wrap json
            fields {
              request>headers delete
              request>uri delete
              resp_headers delete
            }
          }
        }
      }

      # Any replica can serve any session. If Caddy cannot connect to a replica, it retries the request on another.
      # Only Caddy's own health checks take a replica out of rotation. Do not add fail_duration, because it counts a
      # client's malformed request as a failure of the replica.
      (any) {
        to raftplay-1:8080 raftplay-2:8080 raftplay-3:8080
        lb_try_duration 10s
        health_uri /healthz
        health_interval 1s
        health_timeout 5s
        # A loopback address exempts the checks from per-IP limits, so no client can use up their quota.
        health_headers {
          X-Forwarded-For 127.0.0.1
        }
      }

      ${RAFTPLAY_HOST} {
        header Strict-Transport-Security max-age=31536000

        # Hide the metrics from the public. Scrape each replica from the Compose network instead.
        handle /metrics {
          respond 404
        }

        # A replica serves only the static files of its own build. During a rolling upgrade, raftplay-1 has the new
        # files and raftplay-3 has the old ones, so try both after a 404.
        handle /v/* {
          reverse_proxy {
            import any
            @missing status 404
            handle_response @missing {
              reverse_proxy raftplay-1:8080 {
                @missing status 404
                handle_response @missing {
                  reverse_proxy raftplay-3:8080
                }
              }
            }
          }
        }

        handle {
          reverse_proxy {
            import any
          }
        }
      }

# On a network without IPv6, Docker relays IPv6 connections from its own address, so all IPv6 clients would share one quota.
networks:
  default:
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd72:6166:7470:2::/64

volumes:
  database:
  certificates:
