import type { LeadSource } from '../lead-source.ts';
import { hostSource } from './hosts.ts';
import { kubernetesSource } from './kubernetes.ts';
import { memberSource } from './members.ts';

/** The closest to the fault first. */
export const leadSources: readonly LeadSource[] = [hostSource, kubernetesSource, memberSource];
