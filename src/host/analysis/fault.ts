import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { check, type Check, type CheckWith } from '../../engine/check.ts';
import type { Step } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Facts } from '../../model/facts.ts';
import { locateLine, type Outcome, type Severity } from '../../model/finding.ts';
import type { Episode, HostComponent, HostPart, HostState } from '../../model/host.ts';
import type { Layer } from '../../model/layer.ts';
import { locateOn } from './locate.ts';
import { machinesOf, nodeSubject, type Machine, type Place } from './machine.ts';

/** Something wrong on a host. It is a finding, and also a cause if it has `because` and something suffers from it. */
export interface Fault {
	readonly message: string;
	readonly severity?: Severity | undefined;
	readonly place?: Place | undefined;
	/** The line of a saved log that shows it. */
	readonly origin?: Episode['origin'];
	/** The one that the fault is about, if it only says that a component does not work. */
	readonly component?: HostComponent | undefined;
	/** Completes the sentence "The API server is down because …". */
	readonly because?: string | undefined;
	/** Stands for `message` in the cause, if many faults say the same. */
	readonly example?: string | undefined;
	readonly evidence?: readonly string[] | undefined;
	/** These cannot start with it. It is a cause only while one of them does not work. */
	readonly breaks?: readonly HostComponent[] | undefined;
	/** These cannot do their work with it, even if they run. */
	readonly disables?: readonly HostComponent[] | undefined;
	/** What fails although all components work, as the start of a sentence. */
	readonly effect?: string | undefined;
	/** Further checks whose findings about this node follow from it. */
	readonly explains?: readonly CheckId[] | undefined;
	/** The certificates, keys or kubeconfigs that are at fault. A change replaces `steps` if it can cure them all. */
	readonly files?: readonly string[] | undefined;
	/** Of the cause; the default is the remedy of the check. */
	readonly steps?: readonly Step[] | undefined;
}

type ClusterFact = 'statuses' | 'memberLists' | 'namespaces' | 'nodes' | 'pods';

interface HostRule<P extends string> extends Omit<Check<'hosts', P>, 'uses' | 'needs' | 'run' | 'params' | 'helps'> {
	readonly params?: Check<'hosts', P>['params'];
	readonly layer: Layer;
	/** If one of them was not read, the check is unknown for that host. */
	readonly reads: readonly HostPart[];
	/** Says which further fact the host lacks, as in an old recording. The check is then unknown for it. */
	lacks?(state: HostState): string | undefined;
	/** For a fault that the cluster can refute: what to read of it, and whether it still allows the fault on this host. */
	readonly cluster?: {
		readonly uses: readonly ClusterFact[];
		allows(machine: Machine, facts: Partial<Pick<Facts, ClusterFact>>): boolean;
	};
	/** `all` includes `machine`. */
	faults(machine: Machine, params: Readonly<Record<P, number>>, all: readonly Machine[]): Iterable<Fault>;
}

/** `index` is the place of the fault among those that its check yields for the host. */
type FaultData = { readonly index: number; readonly component?: string };

export type HostCheck = CheckWith<FaultData> & Pick<HostRule<string>, 'layer' | 'faults'>;

/** Creates a check that judges each host. */
export function hostCheck<P extends string = never>({
	reads,
	lacks,
	layer,
	faults,
	cluster,
	...rule
}: HostRule<P>): HostCheck {
	const judged = check<'hosts', P, never, ClusterFact, FaultData>({
		...rule,
		needs: ['hosts'],
		...(cluster && { uses: cluster.uses }),
		*run(facts, params): Generator<Outcome<FaultData>> {
			const { hosts } = facts;
			yield* hosts.flatMap(host => ('failure' in host ? [{ unknown: host.failure.message }] : []));
			const machines = machinesOf(hosts);
			for (const machine of machines) {
				const unread = machine.state.unread.filter(({ part }) => reads.includes(part));
				yield* unread.map(({ reason }) => ({ unknown: unreadInWords(machine, reason) }));
				if (cluster?.allows(machine, facts) === false) {
					continue;
				}
				const lacking = unread.length === 0 ? lacks?.(machine.state) : undefined;
				if (lacking !== undefined) {
					yield { unknown: unreadInWords(machine, lacking) };
				}
				const found = [...faults(machine, params, machines)];
				for (const [index, fault] of found.entries()) {
					const { message, severity = rule.severity, component, place, origin } = fault;
					const location = origin ? locateLine(origin) : locateOn(machine, place);
					const data = { index, ...(component && { component: component.component }) };
					yield { message, severity, subject: nodeSubject(machine), data, ...(location && { location }) };
				}
			}
		},
	});
	return { ...judged, layer, faults };
}

function unreadInWords({ name }: Machine, reason: string): string {
	return t('{0}: {1}', name, reason);
}

/** How to read what needs root; undefined if nothing is missing for that reason. */
export function rootAdvice({ name, destination, state }: Machine): string | undefined {
	if (state.isRoot || state.unread.length === 0) {
		return undefined;
	}
	return destination === undefined
		? t('Some parts of this machine need root and were not read. Run `{0}`.', 'sudo quorum diagnose')
		: t(
				'Some parts of {0} need root and were not read. Allow sudo, or run `{1}`.',
				name,
				shellCommand(['quorum', 'diagnose', '--ssh', `root@${destination.replace(/^.*@/, '')}`]),
			);
}
