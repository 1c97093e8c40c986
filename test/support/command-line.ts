import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { ActionStep } from '../../src/model/action.ts';
import { emptyState } from './own-state.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');

/** The fields of the JSON report that tests use. */
export interface JsonReport {
	readonly cluster: { readonly id: string; readonly name: string };
	readonly members: readonly {
		readonly id: string;
		readonly name: string;
		readonly endpoint: string;
		readonly role: string;
		readonly reachable: boolean;
	}[];
	readonly notes?: readonly string[];
	readonly summary?: string;
	readonly causes: readonly {
		readonly cause: string;
		readonly steps: readonly ActionStep[];
		readonly explains: readonly { readonly check: string }[];
	}[];
	readonly missingRole?: string;
	readonly verdicts: readonly {
		readonly check: string;
		readonly verdict: string;
		readonly reason?: string;
		readonly findings?: readonly {
			readonly severity: string;
			readonly message: string;
			readonly remedy: string;
			readonly subject?: { readonly kind: string; readonly id: string };
			readonly location?: { readonly file: string; readonly line: number; readonly column: number };
		}[];
	}[];
}

export interface Ran {
	readonly code: number;
	readonly stdout: string;
	readonly stderr: string;
	readonly ms: number;
}

/**
 * Runs the built command line in English and without the caller's ETCDCTL variables. `launcher` is a command that runs
 * another one, for example in a different network.
 */
export function quorum(
	args: readonly string[],
	env: NodeJS.ProcessEnv = {},
	launcher: readonly string[] = [],
): Promise<Ran> {
	const own = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('ETCDCTL_')));
	const started = performance.now();
	return new Promise((resolve, reject) => {
		const [command = '', ...rest] = [...launcher, process.execPath, cli, ...args];
		const child = spawn(command, rest, { env: { ...own, LC_ALL: 'C', ...env } });
		let stdout = '';
		let stderr = '';
		child.stdout.on('data', data => (stdout += data));
		child.stderr.on('data', data => (stderr += data));
		child.on('error', reject);
		child.on('close', code => resolve({ code: code ?? -1, stdout, stderr, ms: performance.now() - started }));
	});
}

/** Parsed output of `quorum diagnose … --format json`. */
export async function diagnose(
	args: readonly string[],
	launcher?: readonly string[],
	env: NodeJS.ProcessEnv = {},
): Promise<Ran & { readonly report: JsonReport }> {
	const ran = await quorum(
		['diagnose', ...args, '--format', 'json'],
		{ XDG_STATE_HOME: emptyState(), ...env },
		launcher,
	);
	try {
		// Another test validates the output against its schema.
		return { ...ran, report: JSON.parse(ran.stdout) as JsonReport };
	} catch {
		throw new Error(`The output is not JSON (exit code ${ran.code}): ${ran.stdout.slice(0, 500)} ${ran.stderr}`);
	}
}

/** Sorted IDs of all checks with findings. */
export function idsOf(report: JsonReport): string[] {
	return report.verdicts
		.filter(({ verdict }) => verdict === 'failed')
		.map(({ check }) => check)
		.sort();
}

type JsonFinding = NonNullable<JsonReport['verdicts'][number]['findings']>[number];

/** The first finding in the report. */
export function mostUrgentOf({ verdicts }: JsonReport): JsonFinding | undefined {
	const found = verdicts.flatMap(({ findings }) => findings ?? []);
	return found.find(({ severity }) => severity === 'error') ?? found.find(({ severity }) => severity === 'warning');
}

export function verdictOf(report: JsonReport, check: string): JsonReport['verdicts'][number] {
	const found = report.verdicts.find(each => each.check === check);
	if (!found) {
		throw new Error(`The report has no verdict of ${check}.`);
	}
	return found;
}
