apiVersion: v2
name: ringkv
description: A distributed key-value store that speaks the Redis protocol
type: application
kubeVersion: ">=1.25.0-0"
version: 0.6.0
appVersion: 0.6.0
