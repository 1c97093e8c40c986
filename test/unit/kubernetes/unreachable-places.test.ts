// Each server is a port of this machine. The credential plugins are doubles: scripts that fail as the real ones do.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { stateAfterError } from '../../../src/app/browse/live-cluster.ts';
import { NoResponseError } from '../../../src/app/kubernetes/diagnose.ts';
import { writeKubeconfig } from '../../support/kubeconfig.ts';
import { places } from '../../support/places.ts';
import { freePort } from '../../support/ports.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { etcdOfferOf } from '../../../src/app/kubernetes/etcd-offer.ts';
import { controlPlaneOf } from '../../../src/kubernetes/analysis/control-plane.ts';
import { silentHealth } from '../../../src/kubernetes/client/own-facts.ts';

describe('A local or a managed cluster that Quorum cannot reach', () => {
	let dir: string;
	let port: number;
	before(async () => {
		[dir, port] = [makeTempDir('places'), await freePort()];
	});
	after(() => removeTempDir(dir));

	async function diagnose(name: string, more: Partial<Parameters<typeof writeKubeconfig>[1]> = {}) {
		const file = writeKubeconfig(dir, { server: `https://127.0.0.1:${port}`, user: name, token: 'a', ...more });
		const { code, stdout, stderr } = await runInProcess(['diagnose', '--kubeconfig', file], dir);
		assert.equal(code, 2);
		return `${stdout} ${stderr}`.replace(/\s+/g, ' ');
	}

	it('is not running if it is local, which is no emergency', async () => {
		const extension = ['extensions: [{name: cluster_info, extension: {provider: minikube.sigs.k8s.io}}]'];
		const expected = [
			['kind-dev', /docker start dev-control-plane/, []],
			['k3d-dev', /k3d cluster start dev/, []],
			['shop', /minikube start --profile=shop/, extension],
			['docker-desktop', /docker desktop start/, []],
		] as const;
		for (const [name, command, cluster] of expected) {
			const text = await diagnose(name, { cluster });
			assert.match(text, /^The API server is not responding because the .{1,40} is not running\./);
			assert.match(text, command);
			assert.doesNotMatch(text, /act now|ssh|VPN|snapshot|etcd|k3s\.yaml/i);
		}
	});

	it('is not called stopped if its port accepts connections', async () => {
		const server = createServer(socket => socket.destroy());
		await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve));
		const text = await diagnose('kind-dev').finally(() => server.close());
		assert.match(text, /docker logs --tail=20 dev-control-plane/);
		assert.doesNotMatch(text, /is not running|ssh/);
	});

	it('gets the commands of its provider', async () => {
		const text = await diagnose('gke_shop_europe-west1_prod');
		assert.match(text, /act now.*tunnel.*gcloud container clusters describe prod /);
		assert.doesNotMatch(text, /ssh|etcd/);
	});

	it('is stopped in the sidebar only if it is local, and has no SSH either way', () => {
		const stateOf = (place: (typeof places)[keyof typeof places]) =>
			stateAfterError(new NoResponseError('Refused.', { place, isUnconnected: true }));
		const state = { kind: 'unreachable', reason: '', lacksSsh: true };
		assert.deepEqual({ ...stateOf(places.kind), reason: '' }, { ...state, isStopped: true });
		assert.deepEqual({ ...stateOf(places.eks), reason: '' }, { ...state, isStopped: false });
	});

	it('has a red API server on its page only if it is managed, and no offer to connect to etcd', () => {
		for (const [place, level] of [
			[places.kind, 'unknown'],
			[places.eks, 'error'],
		] as const) {
			const facts = { apiServerHealth: silentHealth('', [], { place, isUnconnected: true }) };
			assert.equal(controlPlaneOf(facts)?.apiServer.level, level);
			assert.equal(etcdOfferOf(facts, { route: 'api' }), undefined);
		}
	});

	it("names the provider's command if the credential plugin is missing, or its login has expired", async () => {
		const signIn = (command: string, args: string) =>
			diagnose('a', {
				userLines: [
					`exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, command: ./${command}, args: [${args}]}`,
				],
			});
		const ofAzure = 'get-token, --login, azurecli, --server-id, a';
		assert.match(await signIn('gke-gcloud-auth-plugin', ''), /`gcloud components install gke-gcloud-auth-plugin`/);
		assert.match(await signIn('kubelogin', ofAzure), /`az aks install-cli`/);
		assert.doesNotMatch(await signIn('kubelogin', 'get-token, --oidc-issuer-url=a'), /az /);
		for (const name of ['aws', 'gke-gcloud-auth-plugin', 'kubelogin']) {
			writeFileSync(join(dir, name), '#!/bin/sh\necho "Token has expired" >&2\nexit 1\n', { mode: 0o755 });
		}
		assert.match(await signIn('aws', 'eks, get-token, --profile, team'), /has expired.*`aws sso login --profile=team`/);
		assert.match(await signIn('gke-gcloud-auth-plugin', ''), /`gcloud auth login`/);
		assert.match(await signIn('kubelogin', ofAzure), /`az login`/);
	});
});
