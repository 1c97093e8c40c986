/** A text in which `§` stands for a secret, and a made-up secret for it. */
export type SecretForm = readonly [text: string, secret?: string];

export const plainSecret = 'Tr0zq9ub';
const phrase = 'blue zq9 horse zq9';
const decimal = '122 113 57 33';
const hexadecimal = '0x7a, 0x71, 0x39, 0x21';

/** Finds what is left of any of these secrets. */
export const leftOfSecret = /.{0,60}(?:zq9|\b113 57|0x71, 0x39|cHd6cTkh).{0,20}/gi;

export const secretKinds: Readonly<Record<string, readonly SecretForm[]>> = {
	XML: [
		['rejected <password>§</password> of <user>app</user>'],
		['<db:Password Type="text">§</db:Password>', phrase],
		['<apiKey>§</apiKey>', '<![CDATA[a<zq9]]>'],
		['body \\u003cclientSecret\\u003e§\\u003c/clientSecret\\u003e'],
		['&lt;token&gt;§&lt;/token&gt;'],
		['<property name="db.password" value="§"/>', phrase],
		["<add value='§' key='ApiKey' />"],
		['<entry key="password">§</entry>'],
		['<name>fs.s3a.secret.key.password</name><value>§</value>'],
		['<user name="app" password="§"/>'],
		['cut off at <password>§'],
	],
	SQL: [
		["ERROR: syntax error in CREATE USER app WITH PASSWORD '§'"],
		["alter role app encrypted password '§' valid until 'infinity'", "it''s zq9"],
		["CREATE ROLE app LOGIN PASSWORD E'§'"],
		["CREATE USER 'app'@'%' IDENTIFIED BY '§'"],
		["alter user app identified with caching_sha2_password by '§' replace '§'"],
		['CREATE USER app IDENTIFIED BY § DEFAULT TABLESPACE users'],
		["SET PASSWORD FOR 'app'@'db' = '§'"],
		["SET PASSWORD = PASSWORD('§')"],
		["CREATE LOGIN app WITH PASSWORD = N'§'"],
	],
	sentences: [
		['login failed, the password is §'],
		['the password is §.', 'zq9fish'],
		['Your password is: §', phrase],
		['the password for user admin was § and has expired'],
		['root password has been set to "§"', phrase],
		['the API key is §, which is revoked'],
		['token is §'],
		['client secret is §'],
		['cannot log in with password § as admin'],
		['invalid password "§" for user app'],
		['Password for admin: §'],
		['rejected token § from 10.0.0.1'],
		['join with token § now', 'azq9ef.0123456789abcdef'],
	],
	directives: [
		['bad directive: requirepass §'],
		['>>> \'masterauth "§"\'', phrase],
		['sentinel auth-pass main §'],
		['auth_pass §'],
		['rootpw §'],
		['ldap_bind_password   §'],
		['machine git.example login app password §'],
		['stats auth admin:§'],
		['user app insecure-password §'],
		['ACL SETUSER app on >§ ~*'],
		['unknown command AUTH app §'],
		['key "a" { secret "§"; };', 'azq9azq9azq9'],
		['proxy_set_header Authorization "§";', 'Basic zq9'],
	],
	commands: [
		['cannot run redis-cli -h db -a § ping'],
		['cannot run ["valkey-cli","-a","§","ping"]'],
		['ldapsearch -x -D cn=admin -w § -b dc=example'],
		["ldappasswd -w '§' -s '§' uid=app", phrase],
		['mongosh --host db -u app -p § orders'],
		['mysql orders -uapp -p§'],
		['sqlcmd -S db -U sa -P §'],
		['ipmitool -H bmc -U admin -P § power status'],
		['smbclient //files/a -U app%§'],
		['keytool -list -storepass §'],
		['openssl rsa -passin pass:§'],
		['rabbitmqctl add_user app §'],
		['htpasswd -bc users app §'],
		['vault login §'],
		['mc alias set s3 https://s3.example app §'],
		['influx -username app -password §'],
		['echo § | docker login -u app --password-stdin'],
		['kubectl create secret generic db --from-literal=dsn=§'],
	],
	'values with spaces': [
		['cannot connect: password=§', phrase],
		['host=db password=§ sslmode=require', phrase],
		['Server=db;Pwd=§;Database=orders', phrase],
		['read password: § node-name: s1'],
		['passphrase: §', 'correct zq9 battery zq9'],
		['login with password=§ failed: connection refused', phrase],
		['open password=§: connection refused', phrase],
	],
	'data of a Secret': [
		['cannot patch Secret db: {"data":{"a":"§","b.c":"§"},"type":"Opaque"}', 'azq9'],
		['error when applying patch: {"data":{"a":"§"}}', 'cHd6cTkh'],
		['err="patch {\\"stringData\\":{\\"dsn\\":\\"§\\"}} refused"', phrase],
		['secret db: [{"op":"replace","path":"/data/dsn","value":"§"}]'],
		['secrets "db": [{"value":"§","op":"add","path":"/data/dsn"}]'],
		['Object: &{map["data":map["a":"§" "b":"§"] "kind":"Secret"]}'],
		['map[data:map[a:§ b:§] kind:Secret]', phrase],
		['&Secret{Data:map[string][]byte{a: §,b: §,},Type:Opaque,}', `[${decimal}]`],
		['v1.Secret{Data:map[string][]uint8{"a":[]uint8{§}}, Type:"Opaque"}', hexadecimal],
		['update failed: {Data:map[a:§] Type:Opaque}', `[${decimal}]`],
		['Secret "db" is invalid: data[dsn]: Invalid value: "§": too long'],
		['got map[password:[§]]', decimal],
		["V1Secret {'data': {'a': '§'}}"],
	],
	'logins without a scheme': [
		['cannot reach app:§@db'],
		['cannot reach app:§@db.example.com'],
		['dsn "app:§@10.0.0.7/orders" is wrong'],
		['jdbc:oracle:thin:app/§@//db/orders'],
		['ORA-01017 for app/§@orders'],
		['sqlplus -s app/§'],
	],
};

