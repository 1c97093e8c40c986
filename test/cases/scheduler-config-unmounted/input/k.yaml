apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.32.2
scheduler:
  extraArgs:
  - name: config
    value: '/etc/sched/s.yaml'

