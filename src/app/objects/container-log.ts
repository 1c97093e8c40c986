import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { endWords } from '../../kubernetes/analysis/endings.ts';
import { findFailingCondition, hasPreviousRun, isRunning } from '../../kubernetes/analysis/failing-part.ts';
import { controllerOf } from '../../kubernetes/analysis/owners.ts';
import { containerStatusesOf, phaseOf, type ContainerStatus } from '../../kubernetes/analysis/pods.ts';
import { LogStream, type ContainerName } from '../../kubernetes/client/log-stream.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { fieldOf, type KubeObject } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { LogBuffer, tailLines } from './log-buffer.ts';
import type { LogSource } from './log-source.ts';

/** The log of a container through its restarts, or only that of its previous run. */
export class ContainerLog implements LogSource {
	readonly buffer = new LogBuffer();
	readonly pauseMs = 2000;
	readonly retries = true;
	readonly #cluster: () => OpenCluster;
	readonly #name: ContainerName;
	readonly #isPrevious: boolean;
	readonly #stream: LogStream;
	/** The run of which the last lines are. */
	#run: { readonly uid: string; readonly restarts: number; isComplete: boolean } | undefined;
	#returnsWithName = false;

	/** `cluster` returns the current connection, or throws `ExpectedError`. */
	constructor(cluster: () => OpenCluster, name: ContainerName, isPrevious: boolean) {
		this.#cluster = cluster;
		this.#name = name;
		this.#isPrevious = isPrevious;
		this.#stream = new LogStream(name, tailLines);
	}

	async read(signal: AbortSignal, waits: boolean): Promise<boolean> {
		const { namespace, pod: name, container } = this.#name;
		const pod = await this.#cluster().lists.one(kubernetesResources.pods, namespace, name, signal);
		if (!pod) {
			this.buffer.setStatus(
				this.#returnsWithName
					? t('The pod was deleted. Quorum waits for a new pod with its name.')
					: t('The pod was deleted, so this log has ended.'),
			);
			return this.#returnsWithName;
		}
		this.#returnsWithName = ['Node', 'StatefulSet'].includes(controllerOf(pod)?.kind ?? '');
		const status = containerStatusesOf(pod).find(each => each.name === container);
		if (this.#isPrevious) {
			await this.#readPrevious(status, signal);
			return false;
		}
		const isOver = ['Succeeded', 'Failed'].includes(phaseOf(pod));
		if (!status || (!isRunning(status) && !status.ended)) {
			this.buffer.setStatus(t('The container has not started, so it has no log. {0}', describeWait(pod, status)));
			return !isOver;
		}
		await this.#readRun(pod, status, signal, waits);
		if (!isRunning(status)) {
			const how = endWords(status.ended);
			this.buffer.setStatus(
				isOver
					? t('The container has ended: {0}. It does not start again.', how)
					: t('The container has ended: {0}. If it starts again, its log continues here.', how),
			);
		}
		return isRunning(status) || !isOver;
	}

	async #readPrevious(status: ContainerStatus | undefined, signal: AbortSignal): Promise<void> {
		if (!status || !hasPreviousRun(status)) {
			throw new ExpectedError(t('{0} has not restarted, so it has no previous log.', this.#name.container));
		}
		await this.#stream.read(this.#cluster().client, 'previous', { onLine: line => this.buffer.add(line) }, signal);
		// While the current run is terminated, `ended` is about that one.
		const isAboutIt = fieldOf(status.json, 'state', 'terminated') === undefined;
		this.buffer.setStatus(t('End of the previous run: {0}.', endWords(isAboutIt ? status.ended : undefined)));
	}

	async #readRun(pod: KubeObject, status: ContainerStatus, signal: AbortSignal, waits: boolean): Promise<void> {
		const [before, { uid }, { restarts }] = [this.#run, pod.metadata, status];
		const run = before?.uid === uid && before.restarts === restarts ? before : { uid, restarts, isComplete: false };
		if (before && run !== before) {
			this.buffer.addNote(
				before.uid === uid
					? t('The container has restarted (restart {0}).', restarts)
					: t('The pod was created again.'),
			);
		}
		this.#run = run;
		if (run.isComplete) {
			return;
		}
		const handler = {
			onStart: () => void (isRunning(status) && this.buffer.setStatus(t('Following while this tab is visible.'))),
			onLine: (line: string) => this.buffer.add(line),
			onGap: () => void (run === before && this.buffer.addGap()),
		};
		// A container that waits for its restart has only a previous run.
		const which = status.waiting ? 'previous' : isRunning(status) && waits ? 'follow' : 'current';
		await this.#stream.read(this.#cluster().client, which, handler, signal);
		run.isComplete = !isRunning(status);
	}
}

function describeWait(pod: KubeObject, status: ContainerStatus | undefined): string {
	const { reason = '', message = '' } = status?.waiting ?? findFailingCondition(pod) ?? {};
	return [reason, message].filter(part => part !== '').join(': ');
}
