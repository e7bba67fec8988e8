# Every feature of the chart.
nodes: 1
storage: { className: fast }
options: { durability: fsync, max-store-bytes: 1000000000 }
tls: { secret: certificate }
users:
  secret: passwords
  accounts: { app: "~app:* +@all -@admin -@dangerous +info" }
sentinel: { enabled: true, name: shop }
backups: { destination: "s3://backups/shop", secret: s3, every: 5m }
prometheus: { enabled: true, labels: { release: prometheus } }
