import { fieldAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { cleanPath } from '../../kubeadm/value.ts';
import { settingOf, type Component } from '../components.ts';
import { hasOuterSettings } from '../read-processes.ts';
import { mountsOf, readMount } from '../volumes.ts';

/** Who built the image of a service, if that tells what etcd does without a setting. */
function findVendor({ service, settings, versionSite, isPartial }: Component): 'etcd' | 'bitnami' | undefined {
	const node = versionSite?.node;
	if (!service || node?.kind !== 'scalar' || fieldAt(service, 'build') || hasOuterSettings(service, settings)) {
		return undefined;
	}
	if (/(?:coreos|etcd-development)\/etcd\b/.test(node.text)) {
		return fieldAt(service, 'entrypoint') && isPartial ? undefined : 'etcd';
	}
	// The script of this image prefers a configuration file in its own folder.
	const isChanged =
		fieldAt(service, 'entrypoint') ??
		mountsOf({ service }).find(mount => readMount(mount).target?.startsWith('/opt/bitnami'));
	return /bitnami\w{0,10}\/etcd\b/.test(node.text) && !isChanged ? 'bitnami' : undefined;
}

/** Where the data can be in the container of a service, the most likely first; empty if that is not known. */
export function listDataDirectories(process: Component, service: Site): string[] {
	const data = settingOf(process, 'data-dir');
	const vendor = findVendor(process);
	if (settingOf(process, 'config-file') || (data && data.text === undefined)) {
		return [];
	}
	if (data?.text?.startsWith('/')) {
		return [data.text];
	}
	if (vendor !== 'etcd') {
		// Source: the README of Bitnami's image.
		return vendor && !data ? ['/bitnami/etcd/data'] : [];
	}
	const name = settingOf(process, 'name');
	const own = data?.text ?? `${name ? (name.text ?? 'NAME') : 'default'}.etcd`;
	return listWorkingDirectories(process, service).map(folder => cleanPath(`${folder}/${own}`));
}

/** Source: the Dockerfile of etcd, which has had a WORKDIR since 3.4.24 and 3.5.7. */
function listWorkingDirectories({ version }: Component, service: Site): string[] {
	if (fieldAt(service, 'working_dir')) {
		return textsAt(service, 'working_dir').map(({ text }) => text);
	}
	if (!version) {
		return ['/var/lib/etcd', '/'];
	}
	const { minor, patch } = version;
	return [minor > 5 || (minor === 5 && patch >= 7) || (minor === 4 && patch >= 24) ? '/var/lib/etcd' : '/'];
}

/** The URLs of a setting of a service, or its default; undefined if they are not known. */
export function findClientUrls(
	process: Component,
	flag: 'listen-client-urls' | 'advertise-client-urls',
): string[] | undefined {
	const setting = settingOf(process, flag);
	if (settingOf(process, 'config-file')) {
		return undefined;
	}
	const usual = !setting && findVendor(process) === 'etcd' ? 'http://localhost:2379' : undefined;
	return (setting?.text ?? usual)?.split(',').map(url => url.trim());
}
