// POSIX scripts that renew certificates on a node of kubeadm, for the plan and for the steps by hand. They print no key.
import { usualCertificatesDir } from './analysis/certificates.ts';
import { restartPods } from './pod-restart.ts';

export const kubeletCertificate = '/var/lib/kubelet/pki/kubelet-client-current.pem';

/** The archive with the files as they were before a renewal. */
export function backupFile(name: string): string {
	return `/var/lib/quorum/${name}.tar`;
}

/** `$1`: the archive, `$2`: `certificatesDir`. An archive that exists is kept, because it has the older files. kubeadm leaves copies of etcd in `tmp`. */
export const backUp = `set -e; umask 077; mkdir -p "\${1%/*}"; case $2 in /etc/kubernetes/*) more= ;; *) more=\${2#/} ;; esac
[ -e "$1" ] || { tar -C / --exclude=etc/kubernetes/tmp -chf "$1.part" etc/kubernetes var/lib/kubelet/pki \${more:+"$more"}; sync; mv "$1.part" "$1"; }`;

/**
 * `$1`: the archive, `$2`: the root folder, `$3`: `certificatesDir`. Prints a certificate that differs from its copy. Unpacks all files, because tar stores
 * one that has two paths as a link.
 */
export const isBackedUp = `set -e; d=$(mktemp -d "$1.XXXXXX"); trap 'rm -rf "$d"' EXIT; tar -C "$d" -xf "$1"; cd "$2"
for f in "\${3#/}"/*.crt "\${3#/}"/etcd/*.crt; do [ ! -f "$f" ] || cmp -s "$f" "$d/$f" || { echo "/$f"; exit 1; }; done`;

/** Without its flag, kubeadm uses the default folder, whatever its ConfigMap says. */
export function renewAll(certificatesDir: string): [string, ...string[]] {
	const flags = certificatesDir === usualCertificatesDir ? [] : [`--cert-dir=${certificatesDir}`];
	return ['kubeadm', 'certs', 'renew', 'all', ...flags];
}

/** `$1`: the seconds for a shutdown. Restarts the pods that read their credentials only once. etcd reloads its files. */
export const restartControlPlane = `${restartPods}
restart_pods "$1" $(pids kube-apiserver kube-controller kube-scheduler) ||
{ echo "The kubelet does not run, so no pod was stopped. See: journalctl -u kubelet" >&2; exit 1; }`;

/** Defines `flag COMPONENT NAME`, and `api`: the address of this node's API server. */
export const apiAddress = `flag() { sed -n "s/^[^#]*--$2=\\([^\\"' ]*\\).*/\\1/p" /etc/kubernetes/manifests/$1.yaml | tail -n 1; }
api=$(flag kube-apiserver bind-address); case $api in "" | 0.0.0.0 | ::) api=$(flag kube-apiserver advertise-address) ;; esac
case $api in *:*) api=[$api] ;; esac; port=$(flag kube-apiserver secure-port); api=\${api:-127.0.0.1}:\${port:-6443}`;

/** Asks this node's API server, not the load balancer. */
export const apiIsReady = `${apiAddress}
kubectl --kubeconfig=/etc/kubernetes/admin.conf --server="https://$api" --tls-server-name=kubernetes --request-timeout=5s get --raw=/readyz`;

/** Prints a signing request with the kubelet's present name and key. */
export const requestForKubelet = `openssl x509 -x509toreq -in ${kubeletCertificate} -signkey ${kubeletCertificate}`;

/** `$1`: the node's name, `$2`: `certificatesDir`. Signs the request on standard input, unless it asks for another identity. */
export const signForKubelet = `set -e; d=$(mktemp -d); trap "rm -r $d" EXIT; cat >$d/request
openssl req -in $d/request -noout -subject -nameopt RFC2253 | grep -qxF -e "subject=CN=system:node:$1,O=system:nodes" || { echo "The request is not that of node $1." >&2; exit 1; }
printf "keyUsage=critical,digitalSignature\\nextendedKeyUsage=clientAuth\\nbasicConstraints=critical,CA:FALSE\\n" >$d/usage
openssl x509 -req -in $d/request -CA "$2/ca.crt" -CAkey "$2/ca.key" -set_serial 0x$(openssl rand -hex 16) -days 365 -extfile $d/usage`;

