import { ExpectedError } from '../../base/errors.ts';
import type { Collected } from '../../engine/collect.ts';
import type { ComponentSpec, Facts, Handshake } from '../../model/facts.ts';
import { parseRecording } from '../../report/recording.ts';
import { t } from '../../base/localize.ts';
import { readDocument } from '../../base/node/read-file.ts';
import { judgeRun } from '../judge-at-once.ts';
import { type DiagnoseOptions, type Run } from '../diagnosis.ts';
import { isAnswered } from '../../model/reply.ts';

/** A run from a recording or from reports of other tools. */
export interface ReadRun extends Run {
	/** Whether the original run skipped TLS verification. */
	readonly skipVerify: boolean;
}

type Judging = Pick<DiagnoseOptions, 'settings' | 'only' | 'access' | 'ownFiles'>;

/** Judges a recorded run again with the current checks. `manifests` replace the recorded ones, if any. */
export function replay(source: string, options: Judging, manifests: readonly ComponentSpec[] = []): ReadRun {
	const { facts, gaps, connection, takenAt } = parseRecording(source);
	const known = connection.skipVerify ? withUnverifiedHandshakes(facts) : facts;
	const collected = { facts: { ...readDenial(gaps), ...known, ...(manifests.length > 0 && { manifests }) }, gaps };
	return {
		...judgeRun(collected, connection, options, takenAt),
		skipVerify: connection.skipVerify,
	};
}

/** Earlier releases kept a denial only as the reason for a gap. */
function readDenial(gaps: Collected['gaps']): Partial<Facts> {
	const isDenied = [gaps.nodes, gaps.pods, gaps.namespaces].every(gap => gap?.startsWith('Requires permission'));
	return isDenied ? { listAccess: { isDenied: true } } : {};
}

/** Earlier releases noted only for the whole run that it skipped TLS verification. */
function withUnverifiedHandshakes(facts: Partial<Facts>): Partial<Facts> {
	const { certificates, kubernetesCertificates: api } = facts;
	const unverified = (handshake: Handshake): Handshake => ({ ...handshake, isUnverified: true });
	return {
		...facts,
		...(certificates && {
			certificates: certificates.map(reply =>
				isAnswered(reply) ? { ...reply, answer: unverified(reply.answer) } : reply,
			),
		}),
		...(api?.handshake && { kubernetesCertificates: { ...api, handshake: unverified(api.handshake) } }),
	};
}

export async function replayFile(
	path: string,
	options: Judging,
	manifests: readonly ComponentSpec[] = [],
): Promise<ReadRun> {
	const text = await readDocument(path);
	try {
		return replay(text, options, manifests);
	} catch (error) {
		throw error instanceof ExpectedError
			? new ExpectedError(t('Cannot read recording {0}: {1}', path, error.message))
			: error;
	}
}
