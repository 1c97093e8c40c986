import { Disposable, StatusBarAlignment, ThemeColor, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { HealthLevel } from '../../report/health.ts';
import type { App } from '../app.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { byUrgency, stateInWords } from '../clusters/state-words.ts';
import { asOf } from './time.ts';

const icons: Readonly<Record<HealthLevel, string>> = {
	healthy: 'pass',
	warning: 'warning',
	error: 'error',
	unknown: 'question',
};

/** Shows the cluster that needs attention first; the tooltip has all. A click opens a menu. Also reports outages. */
export function registerStatusBar(app: App): Disposable {
	const item = window.createStatusBarItem('quorum.status', StatusBarAlignment.Left);
	item.name = 'etcd';
	item.command = 'quorum.showMenu';
	const update = () => {
		const all = app.clusters.states();
		const states = all.filter(({ shown }) => shown).sort(byUrgency);
		const [first] = states;
		const isDiagnosing = all.some(state => state.isDiagnosing);
		const text = first ? lineOf(first) : isDiagnosing ? t('etcd: {0}', t('diagnosing…')) : 'etcd';
		// A name must not become an icon.
		item.text = `$(${isDiagnosing ? 'sync~spin' : iconOf(first)}) ${text.replaceAll('$(', '\\$(')}`;
		const isDown = first?.health.isLive && first.health.level === 'error';
		item.backgroundColor = isDown ? new ThemeColor('statusBarItem.errorBackground') : undefined;
		item.tooltip = first ? states.map(lineOf).join('\n') : t('etcd clusters');
		item.accessibilityInformation = { label: first || isDiagnosing ? text : t('etcd clusters') };
	};
	const notify = (key = '') =>
		app.clusters.stateOf(key).course?.notice &&
		import('../findings/notify-outage.ts')
			.then(({ notifyOutage }) => notifyOutage(app, key))
			.catch(error => app.log.bug(error));
	update();
	item.show();
	return Disposable.from(item, app.clusters.onDidChange(update), app.clusters.onDidChange(notify));
}

function lineOf(state: ClusterState): string {
	const line = t('{0}: {1}', state.shown?.source.name ?? '', stateInWords(state, asOf));
	const { fault } = state.health;
	return fault === undefined || line.includes(fault) ? line : `${line} · ${fault}`;
}

function iconOf(state: ClusterState | undefined): string {
	if (!state) {
		return 'pulse';
	}
	const { health, shown } = state;
	return health.isLive && shown ? icons[health.alertLevel] : 'history';
}
