# A hosted playground behind a proxy that speaks TLS and gets its own certificate:
#   RAFTPLAY_HOST=raft.example.org docker compose -f deploy/compose.yaml up -d --build
# docs/operating.md tells the rest. Needs Docker Compose 2.23.1 or later.
name: raftplay

services:
  raftplay:
    build: ..
    image: raftplay
    command:
      - serve
      - --addr=:8080
      - --host=${RAFTPLAY_HOST:?the name that browsers call, as raft.example.org}
      - --data=/data
      - --behind-proxy
      - --max-total-events=1500000 # what fits into mem_limit
    environment:
      GOMEMLIMIT: 1700MiB
    volumes:
      - data:/data
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 2g
    pids_limit: 256
    restart: unless-stopped
    stop_grace_period: 15s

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
    depends_on:
      raftplay:
        condition: service_healthy

configs:
  caddyfile:
    content: |
      ${RAFTPLAY_HOST}

      # What the server counts is not for everyone: scrape it from inside, at raftplay:8080.
      @inside path /metrics
      respond @inside 404

      # The page's files come packed already.
      reverse_proxy raftplay:8080

volumes:
  data:
  certificates:
