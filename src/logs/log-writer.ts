import type { LogDigest } from '../model/log-facts.ts';
import { parsePodLogPath } from './pod-log-path.ts';
import type { Writer } from './reason.ts';

/** A program that is not known is called by its pod, if the path names one. */
export function findWriter({ program, document }: LogDigest): Writer {
	const path = program === undefined ? parsePodLogPath(document) : undefined;
	return { program, name: path && `${path.namespace}/${path.pod}` };
}
