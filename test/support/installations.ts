import { defaultRancher, type Installation } from '../../src/procedures/installation.ts';

const set = {
	namespace: 'shop',
	name: 'etcd',
	uid: 'a1',
	replicas: 3,
	members: [0, 1, 2].map(index => ({
		pod: `etcd-${index}`,
		container: 'etcd',
		name: `etcd-${index}`,
		clientUrl: `http://etcd-${index}.etcd:2379`,
		etcdctl: ['etcdctl'],
		folder: '/data',
		isPersistent: true,
	})),
};

/** One of each kind, and both K3s and RKE2. */
export const installations = {
	kubeadm: { kind: 'kubeadm' },
	unit: { kind: 'unit', unit: 'etcd' },
	k3s: defaultRancher('k3s'),
	rke2: defaultRancher('rke2'),
	talos: { kind: 'talos' },
	openshift: { kind: 'openshift' },
	statefulSet: { kind: 'statefulSet', set },
	unknown: { kind: 'unknown' },
} as const satisfies Record<string, Installation>;

export type InstallationName = keyof typeof installations;

const withShell: readonly InstallationName[] = ['kubeadm', 'unit', 'k3s', 'rke2', 'openshift', 'unknown'];

/** Tools and paths, and who has them. With `named`, advice for an unknown installation may use it if it says whose it is. */
const table: readonly { readonly words: RegExp; readonly on: readonly InstallationName[]; readonly named?: RegExp }[] =
	[
		{
			words: /\bkubeadm\b|\/etc\/kubernetes\/(?:pki|\S+\.conf)|\badmin\.conf|\bcertSANs in the conf/,
			on: ['kubeadm'],
			named: /(?:With|with|of|On a) kubeadm/,
		},
		{ words: /\/etc\/kubernetes\b(?!\/(?:pki|\S+\.conf))/, on: ['kubeadm', 'openshift'], named: /kubeadm/ },
		{ words: /`k3s |rancher\/k3s|\bk3s\.yaml(?! or rke2)|systemctl [\w -]*k3s|--unit=k3s/, on: ['k3s'], named: /K3s/ },
		{
			words: /`rke2[ -]|rancher\/rke2|(?<!or )\brke2\.yaml|systemctl [\w -]*rke2|--unit=rke2/,
			on: ['rke2'],
			named: /RKE2/,
		},
		{ words: /\btalosctl\b/, on: ['talos'], named: /Talos/ },
		{ words: /`oc |\bopenshift-install\b/, on: ['openshift'], named: /OpenShift/ },
		{
			words: /\b(?:systemctl|journalctl|systemd|timedatectl|ExecStart|LimitNOFILE)\b|--ssh\b|diagnose` as root/,
			on: withShell,
		},
		{
			words:
				/`(?:modprobe|sysctl|swapoff|iostat|lslocks|df|du|ss|ip|uname|dmesg|chown|mv|cp|ps|free|findmnt)\b|\/etc\/(?:sysctl\.d|modules-load\.d|fstab)/,
			// The node of a pod can have these.
			on: [...withShell, 'statefulSet'],
		},
		{ words: /`quorum diagnose` on (?:the|a control plane) node/, on: [...withShell, 'statefulSet'] },
		// K3s links crictl. That of RKE2 is not on the PATH, and needs the address of its socket.
		{ words: /`crictl\b/, on: ['kubeadm', 'unit', 'k3s', 'openshift', 'unknown'] },
		{ words: /(?<!agent)\/etc\/containerd|\/var\/lib\/containerd|`containerd /, on: ['kubeadm', 'unit', 'unknown'] },
		{
			words: /(?:systemctl|journalctl) [\w =-]*\bcontainerd\b|\b[Rr]estart containerd|\bStop kubelet and containerd/,
			on: ['kubeadm', 'unit', 'unknown'],
		},
		{
			words: /(?:systemctl|journalctl) [\w =-]*\bkubelet\b|\b[Rr]estart kubelet/,
			on: ['kubeadm', 'unit', 'openshift', 'unknown'],
		},
		{ words: /(?:systemctl|journalctl) [\w =-]*\betcd\b/, on: ['unit'], named: /systemd/ },
		{ words: /\bquorum member (?:replace|add|promote)\b/, on: ['kubeadm', 'unit', 'unknown'] },
		{ words: /\bquorum (?:recover|snapshot restore)\b/, on: ['kubeadm', 'unit', 'k3s', 'rke2', 'unknown'] },
		{
			words: /\bquorum (?:member remove|alarm|defrag|compact|snapshot save|downgrade|move-leader)\b/,
			on: ['kubeadm', 'unit', 'k3s', 'rke2', 'talos', 'openshift', 'unknown'],
		},
	];

/** The tools and paths in a text that an installation does not have. Commands are in backticks. */
export function foreignIn(text: string, name: InstallationName): string[] {
	return table
		.filter(({ on, named }) => !on.includes(name) && !(name === 'unknown' && named?.test(text)))
		.flatMap(({ words }) => words.exec(text)?.[0] ?? []);
}
