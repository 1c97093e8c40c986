import { t } from '../../base/localize.ts';
import type { HostPart, HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';

const partOfQuestion: Readonly<Record<string, HostPart>> = {
	survey: 'processes',
	service: 'processes',
	process: 'processes',
	pod: 'processes',
	folder: 'files',
	config: 'files',
	glob: 'files',
	environment: 'files',
	found: 'files',
	pki: 'certificates',
	certificate: 'certificates',
	pair: 'certificates',
	kubeconfig: 'certificates',
	podlog: 'logs',
	journal: 'logs',
	data: 'data',
	sqlite: 'data',
	disk: 'disks',
	cri: 'runtime',
	clock: 'clock',
};

/** The first reason for each part that was not read completely. */
export function unreadOf(
	facts: HostFacts,
	{ isRoot, runtime, sqlite }: Pick<HostState, 'isRoot' | 'runtime' | 'sqlite'>,
): HostState['unread'] {
	const reasons = new Map<HostPart, string>();
	const add = (part: HostPart | undefined, reason: string): void => {
		if (part !== undefined && !reasons.has(part)) {
			reasons.set(part, reason);
		}
	};
	const asked = facts.all('asked').map(({ subject }) => subject.split(/ (.*)/));
	for (const { subject: path } of facts.all('denied')) {
		const kinds = asked.filter(([, subject = '']) => `${path}/`.startsWith(`${subject}/`)).map(([kind = '']) => kind);
		for (const kind of path.startsWith('/var/log/')
			? ['podlog']
			: kinds.filter(kind => kind !== 'found' && kind !== 'disk')) {
			add(partOfQuestion[kind], t('No permission to read {0}.', path));
		}
	}
	for (const { subject } of facts.all('late')) {
		add(partOfQuestion[subject.split(' ', 1).join('')], t('The host did not respond in time to "{0}".', subject));
	}
	for (const [part, kind, command] of [
		['kernel-log', 'kills', 'dmesg'],
		['addresses', 'addresses', 'ip'],
		['ports', 'listeners', 'ss'],
	] as const) {
		if (facts.get(kind) === undefined) {
			add(part, t('{0} is missing or failed.', command));
		}
	}
	if (runtime?.hasSocket && runtime.cri === 'unknown') {
		add('runtime', t('{0} is missing or failed.', 'crictl'));
	}
	if (runtime && !runtime.images) {
		add('images', t('The container runtime did not list its images.'));
	}
	if (sqlite && sqlite.revision === undefined) {
		add('data', t('The revisions in {0} could not be read.', sqlite.path));
	}
	if (!isRoot) {
		add('logs', t('Only root can read all logs.'));
		if (/hidepid=[^0o]/.test(facts.get('mounts') ?? '')) {
			add('processes', t('No permission to read {0}.', '/proc'));
		}
	}
	return [...reasons].map(([part, reason]) => ({ part, reason }));
}
