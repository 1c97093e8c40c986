import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { replay } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { headlineOf, urgencyOf } from '../../../../src/report/headline.ts';
import { linkIncidents, nameIncident } from '../../../servers/fault-matrix/link-incidents.ts';

/** Recordings of test/servers/fault-matrix/link-incidents.test.ts. */
const file = new URL('../../../fixtures/etcd-links/recordings.json.br', import.meta.url);

describe('A fault between members', () => {
	let recordings: Record<string, unknown>;

	before(() => {
		recordings = JSON.parse(brotliDecompressSync(readFileSync(file)).toString());
	});

	function judge(name: string, change?: (facts) => unknown) {
		const recording = structuredClone(recordings[name.includes(' ') ? name : `${name} with etcd 3.6`]);
		change?.(recording.facts);
		const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
		const explained = explain(report);
		const actions = explained.causes.map(({ action }) => action).join('\n');
		return { report, ...explained, actions, headline: headlineOf(explained) ?? '' };
	}

	for (const incident of linkIncidents) {
		it(`is in the first line: ${nameIncident(incident)}`, () => {
			const { report, causes, headline, actions } = judge(nameIncident(incident));
			assert.match(headline, incident.says);
			assert.equal(causes[0]?.cause, incident.cause);
			const remedies = findingsOf(report).map(({ remedy }) => remedy);
			assert.equal(/recover assess|Start the failed/.test(actions + remedies), incident.hasFailedMembers === true);
		});
	}

	it('says that small messages pass if a connection with large ones breaks', () => {
		assert.match(judge('mtu-follower').headline, /rack-2.*, although small messages pass/);
	});

	it('is urgent, unless a snapshot is on its way', () => {
		const urgency = (name: string) => {
			const judged = judge(name);
			return urgencyOf(judged.causes[0], judged);
		};
		assert.deepEqual(['snapshot', 'snapshot-fails', 'three-clusters', 'followers-cut with etcd 3.5'].map(urgency), [
			'nothing to do now',
			'act now',
			'act now',
			'act now',
		]);
	});

	it('is found between followers before the probes of etcd fail', () => {
		const { headline } = judge('followers-cut with etcd 3.5', ({ metrics }) =>
			metrics.forEach(
				({ answer }) => (answer.second = answer.second.filter(({ name }) => !name.includes('round_trip'))),
			),
		);
		assert.match(headline, /rack-1 and rack-2 cannot connect to each other/);
	});

	it('names a proxy that shows itself', () => {
		const { causes } = judge('proxy-buffers', ({ peerConnections }) => (peerConnections[0].answer.program = 'nginx'));
		assert.match(causes[0].steps[0].text, /^Make the proxy "nginx"/);
	});

	it('puts no host of a member list into a command as an option', () => {
		const { causes } = judge('three-alone', ({ memberLists }) =>
			memberLists.forEach(({ answer }) => answer.members.forEach(each => (each.peerUrls = [`https://-f${each.id}:1`]))),
		);
		assert.deepEqual(
			causes[0].steps.flatMap(({ commands = [] }) => commands),
			[],
		);
	});

	it('is a snapshot that never suffices if another one follows each', () => {
		const { headline } = judge('snapshot', ({ metrics: [{ answer }] }) => {
			const { labels } = answer.second.find(({ name }) => name.endsWith('send_inflights_total'));
			answer.first.push({ name: 'etcd_network_snapshot_send_success', labels, value: 3 });
			answer.second.push({ name: 'etcd_network_snapshot_send_success', labels, value: 4 });
		});
		assert.match(headline, /rack-2 has received 4 snapshots, and needs another one after each/);
	});

	it('moves no data aside if members with different cluster IDs have served clients', () => {
		const { headline, actions } = judge('tokens-differ', ({ peerConnections }) =>
			peerConnections[0].answer.members.forEach(member => member.clientUrls.push('http://elsewhere:2379')),
		);
		assert.match(headline, /have the data directories of different clusters/);
		assert.doesNotMatch(actions, /\bmv /);
	});

	it('is another program if that responds at a peer URL', () => {
		const { headline } = judge('restart-behind-firewall', ({ peerConnections }) => {
			peerConnections.find(({ memberName }) => memberName === 'rack-1').answer = { status: 502, program: 'nginx' };
		});
		assert.match(headline, /a program other than etcd responds at the peer URL of rack-1/);
	});

	it('is a change of address or a name that does not resolve if the members respond only outside their list', () => {
		const listAt = (host: string, stage: string) =>
			judge('restart-behind-firewall', ({ peerConnections, statuses }) => {
				const { members } = peerConnections[0].answer;
				members.forEach((member, index) => Object.assign(member, { peerUrls: [`http://${host}${index}:2380`] }));
				for (const reply of [...peerConnections, ...statuses]) delete reply.memberName;
				peerConnections.forEach(({ answer }) => (answer.members = members));
				for (const { name, peerUrls } of members) {
					peerConnections.push({ endpoint: peerUrls[0], memberName: name, silence: { stage, message: 'No.' } });
				}
			}).headline;
		assert.match(listAt('192.0.2.1', 'tcp'), /at other addresses than the peer URLs in their member list/);
		assert.match(
			listAt('etcd-', 'dns'),
			/be waiting for quorum, and this machine cannot resolve etcd-0, etcd-1 and etcd-2/,
		);
	});

	it('tells separate clusters apart by their processes if their member lists are equal', () => {
		const { headline, members, actions } = judge('three-clusters', ({ memberLists }) =>
			memberLists.forEach(list => (list.answer = memberLists[0].answer)),
		);
		assert.match(headline, /are 3 separate clusters with different data/);
		assert.equal(members.length, 3);
		assert.equal(new Set(actions.match(/snapshot-\S+\.db/g)).size, 3);
	});

	it('takes one process at several endpoints for one cluster', () => {
		const { causes, members } = judge('three-clusters', facts => {
			for (const replies of [facts.statuses, facts.memberLists, facts.metrics, facts.hashes]) {
				replies.forEach(reply => (reply.answer = replies[0].answer));
			}
		});
		assert.deepEqual([causes.filter(({ cause }) => cause === 'etcd/separate-clusters'), members.length], [[], 1]);
	});

	describe('with a host name that does not resolve', () => {
		const unresolve = (facts, isRunning: boolean) => {
			facts.endpoints[2].source = 'discovered';
			const endpoint = facts.endpoints[2].url;
			for (const reply of Object.values(facts).filter(Array.isArray).flat()) {
				if (reply.endpoint === endpoint && (isRunning || 'silence' in reply)) {
					delete reply.answer;
					reply.silence = { stage: 'dns', message: 'getaddrinfo ENOTFOUND' };
				}
			}
		};

		it('starts the member if its peers miss it, too', () => {
			const { causes, actions } = judge('cut-and-dead', facts => unresolve(facts, false));
			assert.equal(causes[1].because, 'rack-2 is missing from the cluster');
			assert.match(actions, /Start rack-2 again/);
			assert.doesNotMatch(actions, /Correct the endpoint|--ssh/);
		});

		it('neither starts it nor corrects an endpoint that was discovered if its peers hear it', () => {
			const { headline, actions } = judge('sound', facts => unresolve(facts, true));
			assert.match(headline, /^The host name of rack-2 cannot be resolved/);
			assert.doesNotMatch(actions, /Correct the endpoint|Start /);
		});
	});
});