/** The kubelet renews only the certificate in the file `$now`, and not one that is embedded in its kubeconfig. */
const useCurrentFile = `sed -i -E "s#(client-certificate|client-key)-data:.*#\\1: $now#" /etc/kubernetes/kubelet.conf`;

/** `$1`: a new file. Makes the certificate and key that are embedded in kubelet.conf the kubelet's current ones. The old file stays. */
export const moveKubeletCertificate = `set -e; umask 077; now=${kubeletCertificate}; mkdir -p "\${now%/*}"
for n in certificate key; do sed -n "s/^ *client-$n-data: *//p" /etc/kubernetes/kubelet.conf | base64 -d; done >"$1"; grep -q "PRIVATE KEY" "$1"
[ -L $now ] || [ ! -e $now ] || cp -p $now $now.old; ln -sf "$1" $now; ${useCurrentFile}`;

/** Makes the certificate on standard input the kubelet's current one, as a rotation does. The old file stays. */
export const installForKubelet = `set -e; umask 077; now=${kubeletCertificate}; new=\${now%current.pem}$(date +%F-%H-%M-%S).pem
certificate=$(openssl x509); [ "$(echo "$certificate" | openssl x509 -noout -pubkey)" = "$(openssl pkey -in $now -pubout)" ]
{ echo "$certificate"; openssl pkey -in $now; } >$new.part; mv $new.part $new; [ -L $now ] || mv $now $now.expired; ln -sf $new $now
${useCurrentFile}; systemctl restart kubelet`;

/** Has the arguments of `signForKubelet`. For a node that has the key of the CA. */
export const renewKubelet = `${requestForKubelet} | (${signForKubelet}) | (${installForKubelet})`;

/** Defines `pem FILE`, which prints a certificate file or the client certificate of a kubeconfig. */
export const readCertificate = `pem() { case $1 in
*.conf) f=$(sed -n "s/^ *client-certificate: *//p" "$1" | head -n 1); if [ -n "$f" ]; then openssl x509 -in "$f"; else sed -n "s/^ *client-certificate-data: *//p" "$1" | head -n 1 | base64 -d; fi ;;
*) openssl x509 -in "$1" ;; esac 2>/dev/null; }`;

/** Prints until when the served certificates are valid. Fails if one is not the one in its file, or a file has expired. */
export const verifyServed = `${apiAddress}
${readCertificate}
cd /etc/kubernetes || exit 1
served() { got=$(timeout 4 openssl s_client -connect "$2" </dev/null 2>/dev/null | openssl x509 2>/dev/null)
[ -n "$got" ] && [ "$got" = "$(pem "$3")" ] || { echo "$1 at $2 does not serve $3."; exit 1; }
echo "$1 ($2): $(echo "$got" | openssl x509 -noout -enddate)."; }
files="$(flag kube-apiserver tls-cert-file) $(flag kube-apiserver kubelet-client-certificate) $(flag kube-apiserver proxy-client-cert-file) $(flag kube-apiserver etcd-certfile)"
[ ! -e manifests/etcd.yaml ] || files="$files $(flag etcd cert-file) $(flag etcd peer-cert-file)"
for c in $files admin.conf controller-manager.conf scheduler.conf kubelet.conf; do pem $c | openssl x509 -noout -checkend 0 >/dev/null 2>&1 || { echo "$c has expired or cannot be read."; exit 1; }; done
served kube-apiserver "$api" "$(flag kube-apiserver tls-cert-file)"
[ -e manifests/etcd.yaml ] || exit 0
at() { flag etcd $1 | tr , "\\n" | sed -n "s#^https://##p" | head -n 1; }
served etcd "$(at listen-client-urls)" "$(flag etcd cert-file)"
served etcd "$(at listen-peer-urls)" "$(flag etcd peer-cert-file)"`;
