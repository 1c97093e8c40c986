import { t } from '../../base/localize.ts';
import type { JsonObject } from '../../base/yaml-text.ts';
import type { Param } from '../../engine/check.ts';
import type { Watched } from './rules.ts';
import { describeRemedy } from '../../engine/remedy.ts';

/** Grafana's unit names; other values are plain numbers. */
const units: Partial<Record<Param['unit'], string>> = { milliseconds: 's', percent: 'percent' };
const colors = { error: 'red', warning: 'orange', info: 'blue' };
/** Panel size in Grafana's grid of 24 columns. */
const [width, height] = [8, 7];

/** A Grafana dashboard with one panel for each check, and its thresholds as lines. */
export function dashboardOf(watched: readonly Watched[]): JsonObject {
	return {
		uid: 'quorum-etcd',
		title: t('etcd checks of Quorum'),
		tags: ['etcd'],
		schemaVersion: 39,
		refresh: '1m',
		time: { from: 'now-6h', to: 'now' },
		templating: { list: [{ name: 'datasource', type: 'datasource', query: 'prometheus' }] },
		panels: watched.map(panelOf),
	};
}

function panelOf({ check, value, expression, limits }: Watched, index: number): JsonObject {
	const unit = units[check.params[expression.limits?.[0] ?? '']?.unit ?? 'count'] ?? 'short';
	const sources = limits.map(limit => `${limit.value}: ${t(limit.source)}`);
	return {
		id: index + 1,
		type: 'timeseries',
		title: t(check.title),
		description: [describeRemedy(check), ...sources].join('\n\n'),
		datasource: { type: 'prometheus', uid: '${datasource}' },
		gridPos: { x: (index * width) % 24, y: Math.floor((index * width) / 24) * height, w: width, h: height },
		targets: [{ refId: 'A', expr: value, legendFormat: '{{instance}} {{To}}' }],
		fieldConfig: {
			defaults: {
				unit,
				custom: { thresholdsStyle: { mode: limits.length > 0 ? 'line' : 'off' } },
				thresholds: {
					mode: 'absolute',
					steps: [
						{ color: 'green', value: null },
						...limits.map(limit => ({ color: colors[limit.severity], value: limit.value })),
					],
				},
			},
			overrides: [],
		},
	};
}
