import assert from 'node:assert/strict';
import { diagnose, type JsonReport } from '../../support/command-line.ts';
import { enableAuthentication } from './faults.ts';
import { withHarms } from './harmed-cluster.ts';
import { settle } from './scene.ts';

const findingsIn = ({ verdicts }: JsonReport) =>
	verdicts.flatMap(({ check, findings = [] }) => findings.map(({ severity }) => ({ check, severity })));

describe('A storm of logins @alone @release', function () {
	this.timeout(120_000);

	it('is the only cause of what the busy member shows', () =>
		withHarms({ isPlain: true, isIdle: true }, [], async (args, cluster) => {
			await enableAuthentication(cluster);
			const body = JSON.stringify({ name: 'guest', password: 'guestpw' });
			let isOver = false;
			const clients = Array.from({ length: 40 }, async () => {
				while (!isOver) {
					await (await fetch(`${cluster.member(0).clientUrl}/v3/auth/authenticate`, { method: 'POST', body })).text();
				}
			});
			await settle(3000);
			const { report } = await diagnose([...args, '--user', 'root:rootpw']).finally(() => (isOver = true));
			await Promise.all(clients);
			const shown = JSON.stringify([report.causes, report.verdicts.filter(({ verdict }) => verdict === 'failed')]);
			assert.deepEqual(
				report.causes.map(({ cause }) => cause),
				['etcd/client-overload'],
				shown,
			);
			const explained = report.causes[0]?.explains.map(({ check }) => check);
			const open = findingsIn(report).filter(
				({ check, severity }) => severity === 'error' && !explained?.includes(check),
			);
			assert.deepEqual(open, [], shown);
			assert.match(report.summary ?? '', /[Cc]lients sign in/);
		}));
});
