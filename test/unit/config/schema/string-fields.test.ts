import assert from 'node:assert/strict';
import { isListShape, kindsOf, knownApiVersions, shapeOf } from '../../../../src/config/schema/config-fields.ts';
import { freeText } from '../../../../src/config/schema/strings/grammar.ts';
import { listStringFields, stringTables } from '../../../../src/config/schema/strings/string-fields.ts';
import { findings } from '../lint-of.ts';

const kinds = knownApiVersions
	.flatMap(apiVersion => kindsOf(apiVersion).map(kind => ({ apiVersion, kind, group: apiVersion.split('.')[0] ?? '' })))
	.filter(({ group, kind }) => group in stringTables && kind !== 'CredentialProviderConfig')
	.map(each => ({ ...each, fields: listStringFields(each.group, shapeOf(each.apiVersion, each.kind) ?? {}) }));

const external = { endpoints: ['https://a:2379', 'https://b:2379', 'https://c:2379'] };
const taint = { key: 'dedicated', effect: 'NoSchedule' };

/** What the map or the items of a list need beside the bad value, by the name of their field. */
const siblings = {
	bootstrapToken: { token: 'k3x9ab.7fq2m1z8w5r4t6yh', apiServerEndpoint: 'api:6443', unsafeSkipCAVerification: true },
	external: { ...external, caFile: '/ca.crt', certFile: '/a.crt', keyFile: '/a.key' },
	extraEnvs: { name: 'PROXY' },
	extraVolumes: { name: 'audit', hostPath: '/audit', mountPath: '/audit' },
	registerWithTaints: taint,
	taints: taint,
};

/** A valid entry of each map or list of arguments: the bad text replaces its key or its value. */
function findEntry(name, path) {
	if (/xtraArgs$/.test(name)) {
		return path.includes('etcd') ? ['snapshot-count', '10000'] : ['v', '2'];
	}
	const entries = {
		cpuManagerPolicyOptions: ['full-pcpus-only', 'true'],
		evictionSoftGracePeriod: ['memory.available', '1m'],
		featureGates: ['', true],
		defaultPodSysctls: ['net.core.somaxconn', '1024'],
		qosReserved: ['memory', '50%'],
		topologyManagerPolicyOptions: ['prefer-closest-numa-nodes', 'true'],
	};
	return entries[name] ?? [name.startsWith('eviction') ? 'memory.available' : 'memory', '1Gi'];
}

/** The smallest value with `text` at a pattern. */
function build(shape, pattern, text, depth = 0) {
	const [step, name] = [pattern[depth], pattern[depth - 1] ?? ''];
	if (step === undefined) {
		return text;
	}
	const [key, value] = findEntry(name, pattern);
	if (step === '(key)') {
		return { [text]: typeof shape['*'] === 'string' ? value : null };
	}
	const inner = build(isListShape(shape) ? shape[0] : shape[step], pattern, text, depth + 1);
	if (!isListShape(shape)) {
		return { ...siblings[name], [step === '*' ? key : step]: inner };
	}
	const item = /xtraArgs$/.test(name) ? { name: key, value } : siblings[name];
	return [typeof inner === 'object' ? { ...item, ...inner } : inner];
}

/** Bad for all grammars but these. */
const badTexts = {
	kubeConfigPath: 'http://example.com/admin.conf',
	'extraEnvs.*.name': 'A=B',
	'fileKeyRef.key': 'A=B',
	'logging.vmodule.*.filePattern': 'a=b',
};

/** Fields without which a document has other findings. */
function findContext(kind, pattern) {
	const contexts = {
		evictionSoft: { evictionSoftGracePeriod: { 'memory.available': '1m', 'Bad value': '${LATER}' } },
		cpuManagerPolicyOptions: { cpuManagerPolicy: 'static', reservedSystemCPUs: '0' },
		preloadedImagesVerificationAllowlist: { imagePullCredentialsVerificationPolicy: 'NeverVerifyAllowlistedImages' },
		systemCgroups: { cgroupRoot: '/' },
		tlsCertFile: { tlsPrivateKeyFile: '/a.key' },
		tlsPrivateKeyFile: { tlsCertFile: '/a.crt' },
	};
	return kind === 'JoinConfiguration' ? { discovery: { file: { kubeConfigPath: '/a.conf' } } } : contexts[pattern[0]];
}

describe('string fields of kubeadm, the kubelet and kube-proxy', () => {
	it('all have a grammar or a rule, or are free text', () => {
		const missing = kinds.flatMap(({ kind, fields }) =>
			fields.filter(({ rule }) => rule === undefined).map(({ pattern }) => `${kind}: ${pattern.join('.')}`),
		);
		assert.deepEqual(missing, []);
	});

	it('use each entry of the tables', () => {
		for (const [group, table] of Object.entries(stringTables)) {
			const used = kinds.filter(each => each.group === group).flatMap(({ fields }) => fields.map(({ entry }) => entry));
			assert.deepEqual(
				Object.keys(table).filter(entry => !used.includes(entry)),
				[],
			);
		}
	});

	for (const { apiVersion, kind, fields } of kinds) {
		it(`give one finding for a bad value in ${kind} of ${apiVersion}, or none as free text`, function () {
			this.timeout(30_000);
			const lint = document =>
				findings(JSON.stringify({ apiVersion, kind, ...document }), { kubernetes: '1.38.0' }).filter(
					({ severity, anchor }) => severity !== 'info' && anchor?.path?.[0] !== 'apiVersion',
				);
			const wrong = fields.flatMap(({ pattern, entry, rule }) => {
				const context = findContext(kind, pattern);
				const own = build(shapeOf(apiVersion, kind), pattern, badTexts[entry] ?? 'Bad value');
				const isInDiscovery = pattern[1] === 'tlsBootstrapToken';
				const found = lint({
					...context,
					...own,
					...(isInDiscovery && { discovery: { ...context.discovery, ...own.discovery } }),
				});
				const expected = rule === freeText ? [] : [typeof rule === 'string' ? rule : 'config/field-value-invalid'];
				return found.map(({ check }) => check).join() === expected.join()
					? []
					: [`${pattern.join('.')}: ${found.map(({ check, message }) => `${check} ${message}`).join(' | ')}`];
			});
			assert.deepEqual(wrong, []);
		});
	}
});
