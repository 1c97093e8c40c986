import { Disposable, extensions, type Extension } from 'vscode';
import type { App } from '../app.ts';
import type { ExplorerNode } from './other-explorer-node.ts';

/** The parts of the Kubernetes extension's public API that are used here; version 1 of both. */
const otherExtension = 'ms-kubernetes-tools.vscode-kubernetes-tools';

interface Broker {
	get(
		component: string,
		version: 'v1',
	): { readonly available: true; readonly api: unknown } | { readonly available: false };
}

/** `context` is the active one; the others cannot be expanded there. */
interface ExplorerParent {
	readonly nodeType: string;
	readonly name?: string;
}

interface ClusterExplorer {
	registerNodeContributor(contributor: {
		contributesChildren(parent: ExplorerParent | undefined): boolean;
		getChildren(parent: ExplorerParent | undefined): Promise<ExplorerNode[]>;
	}): void;
	refresh(): void;
}

/** The kubeconfig whose contexts it shows. */
interface ExplorerConfiguration {
	getKubeconfigPath(): { readonly isHostPath: boolean; readonly path?: string };
}

/** The extension has no event for its activation, and activating it from here would connect to clusters. */
const pollMs = 2000;

/** Adds an etcd node to the clusters of the Kubernetes extension once it is active. Does nothing if it is not installed. */
export function registerOtherExplorer(app: App): Disposable {
	const look = () => {
		const other = extensions.getExtension<Broker>(otherExtension);
		if (!other || (other.isActive && addEtcdNode(app, other))) {
			clearInterval(timer);
		}
	};
	const timer = setInterval(look, pollMs);
	look();
	return new Disposable(() => clearInterval(timer));
}

function addEtcdNode(app: App, { exports: broker }: Extension<Broker>): true {
	const explorer = apiOf<ClusterExplorer>(broker, 'clusterexplorer');
	const configuration = apiOf<ExplorerConfiguration>(broker, 'configuration');
	explorer?.registerNodeContributor({
		contributesChildren: parent => parent?.nodeType === 'context',
		getChildren: async parent => {
			const { etcdNode } = await import('./other-explorer-node.ts');
			const kubeconfig = configuration?.getKubeconfigPath();
			return [etcdNode(app, parent?.name ?? '', kubeconfig?.isHostPath ? kubeconfig.path : undefined)];
		},
	});
	// Reloads the items that were shown before.
	explorer?.refresh();
	return true;
}

/** Undefined if the extension does not support this API version. */
function apiOf<T>(broker: Broker | undefined, component: string): T | undefined {
	const offered = broker?.get(component, 'v1');
	// The API of a component and version is fixed.
	return offered?.available ? (offered.api as T) : undefined;
}
