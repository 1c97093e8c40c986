import { extensions, Uri, workspace, type TextDocument } from 'vscode';

const id = 'redhat.vscode-yaml';
const schema = 'quorum-schema://kubeadm';

/** The part of the YAML extension's API that is used here. */
interface YamlApi {
	registerContributor(
		name: string,
		requestSchema: (resource: string) => string | undefined,
		requestSchemaContent: (uri: string) => Promise<string> | string,
	): boolean;
}

/**
 * If the YAML extension is installed, it provides hovers and completions for kubeadm files with our schema. To avoid
 * duplicates, we then only provide those for flags, and findings.
 */
export class YamlExtension {
	readonly #folder: Uri;
	#hasSchema = false;

	constructor(extensionUri: Uri) {
		this.#folder = Uri.joinPath(extensionUri, 'schemas');
	}

	/** Whether it provides hovers for the fields of a document. The first call registers the schema. */
	async tellsOf(document: TextDocument): Promise<boolean> {
		if (document.languageId !== 'yaml') {
			return false;
		}
		if (isOfKubeadm(document)) {
			this.#hasSchema ||= await this.#contribute();
			return this.#hasSchema;
		}
		// etcd's configuration file gets its schema by name, from the manifest.
		return extensions.getExtension(id) !== undefined && /\/etcd\.conf(?:ig)?\.ya?ml$/.test(document.uri.path);
	}

	async #contribute(): Promise<boolean> {
		const extension = extensions.getExtension<Partial<YamlApi> | undefined>(id);
		const api = await extension?.activate();
		return (
			api?.registerContributor?.(
				'quorum',
				resource => {
					const document = workspace.textDocuments.find(({ uri }) => uri.toString() === Uri.parse(resource).toString());
					return document && isOfKubeadm(document) ? schema : undefined;
				},
				async () => (await import('../read-uri.ts')).textOfUri(Uri.joinPath(this.#folder, 'kubeadm.json')),
			) === true
		);
	}
}

function isOfKubeadm(document: TextDocument): boolean {
	return /^apiVersion:\s*["']?(?:kubeadm|kubelet\.config|kubeproxy\.config)\.k8s\.io\//m.test(document.getText());
}
