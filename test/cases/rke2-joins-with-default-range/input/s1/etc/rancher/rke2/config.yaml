token: abc
cni: cilium
cluster-cidr: 10.50.0.0/16
tls-san: [lb]
