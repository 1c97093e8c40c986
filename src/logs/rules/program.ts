import { byInstallation } from '../../procedures/remedy.ts';
import { onNode } from '../../procedures/node-remedies.ts';
import { withError } from './counting.ts';
import { remedies } from './remedies.ts';
import type { Counting, Explanation, LogRule } from './rule.ts';

const restorePair = byInstallation({
	usual:
		'Restore the certificate and its key from the same backup, or issue a new pair. `quorum diagnose` on the node names the files.',
	talos: 'Restore the certificate and its key from the same backup, or issue a new pair.',
});

const flagRefused: Counting = {
	topic: 'start-refused',
	name: 'unknown flag',
	inError: true,
	fields: ['error'],
	findingRemedy: remedies.arguments,
};
const oomKill: Counting = { topic: 'out-of-memory', name: 'killed by the OOM killer' };

const valueRefused: Explanation = {
	id: 'invalid-flag-value',
	because: '{0} does not accept the value {1} of {2}',
	remedy: remedies.wrongValue,
};

const outOfMemory: Explanation = {
	id: 'out-of-memory',
	layer: 'host',
	because: '{0} was killed because memory ran out',
	remedy: 'Give the host more memory, or raise the memory limit of the unit. Then check which process uses it.',
};

/** What any program, systemd or the kernel can report. Source: Go's `flag` and `crypto/tls`, pflag, systemd and Linux. */
export const programRules: readonly LogRule[] = [
	{
		...flagRefused,
		pattern: /unknown (?:shorthand )?flag/,
		isLeading: true,
		variants: [
			{
				id: 'etcdctl-command-moved',
				pattern: /flag: --(?:data-dir|skip-hash-check|initial-cluster)\b/,
				components: ['etcdctl'],
				needsComponent: true,
				because: '{0} 3.6 and later cannot work on files',
				remedy: 'Use etcdutl with the same arguments.',
			},
			{
				id: 'unknown-flag',
				pattern: /flag: (?:'.' in )?(?<flag>-[\w-]+)/,
				because: '{0} has no flag {1}',
				unknownName: 'flag',
				remedy: remedies.wrongArgument,
			},
		],
	},
	{
		...flagRefused,
		pattern: /flag provided but not defined/,
		variants: [
			{
				id: 'etcd-unknown-flag',
				pattern: /defined: -+(?<flag>[\w-]+)/,
				components: ['etcd'],
				needsComponent: true,
				because: '{0} cannot start: etcd has no flag "{1}"',
				unknownName: 'flag',
				remedy: 'Correct or remove the flag in the configuration of {0}.',
			},
			{
				id: 'undefined-flag',
				pattern: /defined: (?<flag>-.*)/,
				because: '{0} has no flag {1}',
				unknownName: 'flag',
				remedy: remedies.wrongArgument,
			},
		],
	},
	{
		...flagRefused,
		pattern: /^flag needs an argument|required flags?\b|^error verifying flags/,
		variants: [
			{
				id: 'etcd-variable-invalid',
				pattern: /invalid value ("[^"]{0,300}") for (ETCD_\w{1,80})/,
				because: 'etcd does not accept the value {1} of the environment variable {2}',
				remedy:
					'Correct or unset {2}. etcd reads each ETCD_* variable as the flag of that name, so rename a variable that is meant for something else.',
			},
		],
	},
	{
		id: 'unknown-feature-gate',
		pattern: /unrecognized feature[ -]gate(?: key)?: (\w+)/,
		because: '{0} has no feature gate {1}',
		unknownName: 'gate',
		remedy: remedies.wrongArgument,
	},
	{
		id: 'locked-feature-gate',
		pattern: /cannot set feature gate (\w+) to \w+, feature is locked/,
		because: 'the feature gate {1} of {0} can no longer be changed',
		remedy: remedies.wrongArgument,
	},
	{
		...flagRefused,
		pattern: /invalid argument (".{0,300}") for (?:"(?:-\w, )?|flag )?(?<flag>--?[\w-]+)/,
		isLeading: true,
		...valueRefused,
	},
	{ pattern: /invalid (?:boolean )?value (".{0,300}") for (?:"(?:-\w, )?|flag )?(?<flag>--?[\w-]+)/, ...valueRefused },
	{
		id: 'stray-argument',
		pattern: /does not take any arguments, got (\[.{0,200}\])|('[^']{1,200}') is not a valid flag/,
		because: '{0} got an argument that is not a flag: {1}',
		remedy:
			'Write each flag as one item, --name=value. Check for a space after a comma, a missing dash, and a typographic dash.',
	},
	{
		id: 'usage-printed',
		components: ['kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'],
		needsComponent: true,
		pattern: /^--[a-z][a-z\d-]{1,80} (?:strings?|u?int(?:32|64)?|duration|float32|mapString\w{1,10})(?: {2}|$)/,
		kind: 'vague',
		because: '{0} rejects one of its flags and prints its usage',
		remedy:
			'Find the line with "Error:" or "command failed" in its whole log, above or below the usage. It names the flag. After an upgrade, look for a flag that was removed.',
	},
	{
		id: 'defragmentation-outlasts-command',
		components: ['etcdctl'],
		needsComponent: true,
		pattern: /^Failed to defragment etcd member\[(\S{1,300})\].{0,40}\(context deadline exceeded\)/,
		kind: 'vague',
		layer: 'etcd',
		target: 'etcd',
		because: '{0} stopped waiting for the defragmentation of {1}',
		remedy:
			'It waits 5 s by default, and a member that has begun goes on. Wait until `etcdctl endpoint status` shows the member, and check its DB SIZE. If that has not shrunk, run the command again with `--command-timeout=5m`, on one member at a time. If the member never responds, check the endpoint and the TLS options.',
	},
	{
		id: 'key-mismatch',
		pattern: /tls: private key (?:type )?does not match public key/,
		target: 'file',
		because: 'a certificate of {0} does not belong to its private key',
		remedy: restorePair,
		onHost: [{ remedy: 'Restore the certificate and its key from the same backup, or issue a new pair.' }],
	},
	{
		id: 'pem-invalid',
		pattern:
			/failed to find any PEM data in (?:certificate|key) input|data does not contain (?:any valid RSA or ECDSA|a valid RSA or ECDSA)|x509: malformed certificate|missing content for (?:CA bundle|serving cert)/,
		target: 'file',
		because: 'a certificate or key file of {0} is empty or damaged',
		remedy: restorePair,
		onHost: [{ remedy: 'Restore the certificate and its key from the same backup, or issue a new pair.' }],
	},
	{ ...oomKill, pattern: /killed by the OOM killer/i, ...outOfMemory },
	{ ...oomKill, pattern: /out of memory: Killed/i, isLeading: true, ...outOfMemory },
	{ ...oomKill, pattern: /^oom-kill:.*task=/i },
	{ pattern: /runtime: out of memory/, ...outOfMemory },
	{
		pattern: /status=203\/EXEC|Failed (?:at step EXEC|to locate executable)/,
		topic: 'start-refused',
		name: 'status=203/EXEC',
		findingRemedy: remedies.executable,
		id: 'not-executable',
		because: 'systemd cannot execute the program of {0}',
		remedy: remedies.executable,
	},
	{ pattern: 'command failed', topic: 'start-refused', ...withError },
	{
		id: 'unit-fails',
		pattern: /Active: (?:failed|activating \(auto-restart\))/,
		kind: 'vague',
		because: '{0} exits with an error, and this output does not show which',
		remedy: onNode(
			'Inspect the output of `journalctl --no-pager -u UNIT`, which does not cut lines, or run `quorum diagnose` as root on this node.',
		),
		onHost: [],
	},
	{
		id: 'unit-stopped',
		components: ['kubelet', 'containerd', 'crio', 'etcd', 'k3s', 'rke2'],
		needsComponent: true,
		pattern: /Active: inactive \(dead\)/,
		kind: 'vague',
		because: 'the unit of {0} is not started',
		remedy: 'Unless it was stopped on purpose, start it, and enable it so that it starts after a reboot.',
	},
	{
		id: 'selinux-denies-start',
		pattern:
			/avc: {1,2}denied {1,2}\{ execute \}(?!.{0,1000}permissive=1).{0,200} name="(kubelet|hyperkube|kubenswrapper|k3s|rke2|containerd|crio|etcd)"/,
		layer: 'host',
		because: 'SELinux does not allow {1} to be executed',
		remedy:
			'Compare the label of the file in `ls -Z` with the one that `matchpathcon` expects, and correct it with `restorecon`. If the kernel calls the context not valid, the loaded policy is outdated: update the SELinux policy of this program.',
	},
	{
		id: 'inotify-missing',
		pattern: /inotify_init1?: function not implemented/,
		layer: 'host',
		because: 'the kernel has no inotify, which {0} needs',
		remedy: 'Use a kernel that is built with CONFIG_INOTIFY_USER. Higher inotify limits do not help.',
	},
	{
		id: 'wrong-architecture',
		pattern: /exec format error/,
		because: 'a program is damaged, or built for another CPU architecture',
		remedy: byInstallation({
			usual:
				'Compare the architecture of the image or program with `uname -m`. If it is the same, pull or install it again.',
			talos: 'Compare the architecture of the image with that of the node. If it is the same, pull it again.',
		}),
	},
];

/** Follows the rules that know what the limit has broken. */
export const inotifyRule: LogRule = {
	id: 'inotify-limit',
	pattern:
		/inotify_(?:add_watch|init).{0,400}(?:no space left on device|too many open files)|(?:fsnotify watcher|inotify).{0,80}too many open files/,
	layer: 'host',
	because: '{0} has reached a limit of inotify',
	remedy: byInstallation({
		usual:
			'Raise fs.inotify.max_user_watches and fs.inotify.max_user_instances on this node, and keep them in /etc/sysctl.d. The disk is not full.',
		talos:
			'Raise fs.inotify.max_user_watches and fs.inotify.max_user_instances in machine.sysctls of the machine configuration. The disk is not full.',
	}),
};
