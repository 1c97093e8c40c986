import { t } from '../../base/localize.ts';
import { findConfigSigns } from '../analysis/config-signs.ts';
import { isWithin } from '../parse/embedded/directives.ts';
import type { ParsedFile } from '../parse/index.ts';
import { positionIn } from '../parse/location.ts';
import type { Range } from '../parse/source.ts';
import { isOpenApi } from '../schema/config-fields.ts';

const wholeVariable = /apiVersion:[ "']{1,9}[${<].{0,200}\r?\n {0,40}kind: (?:Init|Cluster|Join)Configuration\b/;

/**
 * Why a migration would leave out a document of kubeadm: its API version is a variable, or it was not read, as in a program
 * or in a template that was skipped. `within` limits the search to a part of the file.
 */
export function whyApiUnread({ source, documents, configs }: ParsedFile, within?: Range): string | undefined {
	const lineOf = (offset: number): number => positionIn(source, offset).line;
	const signs = findConfigSigns(source.text)
		.filter(({ start }) => !within || isWithin(within, start))
		.map(({ start }) => ({
			start,
			api: /^.{0,30}?(kubeadm\.k8s\.io\/[^\s#]*)/.exec(source.text.slice(start, start + 60))?.[1] ?? '',
		}));
	const open =
		signs.find(({ api }) => isOpenApi(api))?.start ?? (within ? undefined : wholeVariable.exec(source.text)?.index);
	if (open !== undefined) {
		return t('The API version in line {0} is a variable. Change its value and the fields by hand.', lineOf(open));
	}
	const old = signs.filter(({ api }) => /\/v1beta[123]\b/.test(api));
	const known = new Set(configs.filter(({ apiVersion }) => /\/v1\w+$/.test(apiVersion)).map(({ id }) => id));
	const read = (old.length === 0 ? [] : documents)
		.filter(({ id }) => known.has(id))
		.map(document => lineOf(document.find(['apiVersion'], 'key').start));
	const unread = old.map(({ start }) => lineOf(start)).find(line => !read.includes(line));
	return unread === undefined
		? undefined
		: t('Quorum cannot read the configuration in line {0}. Change it by hand.', unread);
}
