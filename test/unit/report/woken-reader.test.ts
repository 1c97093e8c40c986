import assert from 'node:assert/strict';
import { allCauses, allChecks } from '../../../src/app/checks-for.ts';
import { allNamesOf, namesOf } from '../../../src/base/name-list.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { diagnose } from '../../../src/engine/diagnose.ts';
import type { Report } from '../../../src/engine/report.ts';
import { stateOf } from '../../../src/etcd/analysis/state.ts';
import type { Facts } from '../../../src/model/facts.ts';
import { remedyPart, stepList } from '../../../src/report/page/advice-part.ts';
import { toText } from '../../../src/report/text.ts';
import { answering, certificateOf, each, except, factsOf, handshakeOf } from '../../support/facts.ts';
import { metricsOf, now, samplesOf, silent, statusOf } from '../../support/facts.ts';

function reportOf(overrides: Partial<Facts>): Report {
	const facts = factsOf(overrides);
	const state = stateOf(facts);
	const about = { name: '', takenAt: now, causes: allCauses, ...(state && { state }) };
	return diagnose(allChecks, { facts, gaps: {} }, defaultSettings, about);
}

const flatText = (overrides: Partial<Facts>) => toText(reportOf(overrides)).replace(/\s+/g, ' ');

function withSilent(reply: ReturnType<typeof silent>): Partial<Facts> {
	const { statuses, linearizableReads } = factsOf();
	return { statuses: except(statuses, 1, reply), linearizableReads: except(linearizableReads, 1, reply) };
}

const stopped = { ...withSilent(silent(1, 'tcp', 'connect ECONNREFUSED')), peerConnections: [] };

describe('The words of a cause', () => {
	it('name the member that is not running', () => {
		const text = flatText(stopped);
		assert.match(text, / 1\. Member m1 is not running \(act now\) .* 1\) Find out why m1 stopped/);
	});

	it('do not say that reads fail if this machine has no route to any member', () => {
		const all = [0, 1, 2].map(index => silent(index, 'tcp', 'connect EHOSTUNREACH'));
		const lists = { statuses: all, memberLists: all, linearizableReads: all, serializableReads: all };
		const text = flatText({ ...lists, metrics: all, alarms: all, peerConnections: [] });
		assert.match(text, /none of the 3 endpoints is reachable/);
		assert.doesNotMatch(text, /Reads and writes fail/);
	});

	it('are not urgent while one member is defragmented', () => {
		const samples = [...samplesOf(), { name: 'etcd_disk_defrag_inflight', labels: {}, value: 1 }];
		const busy = answering(1, { ...metricsOf(), first: samples, second: samples });
		const metrics = except(factsOf().metrics, 1, busy);
		const text = flatText({ ...withSilent(silent(1, 'deadline', 'No response.')), metrics });
		assert.match(text, /1\. Defragmentation is running \(nothing to do now\) .* → Wait until it ends/);
	});

	it('are urgent for HTTP clients if the JSON gateway fails', () => {
		const jsonGateways = except(factsOf().jsonGateways, 1, answering(1, { status: 503, reason: 'bad certificate' }));
		assert.match(flatText({ jsonGateways }), /\(act now if you use Patroni, APISIX or another HTTP client\)/);
	});

	it('can wait if the JSON gateway is only turned off', () => {
		const jsonGateways = except(factsOf().jsonGateways, 1, answering(1, { status: 404, reason: '404 page not found' }));
		assert.match(flatText({ jsonGateways }), /JSON gateway \(can wait until morning\)/);
	});

	describe('for an expired CA', () => {
		const refused = each(index => statusOf(index)).map((_, index) => silent(index, 'tls', 'It has expired.'));
		const textWith = (...issuers: readonly object[]) =>
			flatText({
				statuses: refused,
				memberLists: refused,
				linearizableReads: refused,
				certificates: each(index => {
					const { chain, ...handshake } = handshakeOf(index, {}, { untrusted: 'CERT_HAS_EXPIRED' });
					return { ...handshake, chain: chain.slice(0, 1) };
				}),
				ownCertificates: issuers.map(more => ({
					use: 'authority',
					certificate: certificateOf({ subject: 'CN=etcd-ca', notAfter: '2026-08-19T08:40:00.000Z', ...more }),
				})),
			});

		it('name it, and reissue it before any restart', () => {
			const text = textWith({});
			assert.match(text, /because the CA certificate "CN=etcd-ca" expired on 2026-08-19 at 08:40 UTC\./);
			assert.match(text, /Do not restart a member yet.* 1\) Reissue .* openssl x509 .* 3\) Restart etcd/);
			assert.doesNotMatch(text, /kubeadm certs|static pod| 2\. /);
		});

		it('do not sign an intermediate CA with its own key', () => {
			const text = textWith({ issuer: 'CN=root' });
			assert.match(text, /Have "CN=root" issue this CA certificate again/);
			assert.doesNotMatch(text, /openssl/);
		});

		it('do not blame an old copy beside the current certificate', () => {
			assert.doesNotMatch(textWith({}, { notAfter: '2036-01-01T00:00:00.000Z' }), /CA certificate has expired/);
		});
	});

	it('do not repeat the steps that the early report has shown, unless they have changed', () => {
		const report = reportOf(stopped);
		assert.doesNotMatch(toText(report, { shownEarly: report }), /Start m1/);
		assert.match(toText(report, { shownEarly: report }), /→ Follow the steps that are printed above\./);
		const hanging = reportOf(withSilent(silent(1, 'deadline', 'No response.')));
		assert.match(toText(report, { shownEarly: hanging }), /Start m1/);
	});

	it('list numbered members in order, except in steps', () => {
		assert.equal(namesOf(['e2', 'e10', 'e1']), 'e1, e2 and e10');
		assert.equal(namesOf(['web', 'api']), 'web and api');
		assert.equal(allNamesOf(['e2', 'e1']), 'e2 and e1');
	});
});

describe('Advice on the page', () => {
	const steps = [
		{ kind: 'plan', text: 'Promote m1.', commands: ['quorum member promote m1'], repair: 'promote' },
	] as const;
	const about = { check: 'a', title: 'A', message: 'A.', severity: 'info', subject: { kind: 'cluster' } } as const;
	const finding = { ...about, remedy: 'Run `quorum member promote NAME`, or set `--a`.' };
	const button = { label: 'Promote', href: '#', isMain: true };

	it('folds a command only if a button runs it', () => {
		for (const part of [
			(shown = [{ ...button, does: steps }]) => stepList(steps, {}, shown),
			(shown = [{ ...button, does: 'remedy' }]) => remedyPart(finding, {}, shown),
		]) {
			assert.match(part().html, /<details>.*quorum member promote.*<\/details>/);
			assert.doesNotMatch(part([]).html, /<details>/);
			assert.doesNotMatch(part([{ ...button, label: 'Change File' }]).html, /<details>/);
		}
	});

	it('has a copy button for each command, but none without its script', () => {
		assert.equal(remedyPart(finding, { canCopy: true }).html.match(/<button/g)?.length, 1);
		assert.match(stepList(steps, { canCopy: true }).html, /m1<\/pre>\s*<button/);
		assert.doesNotMatch(stepList(steps, {}).html, /<button/);
	});
});
