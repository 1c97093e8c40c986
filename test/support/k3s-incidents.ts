import assert from 'node:assert/strict';
import { join } from 'node:path';
import { idsOf, verdictOf, type JsonReport } from './command-line.ts';

/** Where the recording of an incident on the test servers of K3s is. */
export function k3sRecordingPath(incident: string): string {
	return join(import.meta.dirname, '..', 'recordings', 'k3s', `${incident}.json.gz`);
}

/** The commands of all causes, each after its host. */
export function listCommands({ causes }: JsonReport): string[] {
	const steps = causes.flatMap(cause => cause.steps);
	return steps.flatMap(({ host = '', commands = [] }) => commands.map(command => `${host}: ${command}`));
}

function listTexts({ causes }: JsonReport): string {
	return causes.flatMap(({ steps }) => steps.map(({ text }) => text)).join('\n');
}

/** A busy machine can also make the members slow. */
function assertCauses({ causes, summary }: JsonReport, ...expected: string[]): void {
	const ids = causes.map(({ cause }) => cause).filter(id => !/slow|pauses|starved|lossy|unstable/.test(id));
	assert.deepEqual(ids, expected, summary);
}

function assertOnlyToolsOfK3s(report: JsonReport): void {
	assert.doesNotMatch(listCommands(report).join('\n'), /kubeadm|kubelet|unit=etcd|start etcd|member (add|replace)/);
}

/** What the diagnosis of each incident must say, on the servers and from its recording. */
export const k3sIncidents = {
	healthy(report: JsonReport): void {
		assertCauses(report);
		assert.deepEqual(
			report.members.map(({ name, reachable }) => `${name.slice(0, 2)} ${reachable}`),
			['s1 true', 's2 true', 's3 true'],
		);
		assert.equal(verdictOf(report, 'etcd/file-descriptors-low').verdict, 'passed');
	},
	/** s3 hangs, and is the first host. */
	suspended(report: JsonReport): void {
		assertCauses(report, 'host/process-suspended');
		assert.deepEqual(
			report.members.map(({ name, reachable }) => `${name.slice(0, 2)} ${reachable}`),
			['s1 true', 's2 true', 's3 false'],
		);
	},
	nospace(report: JsonReport): void {
		assertCauses(report, 'etcd/space-used-up');
		assertOnlyToolsOfK3s(report);
	},
	/** s3 has a second address, and uses it. */
	'other-address'(report: JsonReport): void {
		assertCauses(report, 'host/address-missing');
		assert.match(report.summary ?? '', /s3 .* its address has changed from [\d.]+\.12 to [\d.]+\.112/);
		assert.match(listTexts(report), /Set `node-ip` to [\d.]+\.12 in \/etc\/rancher\/k3s\/config\.yaml/);
	},
	stopped(report: JsonReport): void {
		assertCauses(report, 'host/service-stopped');
		assert.equal(listCommands(report).at(-1), 's1: systemctl start --no-block k3s');
	},
	/** Only s2 is read. */
	'stopped-elsewhere'(report: JsonReport): void {
		assertCauses(report, 'etcd/member-down');
		assert.match(listCommands(report).join('\n'), /\.10: systemctl start --no-block k3s/);
		assertOnlyToolsOfK3s(report);
	},
	/** s1, which has `--cluster-init`, has lost its data. */
	'server-lost'(report: JsonReport): void {
		assertCauses(report, 'host/data-missing');
		assert.match(listTexts(report), /^Do not start s1 as it is\.[^]*Delete the Node s1[^]*set `server: [^]*Start k3s/);
		assertOnlyToolsOfK3s(report);
	},
	/** s1 and s3 have lost their data, and s2 was restarted. */
	'quorum-lost'(report: JsonReport): void {
		assertCauses(report, 'host/data-missing');
		assert.ok(idsOf(report).includes('etcd/quorum-lost'));
		assert.match(report.summary ?? '', /quorum/i);
		assert.match(listTexts(report), /Do not start s1 as it is\. .* new, empty cluster/);
		assert.match(listCommands(report).join('\n'), /quorum recover assess/);
		assert.doesNotMatch(listCommands(report).join('\n'), /systemctl (re)?start/);
	},
} as const;
