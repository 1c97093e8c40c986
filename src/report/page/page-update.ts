import type { Trends } from '../../model/trends.ts';
import { toChartData, type ChartData } from './chart-data.ts';

/** A message to the script of a cluster's page. What has not changed is missing. */
export interface PageUpdate {
	readonly body?: string;
	readonly charts?: ChartData;
	/** The ID of an element to show and focus. */
	readonly reveal?: string;
}

export interface PageContent {
	readonly body: string;
	readonly trends: Trends | undefined;
}

/** What a page that shows `sent` lacks; undefined if nothing has changed. */
export function findUpdate(sent: PageContent | undefined, { body, trends }: PageContent): PageUpdate | undefined {
	const update = {
		...(body !== sent?.body && { body }),
		...(trends && trends !== sent?.trends && { charts: toChartData(trends) }),
	};
	return Object.keys(update).length > 0 ? update : undefined;
}
