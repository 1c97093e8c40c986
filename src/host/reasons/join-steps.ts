import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import { hostFileName } from '../../model/host.ts';
import { refusesProbe } from '../analysis/condition.ts';
import { locateOn } from '../analysis/locate.ts';
import type { Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import type { HostExplanation } from './explanation.ts';
import { startsProgram } from '../../procedures/intent.ts';

/** The steps for one fault of several hosts or components: host after host, and each step once. */
export function joinSteps(alike: readonly HostExplanation[]): Step[] {
	const hosts = [...Map.groupBy(alike, ({ machine }) => machine.name)];
	const done = new Set<string>();
	const joined = hosts.flatMap(([name, own], index) => {
		const steps = own.flatMap(each => {
			const fresh = each.steps.filter(step => !done.has(JSON.stringify(step)));
			fresh.forEach(step => done.add(JSON.stringify(step)));
			return fresh;
		});
		// A restart comes after all edits that need it.
		const ordered =
			own.length > 1 ? steps.toSorted((a, b) => Number(startsProgram(a)) - Number(startsProgram(b))) : steps;
		// Its steps restart an API server or a member that still serves.
		const [root] = own.flatMap(({ components, machine: { state } }) =>
			components.slice(0, 1).filter(one => one.health?.outcome === 'ok' || refusesProbe(one, state)),
		);
		const restarted = steps.some(({ effect }) => effect === 'interrupts') ? 'etcd' : root?.component;
		const serves = restarted === 'kube-apiserver' || restarted === 'etcd';
		const isOwn = steps.length > 0 && steps.every(({ host }) => host === name);
		const text = t('Wait until {0} on {1} is ready, before you change the next node.', restarted ?? '', name);
		return serves && isOwn && index < hosts.length - 1 ? [...ordered, { kind: 'wait', text } as const] : ordered;
	});
	return hosts.length > 1 ? joined.map(nameHost) : joined;
}

/** Reports show the host only with a command. */
export function nameHost<S extends Step>(step: S): S {
	return step.host === undefined || step.calls?.length
		? step
		: { ...step, text: t('On {0}: {1}', step.host, step.text) };
}

/** The report shows one line as the place of a cause. */
export function listOtherPlaces([first, ...others]: readonly HostExplanation[]): string[] {
	const places = others.flatMap(({ location, machine }) =>
		location && machine !== first?.machine && location.file !== first?.location?.file
			? [`${location.file}:${location.line}`]
			: [],
	);
	return places.length > 0 ? [t('On the other hosts, see {0}.', [...new Set(places)].join(', '))] : [];
}

/** A standby fails only once it gets the lease, so the nodes that have not failed yet can have the same flag. */
export function listSameFlags(alike: readonly HostExplanation[], all: readonly Machine[]): Step[] {
	const [first] = alike;
	const file = first?.machine.state.files.find(
		({ path }) => hostFileName(first.machine, path) === first.location?.file,
	);
	const [flag] = /--\w[\w-]{0,99}=\S+/.exec(file?.text.split('\n')[(first?.location?.line ?? 0) - 1] ?? '') ?? [];
	const others = all.filter(machine => alike.every(each => each.machine !== machine));
	return others.flatMap(machine => {
		const found = file && flag ? locateOn(machine, { path: file.path, text: flag }) : undefined;
		return found ? [byHand(machine, t('Correct the same flag in {0}.', `${found.file}:${found.line}`))] : [];
	});
}