/** By the path of a file of a node: parts of its text. */
export const secretsInFiles: Readonly<Record<string, readonly SecretForm[]>> = {
	'/etc/kubernetes/manifests/etcd.yaml': [
		['command:\n- etcd\n- --initial-cluster-token=§\n- --name=cp-1'],
		['command:\n- etcd\n- --discovery-password=§\n- --name=cp-1', "a'zq9;b=zq9 zq9"],
		['command:\n- etcd\n- --initial-cluster-token\n- §\n- --name=cp-1'],
		['command: ["sh", "-c", "etcd --initial-cluster-token=§ --name=cp-1"]'],
		['args: ["--name=cp-1", "--initial-cluster-token=§", "--data-dir=/var/lib/etcd"]'],
		['env:\n- name: DB_PASSWORD\n  value: §\n- name: GOGC\n  value: "50"', phrase],
		['env:\n- value: "§"\n  name: API_TOKEN', 'a\\"zq9 # zq9'],
		['env:\n- { name: AWS_SECRET_ACCESS_KEY, value: § }'],
		['env:\n- name: HTTPS_PROXY\n  value: http://§@proxy.example:3128', 'app:a/zq9'],
		['env:\n- name: KEY\n  value: |\n    §\n- name: GOGC', '-----BEGIN zq9----- zq9 -----END zq9-----'],
		['env:\n- name: DB_PASSWORD\n  value: |-\n    §\n    §\n- name: GOGC'],
		['httpHeaders:\n- name: Authorization\n  value: §', 'Basic zq9'],
		['httpGet:\n  path: /livez?key=§&verbose'],
		['# - --initial-cluster-token=§\nname: etcd # the password is §'],
	],
	'/etc/kubernetes/manifests/broken.yaml': [
		['env:\n\t- value: §\n\t  name: API_TOKEN\n- value: "50"\n  name: GOGC', phrase],
		['env: [\n- name: API_TOKEN\n  value: "§"\n- name: GOGC\n  value: "50"', phrase],
		['command: [\n- --initial-cluster-token=§\n- --name=cp-1', "a'zq9;b=zq9"],
	],
	'/var/lib/kubelet/config.json': [
		['{ "env": [{ "name": "DB_PASSWORD", "value": "§" }, { "name": "GOGC", "value": "50" }] }', phrase],
	],
	'/etc/rancher/k3s/config.yaml': [
		['token: §\nnode-name: s1', 'K10ab::server:zq9'],
		["agent-token: '§'\nnode-name: s1", "it''s zq9"],
		['token: "§\n  §"\nnode-name: s1'],
		['datastore-endpoint: mysql://§@tcp(db:3306)/k3s', 'app:zq9'],
		['etcd-s3-secret-key: §\netcd-s3-bucket: backups'],
		['token: §\nnode-name: [s1'],
	],
	'/etc/systemd/system/etcd.service': [
		['ExecStart=/usr/bin/etcd \\\n  --initial-cluster-token § \\\n  --name cp-1'],
		['ExecStart=/usr/bin/etcd --initial-cluster-token=§ --name=cp-1 --discovery-password=§'],
		['Environment="API_TOKEN=§" "GOGC=50"', phrase],
		['Environment=ETCD_INITIAL_CLUSTER_TOKEN=§ GOGC=50'],
		['ExecStartPost=/usr/bin/etcdctl --user root:§ endpoint health'],
		['ExecStartPost=/usr/bin/curl -H "X-Key: bearer  §" http://monitor', 'zq9zq9zq9'],
		['; password=§'],
	],
	'/etc/default/etcd': [
		['ETCD_INITIAL_CLUSTER_TOKEN=§\nETCD_NAME=cp-1', "a'zq9;b=zq9"],
		['export ETCD_INITIAL_CLUSTER_TOKEN="§"\nETCD_NAME=cp-1', phrase],
		['API_TOKEN="§\n§"\nETCD_NAME=cp-1'],
		['ETCD_DISCOVERY=§', 'https://discovery.example/zq9'],
		['DAEMON_ARGS="--initial-cluster-token=§ --name=cp-1"'],
		['#ETCDCTL_USER=§', 'root:zq9'],
	],
	'/etc/containerd/config.toml': [
		['[auth]\n  username = "app"\n  password = "§"', phrase],
		['identitytoken = """\n§\n§\n"""\nroot = "/var/lib/containerd"'],
		['auth = "§"', 'azq9azq9'],
	],
};

export function plant([text, secret = plainSecret]: SecretForm): string {
	return text.replaceAll('§', () => secret);
}
