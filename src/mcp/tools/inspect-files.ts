import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { reportAnswer } from '../report-answer.ts';
import { tool } from '../tool.ts';

export default tool({
	name: 'inspect_files',
	description:
		'Read support bundles, saved output of kubectl, etcd data directories, databases, snapshots, WAL files, and logs of etcd and Kubernetes components, and report damage, causes and what to do. ' +
		'Set text instead of paths for anything that a person copied: logs, output of kubeadm, kubectl or etcdctl, or configuration. ' +
		'Works offline and never changes a file. With the files of several members, "comparison" says which one has the most complete data.',
	connects: false,
	properties: {
		paths: {
			type: 'array',
			items: { type: 'string' },
			description: 'Absolute paths of files, folders or archives, one for each member or log',
		},
		text: { type: 'string', description: 'Copied text, unchanged, also with prompts and several commands' },
		etcdVersion: {
			type: 'string',
			description: 'Version of etcd that will be started from the files, for example 3.6.1',
		},
	},
	run: async ({ paths = [], text, etcdVersion }, { settings, signal, version }) => {
		if (paths.length > 0 === (text !== undefined)) {
			throw new ExpectedError(t('Set either paths or text.'));
		}
		const { explainCopied, explainFiles } = await import('../../app/explain-text.ts');
		const { targetVersion } = await import('../../config/lint/target-version.ts');
		const { compareDisks } = await import('../../storage/analysis/disk-comparison.ts');
		const { etcdDisksOf } = await import('../../storage/analysis/disks.ts');
		const etcd = targetVersion(etcdVersion);
		const options = { settings, targets: { ...(etcd !== undefined && { etcd }) }, now: Date.now() };
		if (text !== undefined) {
			return reportAnswer(await explainCopied(text, 'text', options, signal), version);
		}
		const { rows, disks, report } = await explainFiles(paths, options, signal);
		return {
			files: rows,
			...reportAnswer(report, version),
			...(etcdDisksOf(disks).length > 1 && { comparison: compareDisks(etcdDisksOf(disks)) }),
		};
	},
});
