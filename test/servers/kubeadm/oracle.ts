import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureKubernetes } from '../../../scripts/setup/kubernetes.mjs';
import { lint } from '../../../src/config/lint/lint.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import type { Finding } from '../../../src/model/finding.ts';
import { beyondKubeadm, outside } from './exceptions.ts';
import { expectedLines } from './expected-lines.ts';
import { validate } from './validate.ts';

export type Minor = '1.30' | '1.36' | '1.37' | '1.38';

export async function kubeadmOf(minor: Minor | '1.34'): Promise<string> {
	return (await ensureKubernetes('kubeadm', minor)).file;
}

/** The releases whose manifests are compared. One is from conda-forge, which needs micromamba. */
export function listReleases() {
	const apis = ['v1beta4', 'v1beta3', 'v1beta4'];
	return [
		{ minor: '1.30', version: '1.30.4', apis: ['v1beta3'], findKubeadm: () => kubeadmOf('1.30') },
		{ minor: '1.34', version: '1.34.3', apis, findKubeadm: () => kubeadmOf('1.34') },
		{ minor: '1.36', version: '1.36.3', apis, findKubeadm: () => kubeadmOf('1.36') },
		{ minor: '1.37', version: '1.37.4', apis: ['v1beta4'], findKubeadm: () => kubeadmOf('1.37') },
		{ minor: '1.38', version: '1.38.0', apis: ['v1beta4'], findKubeadm: () => kubeadmOf('1.38') },
	];
}

const silent = new URL('../../fixtures/config-silent/', import.meta.url);
const old = new URL('../../fixtures/kubeadm-v1beta3/', import.meta.url);

/** Valid files for a version of kubeadm, which the tests change randomly. */
export function basesFor(minor: Minor): readonly string[] {
	const folder = minor === '1.30' ? old : silent;
	return readdirSync(folder)
		.filter(name => /^kubeadm-(?!placeholders|v1beta2)/.test(name))
		.map(name => readFileSync(new URL(name, folder), 'utf8'));
}

function errorsIn(text: string, kubernetes: string): Finding[] {
	const options = { settings: defaultSettings, targets: { kubernetes }, now: 0 };
	const { report } = lint([{ path: 'f.yaml', text }], options);
	return findingsOf(report).filter(({ severity }) => severity === 'error');
}

/** Describes how Quorum and kubeadm disagree about a file; undefined if they agree. */
async function difference(kubeadm: string, minor: Minor, text: string, file: string): Promise<string | undefined> {
	writeFileSync(file, text);
	const { accepts, output } = await validate(kubeadm, file);
	const all = errorsIn(text, minor);
	const reported = all.map(({ check, message, location }) => `${location?.line}: ${message} [${check}]`).join('\n');
	if (accepts) {
		const wrong = all.filter(({ check }) => beyondKubeadm[check] === undefined);
		return wrong.length > 0 ? `kubeadm ${minor} accepts the file, Quorum reports\n${reported}\nin\n${text}` : undefined;
	}
	if (all.length === 0) {
		return outside.test(output)
			? undefined
			: `kubeadm ${minor} rejects the file, Quorum does not: ${output}in\n${text}`;
	}
	const lines = new Set(all.map(({ location }) => location?.line ?? 0));
	const missed = expectedLines(output, text).find(expected => !expected.some(line => lines.has(line)));
	return (
		missed && `kubeadm ${minor} reports line ${missed.join(', ')}: ${output}Quorum reports\n${reported}\nin\n${text}`
	);
}

/** Returns all differences, using several processes. */
export async function differences(minor: Minor, texts: readonly string[], folder: string): Promise<string[]> {
	const kubeadm = await kubeadmOf(minor);
	const found: string[] = [];
	const left = texts.entries();
	const work = async (worker: number): Promise<void> => {
		for (const [, text] of left) {
			const each = await difference(kubeadm, minor, text, join(folder, `${minor}-${worker}.yaml`));
			found.push(...(each === undefined ? [] : [each]));
		}
	};
	await Promise.all([0, 1, 2].map(work));
	return found;
}
