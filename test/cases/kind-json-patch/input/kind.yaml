kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
- role: control-plane
  image: kindest/node:v1.32.0
kubeadmConfigPatchesJSON6902:
- group: kubeadm.k8s.io
  version: v1beta3
  kind: ClusterConfiguration
  patch: |
    - op: add
      path: /apiServer/extraArgs/audit-log-maxag
      value: "3"
    - op: add
      path: /apiServer/certSANs/-
      value: kind.example.com
- group: kubeadm.k8s.io
  version: v1beta4
  kind: InitConfiguration
  patch: |
    - op: add
      path: /nodeRegistration/kubeletExtraArgs/-
      value: {name: max-pod, value: "200"}
