apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: a}
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          name: worker-1
          kubeletExtraArgs:
            node-ip: 10.0.0.4
            azure-container-registry-config: /x
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: a}
spec:
  clusterName: c
  replicas: 3
  template:
    spec:
      clusterName: c
      version: v1.32.0
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: a}
