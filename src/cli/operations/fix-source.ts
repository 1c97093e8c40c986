import { hostname } from 'node:os';
import { resolve } from 'node:path';
import type { Run } from '../../app/diagnosis.ts';
import type { DiagnosisSource } from '../../app/sources/source.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isNodeHere } from '../../host/node/read-state.ts';
import type { ChangeTarget } from '../../operations/changes/request.ts';
import { chooseSource, type ChosenSource, type IsTyped } from '../choose-source.ts';
import { runOnce } from '../diagnose-command.ts';
import type { Flags } from '../flags.ts';
import { notify } from '../print.ts';
import { readSource, type SourceRun } from '../sources.ts';
import { terminalHost, uninterrupted } from '../terminal.ts';
import type { OperationFlags } from './flags.ts';

export type FixFlags = OperationFlags &
	Pick<Flags, 'local' | 'ssh' | 'hosts' | 'sshConfig' | 'window' | 'baseline' | 'keepRuns'>;

/** The live cluster that the user has named. */
export interface FixSource {
	readonly chosen: ChosenSource;
	readonly source: DiagnosisSource;
	diagnose(): Promise<SourceRun>;
	targetOf(run: Run): ChangeTarget;
}

/** Unlike a diagnosis, it never takes the current context or a default endpoint. */
export async function openFixSource(given: FixFlags, isGiven: IsTyped): Promise<FixSource> {
	const { cluster: _confirmation, yes: _yes, unlock: _unlock, route = 'api', ...own } = given;
	const isNamed =
		(['local', 'ssh', 'hosts', 'kubeconfig', 'context', 'connection'] as const).some(isGiven) ||
		(given.endpoints ?? given.discoverySrv) !== undefined;
	if (!isNamed && !(await isNodeHere())) {
		throw new ExpectedError(
			t(
				'Name the cluster to fix: use --ssh HOST…, --hosts FILE, --context NAME, --connection NAME or --endpoints A,B,C.',
			),
		);
	}
	if (!isNamed) {
		notify(t('Diagnosing this machine ({0}) and its cluster.', hostname()));
	}
	const flags: Flags = { ...own, route, import: [], manifests: [], check: [], format: 'text', failOn: 'error' };
	const chosen = await chooseSource(
		flags,
		option => option !== 'cluster' && (isGiven(option) || (option === 'local' && !isNamed)),
	);
	// A password is asked for only once.
	const source = await readSource(chosen);
	return {
		chosen,
		source,
		diagnose() {
			const host = terminalHost();
			return uninterrupted(host, () => runOnce(chosen, host, source));
		},
		targetOf: run => ({ ...targetOf(source, run), timeoutMs: given.timeout }),
	};
}

function targetOf(source: DiagnosisSource, { options }: Run): ChangeTarget {
	switch (source.kind) {
		case 'nodes':
			return { name: '', isProduction: false, nodes: source.choice };
		case 'kubernetes': {
			// The diagnosis has the name of the context, also if the kubeconfig chose it.
			const { file, context } = options?.access?.kubernetes ?? source.choice;
			const through = { ...(file !== undefined && { file: resolve(file) }), ...(context !== undefined && { context }) };
			return { name: context ?? '', isProduction: false, through };
		}
		case 'endpoints':
			return { name: source.connection.name, isProduction: source.connection.isProduction ?? false };
		default:
			throw new Error(`A source of the kind ${source.kind} cannot be fixed.`);
	}
}
