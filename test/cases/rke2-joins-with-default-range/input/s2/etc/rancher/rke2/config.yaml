server: https://lb:9345
token: abc
tls-san: [lb]
