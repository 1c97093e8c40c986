- id: quorum-lint
  name: quorum lint
  description: Check kubeadm, etcd, Cluster API and other control plane files (needs Node.js 26 or later)
  entry: scripts/quorum.sh lint --allow-unrelated
  language: script
  files: \.(ya?ml|json|service|conf|env|toml)$
  # Files are also compared with each other.
  require_serial: true
