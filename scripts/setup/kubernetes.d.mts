export interface KubernetesCommand {
	file: string;
	/** All three numbers. */
	version: string;
	source: 'KUBEBUILDER_ASSETS' | 'cache' | 'conda-forge' | 'made';
}

export const defaultKubernetesVersion: string;

export function ensureKubernetes(command: string, minor?: string): Promise<KubernetesCommand>;
