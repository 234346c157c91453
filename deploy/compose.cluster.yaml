# Three servers that share what they keep, for more people than one machine's memory holds, and for upgrades that nobody notices:
#   RAFTPLAY_HOST=raft.example.org RAFTPLAY_PASSWORD=… docker compose -f deploy/compose.cluster.yaml up -d --build
# docs/operating.md tells when one server is enough, which it mostly is, and the rest. Needs Docker Compose 2.23.1 or later.
name: raftplay-cluster

x-server: &server
  build: ..
  image: raftplay
  command:
    - serve
    - --addr=:8080
    - --host=${RAFTPLAY_HOST:?the name that browsers call, as raft.example.org}
    - --store=postgres://raftplay@postgres/raftplay
    - --behind-proxy
    - --max-total-events=1500000 # what fits into mem_limit
  environment:
    GOMEMLIMIT: 1700MiB
    PGPASSWORD: ${RAFTPLAY_PASSWORD:?a password for the database, which nobody but the servers needs}
  healthcheck:
    interval: 5s # an upgrade goes on as soon as a server is well
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 2g
  pids_limit: 256
  restart: unless-stopped
  stop_grace_period: 15s
  depends_on:
    postgres:
      condition: service_healthy

services:
  raftplay-1: *server
  raftplay-2: *server
  raftplay-3: *server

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
    stop_grace_period: 1m

  proxy:
    image: caddy:2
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
    depends_on: [raftplay-1, raftplay-2, raftplay-3]

configs:
  caddyfile:
    content: |
      # Any server serves any session. One that does not answer is left out for a while, and its visitors wait for another.
      (any) {
        to raftplay-1:8080 raftplay-2:8080 raftplay-3:8080
        lb_try_duration 10s
        fail_duration 2s
      }

      ${RAFTPLAY_HOST} {
        # What the servers count is not for everyone: scrape it from inside, at raftplay-1:8080 and so on.
        handle /metrics {
          respond 404
        }

        # While servers are upgraded one after the other, each has the page's files of its own build only. The first
        # has the new ones then, and the last the old ones.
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

volumes:
  database:
  certificates:
