import { env } from 'vscode';
import { t } from '../../base/localize.ts';

/** `12:03:11` in local time. */
export function clockTime(ms: number): string {
	return new Date(ms).toLocaleTimeString(env.language, { hour12: false });
}

/** Includes the date if it is not today. */
export function dayAndTime(ms: number): string {
	const day = new Date(ms).toLocaleDateString(env.language);
	const isToday = day === new Date().toLocaleDateString(env.language);
	return isToday ? clockTime(ms) : `${day} ${clockTime(ms)}`;
}

/** Shown with data that may be outdated. */
export function asOf(ms: number): string {
	return t('as of {0}', dayAndTime(ms));
}
