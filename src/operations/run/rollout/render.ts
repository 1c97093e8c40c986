import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { minorOf, parseVersion } from '../../../base/version.ts';
import { usualCertificatesDir } from '../../../host/analysis/certificates.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import { hasExternalAuthority } from '../../../host/changes/kubeadm-files.ts';
import { yamlObjectOf } from '../../../host/etcd-setup.ts';
import { HostFacts, putFunction } from '../../../host/host-facts.ts';
import { runScript } from '../../../host/node/ask-host.ts';
import { lookMs } from '../../../host/node/shell.ts';
import { integerFlag } from '../../../model/flags.ts';
import { errorOf } from '../../changes/hosts/script-error.ts';
import { sh } from '../../recovery/host-script.ts';
import { kindOf, splitDocuments } from '../../rollout/kubeadm-file.ts';
import type { NodeLogin } from '../changes/node-login.ts';

/**
 * In a dry run, kubeadm writes only to the folder in this variable; before 1.32, to a new one below it. The configuration can have
 * secrets, so it is no argument.
 */
const script = `${putFunction}
dir=$(mktemp -d) || exit
trap 'rm -rf "$dir"' EXIT
trap 'exit 1' HUP INT PIPE TERM
config=$dir/kubeadm.yaml
export KUBEADM_INIT_DRYRUN_DIR="$dir/out"
base64 -d >"$config" && mkdir "$dir/out" || exit
for phase; do
	if [ "$phase" = migrate ]; then kubeadm config migrate --old-config "$config" --new-config "$dir/out/migrated.yaml"
	else kubeadm init phase $phase --dry-run --config "$config"; fi >/dev/null </dev/null || exit
done
for file in "$dir"/out/*.yaml "$dir"/out/tmp/*/*.yaml; do [ ! -f "$file" ] || put "file \${file##*/}" <"$file"; done`;

/** A `certificatesDir` that no node has. If kubeadm sees an external CA, it demands files that only the first node ever had. */
const noCertificates = '/nonexistent/quorum-certificates';

/** Texts by file name. */
type Files = ReadonlyMap<string, string>;

/** Runs the kubeadm of a control plane node in a scratch folder. Changes nothing else. Its methods throw `ExpectedError`. */
export class Kubeadm {
	readonly #login: NodeLogin;

	constructor(login: NodeLogin) {
		this.#login = login;
	}

	/** Another minor version writes other manifests, and can use another API version for the ConfigMap. */
	async demandVersion(ofCluster: string): Promise<void> {
		const { shell, machine } = this.#login;
		const own = (await runScript(shell, 'kubeadm version -o short', [])).trim();
		const [a, b] = [own, ofCluster].map(parseVersion);
		if (!a || !b || minorOf(a) !== minorOf(b)) {
			throw new ExpectedError(
				t(
					'kubeadm on {0} is {1}, and the cluster is {2}. Finish the upgrade first, or install the kubeadm of the cluster.',
					machine.name,
					own,
					ofCluster,
				),
			);
		}
	}

	/** A ClusterConfiguration as kubeadm would upload it. `source` is the name of the user's file, or empty for the cluster's own. */
	async normalize(cluster: string, source: string): Promise<string> {
		const written = await this.#run(['migrate'], [cluster], source);
		const documents = splitDocuments(this.#demand(written, 'migrated.yaml'));
		return documents.find(each => kindOf(each) === 'ClusterConfiguration')?.trimStart() ?? '';
	}

	/** By component. */
	async writeManifests(cluster: string, source: string): Promise<ReadonlyMap<string, string>> {
		const written = await this.#render(['control-plane all', 'etcd local'], cluster, [], source);
		this.#demand(written, 'kube-apiserver.yaml');
		return new Map([...written].map(([name, text]) => [name.replace(/\.yaml$/, ''), text]));
	}

	async writeKubeletFile(cluster: string, kubelet: string, source: string): Promise<string> {
		return this.#demand(await this.#render(['kubelet-start'], cluster, [kubelet], source), 'config.yaml');
	}

	/** Runs phases of `kubeadm init` without the certificates of the node, and returns what they would write with them. */
	async #render(phases: readonly string[], cluster: string, others: readonly string[], source: string): Promise<Files> {
		const fields = yamlObjectOf(cluster);
		const folder = String(fields?.['certificatesDir'] ?? usualCertificatesDir).replace(/\/$/, '');
		const own = JSON.stringify({ ...fields, certificatesDir: noCertificates });
		const written = await this.#run(phases, [own, ...others], source);
		const isExternal = hasExternalAuthority(this.#login.machine.state);
		// Without the key of the CA, kubeadm leaves these flags empty.
		const signing = new RegExp(`(--cluster-signing-(?:cert|key)-file=)${noCertificates}/ca\\.\\w+`, 'g');
		const restore = (text: string): string =>
			(isExternal ? text.replace(signing, '$1') : text).replaceAll(noCertificates, () => folder);
		return new Map([...written].map(([name, text]) => [name, restore(text)]));
	}

	#demand(written: Files, name: string): string {
		const text = written.get(name);
		if (!text) {
			throw new ExpectedError(t('kubeadm on {0} did not write {1}.', this.#login.machine.name, name));
		}
		return text;
	}

	async #run(phases: readonly string[], documents: readonly string[], source: string): Promise<Files> {
		const { shell, machine } = this.#login;
		const config = [this.#describeNode(documents[0]), ...documents].join('\n---\n');
		const stdin = `${Buffer.from(config).toString('base64')}\n`;
		const ran = await shell.run(sh(script, ...phases).argv, { stdin, timeoutMs: lookMs });
		// kubeadm only warns of a field that it does not know, and leaves it out.
		const unknown = /(?:unknown|duplicate) field "[\w.[\]-]{1,200}"/.exec(ran.stderr.replaceAll('\\"', '"'))?.[0];
		if (ran.code !== 0 || (unknown !== undefined && source !== '')) {
			const reason = unknown ?? withoutSecretsIn(errorOf(ran));
			const subject = source || t("the cluster's configuration");
			throw new ExpectedError(t('kubeadm on {0} does not accept {1}: {2}', machine.name, subject, reason));
		}
		return new Map(new HostFacts(ran.stdout).all('file').map(({ subject, text }) => [subject, text]));
	}

	/** Without these, kubeadm would look for the default route and the runtime, and fail if there are none or several. */
	#describeNode(cluster: string | undefined): string {
		const { state } = this.#login.machine;
		const { flags = {} } = componentIn(state, 'kube-apiserver') ?? {};
		return JSON.stringify({
			apiVersion: yamlObjectOf(cluster)?.['apiVersion'],
			kind: 'InitConfiguration',
			localAPIEndpoint: { advertiseAddress: flags['advertise-address'], bindPort: integerFlag(flags, 'secure-port') },
			nodeRegistration: { name: state.nodeName, criSocket: 'unix:///run/containerd/containerd.sock' },
		});
	}
}
