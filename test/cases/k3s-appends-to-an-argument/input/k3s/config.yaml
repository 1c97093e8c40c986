protect-kernel-defaults: true
secrets-encryption: true
write-kubeconfig-mode: 0644
cluster-init: true
server: ""
etcd-snapshot-schedule-cron: "@every 6h"
kube-apiserver-arg:
- --enable-admission-plugins=NodeRestriction,EventRateLimit
- admission-control-config-file=/var/lib/rancher/k3s/server/psa.yaml
- service-account-extend-token-expiration=false
kubelet-arg:
- streaming-connection-idle-timeout=5m
- eviction-hard=memory.available<5%
- feature-gates+=NodeSwap=true
- rotate-server-certificates
