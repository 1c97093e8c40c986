import { hostname } from 'node:os';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { isNodeHere } from '../host/node/read-state.ts';
import { KubeconfigFiles, kubeconfigPaths } from '../kubernetes/client/kubeconfig/kubeconfig-files.ts';
import type { Flags } from './flags.ts';
import { notify } from './print.ts';

/** The option that a command without a source stands for: this machine if it is a node, otherwise kubectl's current context. */
export async function defaultFlags(needsContext: boolean): Promise<Pick<Flags, 'local' | 'context'>> {
	if (!needsContext && (await isNodeHere())) {
		notify(t('Diagnosing this machine ({0}) and its cluster.', hostname()));
		return { local: true };
	}
	const found = await new KubeconfigFiles().read(kubeconfigPaths(process.env));
	const [context] = found.flatMap(each => ('problem' in each ? [] : (each.currentContext ?? [])));
	if (context !== undefined) {
		notify(t("Diagnosing kubectl's current context, {0}.", context));
		return { context };
	}
	const [problem] = found.flatMap(each => ('problem' in each ? [each.problem] : []));
	throw new ExpectedError(
		problem ??
			t(
				'No source specified: this machine is not a node, and kubectl has no current context. Use --ssh HOST…, --kubeconfig FILE, --endpoints A,B,C or --connection NAME for a cluster, or --replay FILE, --import FILE or --backup PATH for saved data.',
			),
	);
}
