import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { Proposal } from '../../model/finding.ts';

/** What a proposal does to this number of files, as the title of a fix. */
export function describeProposal(proposal: Proposal, files: number): string {
	const { component, flags = {}, remove = [], version } = proposal;
	const pairs = Object.entries(flags).flatMap(([flag, value]) =>
		flag === 'feature-gates' ? value.split(',').map(gate => gate.split('=')) : [[flag, value]],
	);
	const enabled = pairs.filter(([, value]) => value === 'true').map(([name]) => name);
	const title = [
		...(version ? [t('Update {0} to {1}', component, version.to)] : []),
		...pairs.flatMap(([name = '', value = '']) => (value === 'true' ? [] : describeValue(name, value, proposal))),
		...(enabled.length > 0 ? [t('Enable {0}', enabled.join(', '))] : []),
		...(remove.length > 0 ? [t('Remove {0}', remove.join(', '))] : []),
	].join('; ');
	return files > 1 ? t('{0} ({1} Files)…', title, files) : title;
}

function describeValue(flag: string, value: string, { accepted }: Proposal): string {
	if (flag !== 'quota-backend-bytes') {
		return t('Set {0} to {1}', flag, value);
	}
	const size = formatBytes(Number(value));
	return accepted?.max === undefined ? t('Raise Quota to {0}', size) : t('Lower Quota to {0}', size);
}
