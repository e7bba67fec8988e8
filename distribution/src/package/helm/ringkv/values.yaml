# The release's name is the name of all objects. It cannot change later.

image:
  repository: ringkv
  # The chart's version by default.
  tag: ""
  pullSecrets: []

# Servers have a coordinator and a node. Their number is 1, 3 or 5, and cannot change after the first start.
servers: 3
# Further nodes without coordinators. Drain a node with kv drain before you lower this.
nodes: 0
# "strict" or "relaxed", for a new cluster and for the upgrade from 0.5.0. By default "strict".
crossSlot: ""
# Whether each server, and each node, needs a machine of its own. Turn it off only for trials.
separateMachines: true
nodeSelector: {}
tolerations: []
serviceAccountName: ""
# The user and group of the pods. With 0 the platform chooses them, as OpenShift requires.
userId: 10001

# For each pod. The limits of the JVM are derived from the memory.
cpu: "1"
memoryMi: 2048

# Kubernetes refuses a later change of these. Resize the volume claims instead.
storage:
  size: 20Gi
  className: ""

# The Secret whose key "secret" is the cluster secret; the release's name by default.
clusterSecret: ""

# More options of the servers and nodes, such as "durability: interval".
options: {}
# Their further environment variables, such as HTTPS_PROXY.
env: {}

tls:
  # A Secret with tls.crt, tls.key (PKCS #8) and ca.crt. Plaintext connections are then refused.
  secret: ""

users:
  # A Secret whose key "password" is the password of all clients. By default the chart generates RELEASE-password, unless
  # "options" has "anonymous". Name your own if a tool renders the chart without Helm's access to the cluster.
  passwordSecret: ""
  # Instead of that, a Secret with the password of each account under its name, and one for "admin".
  secret: ""
  # The rules of each account, such as app: "~app:* +@all -@admin -@dangerous +info".
  accounts: {}

sentinel:
  enabled: false
  name: mymaster

backups:
  # s3://bucket/prefix
  destination: ""
  # Write "off" with the quotes.
  every: 1h
  fullEvery: 1d
  keep: 7d
  # The part of memoryMi to which the process of a backup is limited. With 0 it is 400, 700 or 1200, by the largest value
  # that the heap allows.
  memoryMi: 0
  region: us-east-1
  # For a store other than Amazon's.
  endpoint: ""
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. A service account with a role (IRSA) needs none.
  secret: ""
  # Takes the credentials from EKS Pod Identity or the machine's role instead.
  instanceMetadata: false

prometheus:
  # A PodMonitor and the alerts, for the Prometheus Operator.
  enabled: false
  # The labels by which your Prometheus selects them.
  labels: {}
