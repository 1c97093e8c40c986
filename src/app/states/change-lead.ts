import type { Report } from '../../engine/report.ts';
import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';
import { maxItems } from '../leads/find-leads.ts';

/** The changes whose old values are known. */
export interface ComparedChanges {
	readonly suspects: readonly LeadItem[];
	readonly others: readonly LeadItem[];
	/** Also those that are not listed. */
	readonly count: number;
	/** The names of all items that differ. */
	readonly names: ReadonlySet<string>;
	/** When the cluster last worked; 0 if that is not known. */
	readonly workedAt: number;
}

/** Of the changes that only their times show, those stay that the comparison has not seen. They follow the suspect ones. */
export function withChangeLead(report: Report, { suspects, others, count, names, workedAt }: ComparedChanges): Report {
	const { leads = [], ...rest } = report;
	// What was already so while the cluster worked is no start of its fault. An older file can still act only after a restart.
	const isByTime = ({ event, at = Infinity, subjects = [] }: LeadItem): boolean =>
		event === undefined &&
		(at >= workedAt || (subjects.length > 0 && suspects.length === 0)) &&
		!subjects.some(name => names.has(name));
	const byTime = leads.flatMap(({ kind, items }) => (kind === 'change' ? items.filter(isByTime) : []));
	const items = [...suspects, ...byTime, ...others].slice(0, maxItems);
	const lead: Lead[] = items.length > 0 ? [{ kind: 'change', items, total: count + byTime.length }] : [];
	const all = [...leads.filter(({ kind }) => kind !== 'change'), ...lead];
	return all.length > 0 ? { ...rest, leads: all } : rest;
}
