import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { supervisedOf } from '../../../src/operations/recovery/supervised-of.ts';
import { lookWith } from '../../support/host-answers.ts';

const folder = '/etc/kubernetes/manifests';

/** The scripts for a host that gives these answers, or the reason why there are none. */
function scriptsFor(answers: Readonly<Record<string, string>>) {
	return supervisedOf('a', lookWith(answers), 'p');
}

function unit(flags = '', lines = '') {
	return { 'service etcd.service': `[Service]\n${lines}\nExecStart=/usr/bin/etcd --name=a --data-dir=/d ${flags}\n` };
}

function manifest(words: string[] = [], env = '') {
	return `kind: Pod
metadata:
  name: etcd
spec:
  containers:
  - name: etcd
    command:
${['etcd', '--name=a', '--data-dir=/d', ...words].map(word => `    - ${word}\n`).join('')}${env && `    env:\n${env}\n`}    volumeMounts:
    - {name: data, mountPath: /d}
  volumes:
  - {name: data, hostPath: {path: /d}}
`;
}

function scriptsForPod(text: string) {
	const scripts = scriptsFor({ [`file ${folder}/etcd.yaml`]: text });
	assert.ok(typeof scripts !== 'string', String(scripts));
	return scripts;
}

const refused = /force-new-cluster.*Remove that setting first/;
const variable = (value: string) => `    - name: ETCD_FORCE_NEW_CLUSTER\n      ${value}`;

describe('A recovery never starts etcd with force-new-cluster of the host', () => {
	it('refuses a unit that sets it, in each spelling and place', () => {
		for (const value of ['true', 'True', 'TRUE', '1', 't', 'T']) {
			assert.match(String(scriptsFor(unit('', `Environment=ETCD_FORCE_NEW_CLUSTER=${value}`))), refused);
			assert.match(String(scriptsFor(unit(`-force-new-cluster=false --force-new-cluster=${value}`))), refused);
		}
		for (const line of ['force-new-cluster: yes', 'Force-New-Cluster: True']) {
			const config = { ...unit('--config-file=/c.yml'), 'config /c.yml': `data-dir: /d\n${line}\n` };
			assert.match(String(scriptsFor(config)), refused);
		}
	});

	it('refuses a unit that got it after etcd started', () => {
		const running = { 'member 7': 'etcd\0--name=a\0--data-dir=/d\0', 'state etcd.service': 'MainPID=7' };
		assert.match(String(scriptsFor({ ...unit('--force-new-cluster'), ...running })), refused);
	});

	it('accepts a unit in which it is off or ignored', () => {
		const ignored = unit('--config-file=/c.yml', 'Environment=ETCD_FORCE_NEW_CLUSTER=1');
		for (const answers of [
			unit('--force-new-cluster --force-new-cluster=0'),
			unit('', 'Environment=ETCD_FORCE_NEW_CLUSTER=False'),
			unit('', 'Environment=ETCD_FORCE_NEW_CLUSTER='),
			{ ...ignored, 'config /c.yml': 'data-dir: /d\n' },
		]) {
			assert.equal(typeof scriptsFor(answers), 'object');
		}
	});

	// etcd does not start if a flag also has a variable, whatever its value.
	it('takes the variable out of each manifest that it writes', () => {
		const other = '    - name: GOGC\n      value: "50"';
		for (const value of ['value: "True"', 'value: "false"', 'valueFrom: {fieldRef: {fieldPath: metadata.name}}']) {
			const { start, release, force } = scriptsForPod(manifest([], `${variable(value)}\n${other}`));
			assert.equal(start.stdin, manifest([], other));
			assert.equal(release.stdin, manifest([], other));
			assert.doesNotMatch(force.stdin ?? '', /ETCD_FORCE/);
		}
		const joining = scriptsForPod(manifest([], '    - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}'));
		assert.doesNotMatch(joining.join({ 'initial-cluster-state': 'existing' }).stdin ?? '', /ETCD_INITIAL/);
	});

	it('keeps a manifest in JSON valid', () => {
		const pod = parse(manifest(['--force-new-cluster=1'], `    - {name: A, value: ", ]"}\n${variable('value: "1"')}`));
		const { start } = scriptsForPod(JSON.stringify(pod, undefined, 2));
		assert.deepEqual(JSON.parse(start.stdin ?? ''), parse(manifest([], '    - {name: A, value: ", ]"}')));
	});

	it('refuses a static pod that gets it from a place that the plan does not rewrite', () => {
		const live = `file ${folder}/etcd.yaml`;
		for (const answers of [
			{ [live]: manifest(['$(MORE)'], '    - {name: MORE, value: --force-new-cluster}') },
			{ [live]: manifest(['--config-file=/d/c.yml']), 'config /d/c.yml': 'data-dir: /d\nforce-new-cluster: true' },
			{ [live]: manifest(), [`${live}.bak`]: manifest(['--force-new-cluster']) },
			{ [`${live}.bak`]: manifest(['--force-new-cluster']) },
		]) {
			assert.match(String(scriptsFor(answers)), refused);
		}
	});

	it('adds no flag to a manifest in which a later word would override it', () => {
		const text = manifest(['$(MORE)'], '    - {name: MORE, value: --initial-cluster-state=new}');
		assert.match(scriptsForPod(text).ignoresFlags ?? '', /cannot be changed/);
	});
});
