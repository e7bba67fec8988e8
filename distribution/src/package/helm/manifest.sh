#!/bin/sh
# Prints kubernetes/ringkv.yaml, which is the chart with its default values. KubernetesTest compares the two.
set -e
cat <<'END'
# A cluster of three servers, each on its own machine; generated from the Helm chart. Before the first start:
#   kubectl create secret generic ringkv --from-literal=secret="$(head -c 24 /dev/urandom | base64)"
#   kubectl create secret generic ringkv-password --from-literal=password=THE-PASSWORD-OF-YOUR-CLIENTS
# Redis clients in the Kubernetes cluster connect to ringkv-client.NAMESPACE.svc:6379, and kv and the Java library to its
# port 5000.
END
# The manifest must suit the oldest Kubernetes that the chart supports.
helm template ringkv "$(dirname "$0")/ringkv" --kube-version 1.25.0 --set users.passwordSecret=ringkv-password
