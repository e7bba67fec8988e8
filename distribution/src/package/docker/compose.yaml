# A coordinator and three nodes on this machine. In the unpacked archive for Linux, choose the clients' password and run:
#   RINGKV_PASSWORD=... docker compose -f docker/compose.yaml up
# All share one network, in which each has the port that this machine has too. So programs on this machine reach every node
# at the address that the cluster tells them, 127.0.0.1:5001 and so on, and Redis clients can use cluster mode.
# Other Redis clients connect to 6379, 6380 or 6381. Set REDIS_PORTS to another range if these are taken.
x-member: &member
  build: { context: .., dockerfile: docker/Dockerfile }
  network_mode: service:network
  depends_on: [network]
  restart: unless-stopped
  environment:
    # By default each would take up to a quarter of the machine's memory.
    KV_JAVA_OPTS: -Xmx512m
    # The servers generate their cluster secret there.
    XDG_STATE_HOME: /var/lib/ringkv-shared
  # A stop hands the node's slots over first.
  stop_grace_period: 15s

services:
  # It holds the network, so that each server can stop and start by itself.
  network:
    build: { context: .., dockerfile: docker/Dockerfile }
    entrypoint: [sleep, infinity]
    init: true
    restart: unless-stopped
    ports:
      - "127.0.0.1:5000-5003:5000-5003"
      - "127.0.0.1:${REDIS_PORTS:-6379-6381}:6379-6381"
      - "127.0.0.1:7000-7003:7000-7003"
      - "127.0.0.1:15001-15003:15001-15003"
  coordinator:
    <<: *member
    command: >
      coordinator --port 5000 --host 0.0.0.0 --advertise 127.0.0.1:5000 --http-host 0.0.0.0 --form-after 60s
      --data-dir /var/lib/ringkv/data
    volumes: ["coordinator:/var/lib/ringkv", "shared:/var/lib/ringkv-shared"]
  n1:
    <<: *member
    command: >
      node --id n1 --port 5001 --host 0.0.0.0 --advertise 127.0.0.1:5001 --http-host 0.0.0.0
      --coordinator 127.0.0.1:5000 --data-dir /var/lib/ringkv/data --redis-port 6379
    volumes: ["n1:/var/lib/ringkv", "shared:/var/lib/ringkv-shared"]
  n2:
    <<: *member
    command: >
      node --id n2 --port 5002 --host 0.0.0.0 --advertise 127.0.0.1:5002 --http-host 0.0.0.0
      --coordinator 127.0.0.1:5000 --data-dir /var/lib/ringkv/data --redis-port 6380
    volumes: ["n2:/var/lib/ringkv", "shared:/var/lib/ringkv-shared"]
  n3:
    <<: *member
    command: >
      node --id n3 --port 5003 --host 0.0.0.0 --advertise 127.0.0.1:5003 --http-host 0.0.0.0
      --coordinator 127.0.0.1:5000 --data-dir /var/lib/ringkv/data --redis-port 6381
    volumes: ["n3:/var/lib/ringkv", "shared:/var/lib/ringkv-shared"]

  # Sets the first password. Until then, the servers refuse all clients outside their network.
  password:
    build: { context: .., dockerfile: docker/Dockerfile }
    network_mode: service:network
    depends_on: [coordinator]
    environment:
      RINGKV_PASSWORD: ${RINGKV_PASSWORD:?choose the password of the clients}
    entrypoint: [sh, -c]
    command:
      - |
        until RINGKV_PASSWORD= kv status >/dev/null 2>&1; do sleep 1; done
        printf %s "$$RINGKV_PASSWORD" | RINGKV_PASSWORD= kv users set --new-password default 2>/dev/null || kv users

volumes: { shared: {}, coordinator: {}, n1: {}, n2: {}, n3: {} }
