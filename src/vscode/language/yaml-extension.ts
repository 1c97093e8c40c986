import { extensions, Uri, workspace, type Disposable, type TextDocument } from 'vscode';
import type { Log } from '../log.ts';

/** Also the scheme of our schema: the YAML extension finds the contributor of a schema by the scheme of its URI. */
const contributor = 'quorum-schema';

/** The part of the YAML extension's API that is used here. */
interface YamlApi {
	registerContributor(
		name: string,
		requestSchema: (resource: string) => string | undefined,
		requestSchemaContent: (uri: string) => Promise<string> | string,
	): boolean;
}

/**
 * If the YAML extension runs, it provides hovers and completions for fields with our schemas. To avoid duplicates, we then
 * only provide those for flags, and findings.
 */
export class YamlExtension {
	readonly #log: Log;
	readonly #schema: Uri;
	readonly #listener: Disposable;
	/** The documents whose schema its server has requested. The extension has its API also if that server fails to start. */
	readonly #served = new WeakSet<TextDocument>();
	#isRegistered = false;

	constructor(log: Log, extensionUri: Uri) {
		this.#log = log;
		this.#schema = Uri.joinPath(extensionUri, 'schemas', 'kubeadm.json');
		this.#listener = workspace.onDidOpenTextDocument(document => this.#register(document));
		workspace.textDocuments.forEach(document => this.#register(document));
	}

	/** Whether it provides this feature for the fields of a document. */
	provides(feature: 'hover' | 'completion', document: TextDocument): boolean {
		// etcd's configuration file gets its schema by name, from the manifest.
		const hasSchema = isOfKubeadm(document) || /\/etcd\.conf(?:ig)?\.ya?ml$/.test(document.uri.path);
		return hasSchema && this.#served.has(document) && workspace.getConfiguration('yaml').get(feature) !== false;
	}

	dispose(): void {
		this.#listener.dispose();
	}

	#register({ languageId }: TextDocument): void {
		const extension = extensions.getExtension<Partial<YamlApi> | undefined>('redhat.vscode-yaml');
		if (this.#isRegistered || languageId !== 'yaml' || !extension) {
			return;
		}
		this.#isRegistered = true;
		extension.activate().then(
			api =>
				api?.registerContributor?.(
					contributor,
					resource => this.#requestSchema(Uri.parse(resource).toString()),
					async () => (await import('../read-uri.ts')).textOfUri(this.#schema),
				),
			(error: unknown) => this.#log.failure(error),
		);
	}

	#requestSchema(resource: string): string | undefined {
		const document = workspace.textDocuments.find(({ uri }) => uri.toString() === resource);
		if (!document) {
			return undefined;
		}
		this.#served.add(document);
		return isOfKubeadm(document) ? `${contributor}://kubeadm` : undefined;
	}
}

function isOfKubeadm(document: TextDocument): boolean {
	return /^apiVersion:\s*["']?(?:kubeadm|kubelet\.config|kubeproxy\.config)\.k8s\.io\//m.test(document.getText());
}
