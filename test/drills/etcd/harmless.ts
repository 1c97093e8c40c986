import { variableOfFlag } from '../../../src/model/flags.ts';
import type { Change, Host, TargetKind } from '../drill.ts';
import type { Random } from '../random.ts';
import { writeScript } from '../targets/service.ts';
import { issueCertificate, type Cluster } from './cluster.ts';
import { addSetting, pkiDir, unitPath } from './shape.ts';

interface Harmless {
	readonly kind: TargetKind;
	readonly target: string;
	readonly words: readonly string[];
	apply(host: Host): Promise<unknown>;
}

/** Members that differ in these do not work alike. */
const sharedTunings = {
	'quota-backend-bytes': '536870912',
	'max-txn-ops': '512',
	'max-request-bytes': '4194304',
	'heartbeat-interval': '120',
	'election-timeout': '1200',
};

const tunings = {
	...sharedTunings,
	'snapshot-count': '5000',
	'max-wals': '10',
	'enable-pprof': 'true',
	'listen-metrics-urls': 'http://127.0.0.1:2381',
};

function listHarmless(cluster: Cluster): Harmless[] {
	const bySetting = Object.entries(tunings).map(([flag, value]): Harmless => {
		const apply = async (host: Host) => {
			const { path, text } = await addSetting(cluster.shape, host, flag, value);
			await host.run(writeScript(path, text));
		};
		return { kind: 'setting', target: flag, words: [flag, variableOfFlag(flag)], apply };
	});
	const byScript = (kind: TargetKind, target: string, script: string): Harmless => ({
		...{ kind, target, words: [target] },
		apply: host => host.run(script),
	});
	const dropIn = `${unitPath}.d/site.conf`;
	const renewal: Harmless = {
		...{ kind: 'certificate', target: `${pkiDir}/server.crt`, words: [`${pkiDir}/server.crt`] },
		apply: host => issueCertificate(cluster, host, 'server'),
	};
	return [
		...bySetting,
		byScript('unit', dropIn, writeScript(dropIn, '[Service]\nEnvironment=GOGC=80\n')),
		byScript('file', `${unitPath}.bak`, `cp ${unitPath} ${unitPath}.bak`),
		byScript('port', '9100', 'iptables -A INPUT -p tcp --dport 9100 -j DROP'),
		byScript('network', 'backup.lab.test', "echo '192.0.2.7 backup.lab.test' >>/etc/hosts"),
		...(cluster.shape.hasTls ? [renewal] : []),
	];
}

/** Makes three changes of the kind that real clusters have, each on one host or on all. */
export async function makeHarmlessChanges(cluster: Cluster, random: Random): Promise<Change[]> {
	const changes: Change[] = [];
	for (const { apply, ...change } of random.shuffle(listHarmless(cluster)).slice(0, 3)) {
		const hosts =
			change.target in sharedTunings ? cluster.hosts : random.pick([[random.pick(cluster.hosts)], cluster.hosts]);
		await Promise.all(hosts.map(apply));
		changes.push({ ...change, change: 'harmless', hosts: hosts.map(({ name }) => name), lines: [] });
	}
	return changes;
}
