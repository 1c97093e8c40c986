import assert from 'node:assert/strict';
import { withoutSecretsIn } from '../../../src/base/secrets.ts';
import { alphabets, leaks, randomWord } from '../../support/fake-tokens.ts';

const hex = (length: number) => randomWord('id', length, alphabets.hex);
const uid = '3f9a2b7c-1d4e-4f60-9a8b-7c6d5e4f3a2b';

describe('A secret without a name', () => {
	it('is removed once, and the rest of its message stays', () => {
		for (const { message, secret } of leaks) {
			const clean = withoutSecretsIn(message);
			assert.ok(!clean.includes(secret.slice(-8)), clean);
			assert.match(clean, /^Error: \S.*\(removed\)/);
			assert.equal(withoutSecretsIn(clean), clean);
		}
	});

	it('leaves a line of JSON valid', () => {
		for (const { message, secret } of leaks) {
			const line = JSON.stringify({ error: message, next: `a\n${randomWord('b', 32)}\u0001${randomWord('c', 32)}` });
			const { error, next } = JSON.parse(withoutSecretsIn(line));
			assert.ok(!error.includes(secret.slice(-8)), error);
			assert.equal(next, 'a\n(removed)\u0001(removed)');
		}
	});

	it('is recognized in 98 % of random words', () => {
		for (const [length, alphabet] of [
			[20, alphabets.mixed],
			[32, `${alphabets.mixed}-_`],
			[40, `${alphabets.mixed}+/`],
			[32, alphabets.small],
			[32, alphabets.capitals],
		] as const) {
			const words = Array.from({ length: 1000 }, (_, seed) => randomWord(String(seed), length, alphabet));
			const missed = words.filter(word => withoutSecretsIn(`refused ${word} again`) !== 'refused (removed) again');
			assert.ok(missed.length <= 20, `${missed.length}: ${missed.join(' ')}`);
		}
	});

	it('is not a name, a digest, an ID, a path or an identifier', () => {
		for (const text of [
			'pod "sk-learn-worker-7d9f8b6c5d-x2xqz" and task-proj-7d9f8b6c5d-x2xqz failed',
			`image registry.k8s.io/etcd:3.6.4-0@sha256:${hex(64)} in containerd://${hex(64)}`,
			`failed to create snapshot: key "${hex(64)}" exists, podUID="${hex(32)}", uid ${uid}`,
			`Get "https://registry.example.com/v2/app/blobs/sha256:${hex(64)}": EOF`,
			`Get "https://cdn.example.com/v2/blobs/sha256/3f/${hex(64)}/data": EOF`,
			`Get "https://10.0.0.1:6443/api/v1/namespaces/webhooks/pods/receiver-7d9f8b6c5d-x2xqz": EOF`,
			`Get "https://oidc.example.com/id/${hex(32).toUpperCase()}/.well-known/openid-configuration": EOF`,
			`Post "https://hook.shop.svc:443/webhook/validate-apps-v1beta1-deployment?timeout=10s": EOF`,
			`Post "https://hook.shop.svc:443/webhooks/mutate-cluster-x-k8s-io-v1beta1-machine": EOF`,
			`Get "https://10.0.0.2:2380/raft/stream/message/8e9e05c52164694d": cluster ID cdf818194e3a8c32`,
			`open /var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~csi/pvc-${uid}/mount: no such file`,
			`mount /var/lib/docker/overlay2/l/${randomWord('a', 26, alphabets.capitals)} failed`,
			`k8s_POD_coredns-5d78c9869d-xzq9j_kube-system_${uid}_0 and WIN-4QJ8K2M9XZP_${uid}`,
			`lease apiserver-${randomWord('a', 26, alphabets.small)} in namespace "${randomWord('b', 25, alphabets.small)}"`,
			`The host key has the fingerprint SHA256:${randomWord('a', 43)}.`,
			'block 01HQ3Z8K9M2N4P6R7S5T0VWXYZ on i-0a1b2c3d4e5f60718 and aks-nodepool1-31415926-vmss00000A',
			'v1.Convert_v1beta1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(0xc000a1b2c0)',
			'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 ECDSAWithP256AndSHA256 IPv6DualStackNodePortV2',
			'metadata.name: Invalid value: "My_App": a lowercase RFC 1123 subdomain',
			'secret "sh.helm.release.v1.shop.v12" not found, npm_config_registry is not set',
		]) {
			assert.equal(withoutSecretsIn(text), text);
		}
	});
});
