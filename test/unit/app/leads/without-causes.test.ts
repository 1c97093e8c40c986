import assert from 'node:assert/strict';
import { chooseRules } from '../../../../src/app/checks-for.ts';
import { judging } from '../../../../src/app/judge.ts';
import { leadSources } from '../../../../src/app/leads/sources/index.ts';
import { atOnce } from '../../../../src/base/at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { parseRecording } from '../../../../src/report/recording.ts';
import { readNodeRecordings } from '../../../cluster/node-recordings.ts';

/** What the first item of a lead must say. */
const expected = {
	'disk-full': { error: /^etcd on cp3 .*no space left on device/ },
	'cri-disabled': { error: /unknown service/, change: /^\/etc\/containerd\/config.toml on cp3 changed/ },
	'kubelet-flag': {
		error: /unknown flag: --network-plugin/,
		difference: /--network-plugin is/,
		change: /kubeadm-flags.env/,
	},
	'kubelet-config': { difference: /maxPods is two hundred, but kubeadm does not set it/ },
	'sandbox-image': { error: /^kubelet on cp3 reported \d+ times.*etcd-cp3/ },
	'etcd-servers': {
		error: /127.0.0.1:2397/,
		difference: /--etcd-servers is \S+2397, but it is \S+2379 on cp1 and cp2/,
	},
	'etcd-listen': {
		difference: /^etcd on cp3: --listen-client-urls/,
		change: /etcd.yaml on cp3 changed .* before the first symptom/,
	},
	image: { difference: /image is \S+v1.36.30, but it is \S+v1.36.3 on/, change: /kube-apiserver.yaml/ },
	'cpu-request': { difference: /resources.requests.cpu is 250, but it is 250m/ },
	address: { difference: /is https:\/\/10.77.0.13:2380, but it is https:\/\/<node>:2380 on cp1 and cp2/ },
};

describe('The leads of a node whose cause is switched off', () => {
	let recordings: Record<string, string>;
	before(() => (recordings = readNodeRecordings()));

	function findLeads(name: string, omitted: readonly string[] = []) {
		const { facts, gaps, connection, takenAt } = parseRecording(recordings[name] ?? '');
		const collected = {
			facts: Object.fromEntries(Object.entries(facts).filter(([key]) => !omitted.includes(key))),
			gaps,
		};
		const withoutCauses: typeof chooseRules = function* (...args) {
			return { ...(yield* chooseRules(...args)), causes: [] };
		};
		const loaded = { chooseRules: withoutCauses, hostFiles: undefined, leadSources };
		return (
			atOnce(judging(collected, connection, { settings: defaultSettings, only: [] }, takenAt, loaded)).report.leads ??
			[]
		);
	}

	for (const [name, patterns] of Object.entries(expected)) {
		it(`point to the fault (${name})`, () => {
			const leads = findLeads(name);
			for (const [kind, pattern] of Object.entries(patterns)) {
				assert.match(leads.find(lead => lead.kind === kind)?.items[0]?.text ?? '', pattern);
			}
		});
	}

	it('compare a node without peers with what kubeadm generates, and find nothing else', () => {
		const differences = findLeads('etcd-servers', ['pods', 'nodes', 'manifests']).find(
			({ kind }) => kind === 'difference',
		);
		assert.deepEqual(
			differences?.items.map(({ text, location }) => [text, location?.line]),
			[
				[
					'kube-apiserver on cp3: --etcd-servers is https://127.0.0.1:2397, but kubeadm sets https://127.0.0.1:2379.',
					24,
				],
			],
		);
	});
});
