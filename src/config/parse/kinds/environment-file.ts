import { rootOf } from '../../analysis/config-tree.ts';
import { etcdFlag } from '../../schema/etcd/etcd-flags.ts';
import { readComponents } from '../../schema/read-components.ts';
import { describeComponents } from '../describe-components.ts';
import { documentIdOf, nothingRead, textConfig, type Reading } from '../document.ts';
import type { SourceFile } from '../source.ts';
import { configNodeOfText, textEntriesOf, textDocument } from '../text-document.ts';
import { variableField } from './systemd-unit.ts';

/** Reads variables for etcd or the kubelet, as in `/etc/default/etcd`, `/etc/etcd/etcd.conf` and `/etc/default/kubelet`. */
export function readEnvironment(file: SourceFile): Reading {
	const fields = textEntriesOf(file.text).map(({ key, value, keyRange, valueRange }) => {
		const inner = /^(["'])([^]*)\1$/.exec(value)?.[2];
		return variableField(key, inner ?? value, keyRange, valueRange, inner !== undefined);
	});
	const document = textDocument(documentIdOf(file.path, 0), fields);
	const config = ['etcd-environment', 'component-environment']
		.map(kind => textConfig(kind, file, configNodeOfText(fields)))
		.find(isOfComponent);
	return config
		? {
				documents: [document],
				descriptions: describeComponents(config, document, file.text),
				configs: [config],
				problems: [],
			}
		: nothingRead;
}

/** Scripts that call etcd have variables with the same prefix, so at least two flags of etcd are required. */
function isOfComponent(config: Parameters<typeof rootOf>[0]): boolean {
	const settings = readComponents(rootOf(config)).flatMap(component => component.settings);
	return config.kind === 'etcd-environment'
		? settings.filter(({ flag }) => etcdFlag(flag) !== undefined).length >= 2
		: settings.length > 0;
}
