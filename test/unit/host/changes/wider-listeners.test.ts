import assert from 'node:assert/strict';
import { listOpened, listWiderListeners } from '../../../../src/host/changes/propose/wider-listeners.ts';

const addresses = ['127.0.0.1', '10.0.0.1', '192.0.2.1', 'fd00::1'];
const own = 'http://10.0.0.1:2379';
const local = 'http://127.0.0.1:2379';
const all = 'http://0.0.0.0:2379';

describe('A list of listeners', () => {
	const wider = {
		'from loopback to an address': [local, own, own],
		'from one address to all': [own, all, all],
		'from loopback to all of IPv6': ['::1', '::', '::'],
		'with a further address': [local, `${local},${own}`, own],
		'with a further port': [own, `${own},http://10.0.0.1:4001`, 'http://10.0.0.1:4001'],
		'on another interface': [own, 'http://192.0.2.1:2379', 'http://192.0.2.1:2379'],
		'from nothing': ['', own, own],
		'from a Unix socket': ['unix://etcd.sock', own, own],
		'from loopback with a misspelled scheme': ['htp://127.0.0.1:2379', `${local},${own}`, own],
		'from a misspelled loopback address': ['http://12.7.0.0.1:2379', own, own],
		'from a misspelled localhost': ['http://localhots:2379', own, own],
		'from an address of no interface to all': ['http://10.0.0.9:2379', all, all],
	};
	for (const [name, [before, after, opened]] of Object.entries(wider)) {
		it(`is wider ${name}`, () => assert.deepEqual(listOpened(before, after, addresses), [opened]));
	}

	const notWider = {
		'a misspelled scheme': ['htp://10.0.0.1:2379', own],
		'a lost slash': ['http:/10.0.0.1:2379', own],
		'a lost colon': ['http//10.0.0.1:2379', own],
		'a lost scheme': ['10.0.0.1:2379', own],
		'a wrong separator': [`${own};${local}`, `${own},${local}`],
		'a wrong port': [`http://10.0.0.1:2397,${local}`, `${own},${local}`],
		'a wrong port of IPv6': ['http://[fd00:0::1]:1', 'http://[fd00::1]:2379'],
		'an address of no interface': [`http://10.0.0.9:2379,${local}`, `${own},${local}`],
		'a host name': ['http://etcd-1:2379', own],
		'no URL at all': ['yes', `${own},${local}`],
		'all addresses': [all, `${own},${local}`],
		'all addresses, misspelled': ['http://0.0.0:2379', all],
		'an address, to loopback': [own, local],
		localhost: ['http://localhost:2379', local],
	};
	for (const [name, [before, after]] of Object.entries(notWider)) {
		it(`is not wider after ${name}`, () => assert.deepEqual(listOpened(before, after, addresses), []));
	}
});

describe('An edit of a file', () => {
	/** Each side is the text of the file, and the flags that the component gets from it. */
	function judge(component: string, path: string, use: string, before, after): string[] {
		const setup = ({ text = '', flags = {} }) => ({
			components: [{ component, flags, manifests: use === 'manifest' ? [path] : [] }],
			files: [{ path, use, text }],
		});
		const edits = [{ path, before: before.text ?? '' }];
		const edited = { machine: { state: { addresses } }, edits, before: setup(before), after: setup(after) };
		return listWiderListeners(edited as never).map(({ setting, opened }) => `${setting} ${opened.join()}`);
	}
	const etcd = (text: string) =>
		judge('etcd', '/etc/default/etcd', 'etcd-config', { text }, { flags: { 'listen-client-urls': own } });

	it('opens a listener by removing a flag or a field', () => {
		const bound = { flags: { 'bind-address': '127.0.0.1' } };
		assert.deepEqual(judge('kube-scheduler', '/m/s.yaml', 'manifest', bound, {}), ['--bind-address 0.0.0.0']);
		const text = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
		const closed = { text: `${text}address: 10.0.0.1\n` };
		assert.deepEqual(judge('kubelet', '/k/config.yaml', 'kubelet-config', closed, { text }), ['--address 0.0.0.0']);
		assert.deepEqual(judge('kubelet', '/k/config.yaml', 'kubelet-config', { text }, closed), []);
	});

	it('opens a listener by adding a flag that the old text lacks, or has only as a comment', () => {
		assert.deepEqual(etcd(`ETCD_ADVERTISE_CLIENT_URLS=${own}\n`), [`--listen-client-urls ${own}`]);
		assert.deepEqual(etcd(`# ETCD_LISTEN_CLIENT_URLS=${own}\n`), [`--listen-client-urls ${own}`]);
	});

	it('opens none that the old text meant, under a misspelled name or in an invalid file', () => {
		assert.deepEqual(etcd(`ETCD_LISTEN_CLEINT_URLS="${own}"\n`), []);
		assert.deepEqual(etcd(`ECTD_LISTEN_CLIENT_URLS=${own}\n`), []);
		assert.deepEqual(etcd(`command: [\n- --listen-client-urls=${own}\n`), []);
		assert.deepEqual(etcd(`ETCD_LISTEN_CLEINT_URLS=${local}\n`), [`--listen-client-urls ${own}`]);
	});
});
