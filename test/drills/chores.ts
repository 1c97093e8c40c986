/** The harmless changes of a working day. They are made after the healthy lab is recorded, so that the fault is one change among many. */
import type { Host } from './drill.ts';
import type { Random } from './random.ts';

export interface Chore {
	readonly name: string;
	/** It restarts nothing, and touches nothing that the undo of a fault puts back. */
	readonly mayFollowFault?: boolean;
	run(): Promise<unknown>;
}

const afterFault = 5;

/** Makes most chores now, in their order. Returns the function that makes the others, and lists all that were made. */
export async function beginDay(chores: readonly Chore[], random: Random): Promise<() => Promise<string[]>> {
	const late = random.shuffle(chores.filter(({ mayFollowFault }) => mayFollowFault)).slice(0, afterFault);
	const early = chores.filter(chore => !late.includes(chore));
	for (const { run } of early) await run();
	return async () => {
		// A broken lab refuses some of them.
		const ends = await Promise.allSettled(late.map(({ run }) => run()));
		return [...early, ...late.filter((_, index) => ends[index].status === 'fulfilled')].map(({ name }) => name);
	};
}

/** Each is made on one host. */
export function listHostChores(hosts: readonly Host[], random: Random): Chore[] {
	const scripts = {
		'a second address': 'ip address add 203.0.113.5/32 dev lo',
		'a route to another site': 'ip route add 198.51.100.0/24 dev eth0',
		'a closed port': 'iptables -A INPUT -p tcp --dport 9113 -j DROP',
		'a new cron job': "mkdir -p /etc/cron.d; echo '0 3 * * * root true' >/etc/cron.d/report",
	};
	const onOne = (name: string, script: string): Chore => {
		const host = random.pick(hosts);
		return { name: `${name} on ${host.name}`, run: () => host.run(script) };
	};
	return [
		onOne('a new host name', "echo '192.0.2.8 registry.lab.test' >>/etc/hosts"),
		...Object.entries(scripts).map(([name, script]) => ({ ...onOne(name, script), mayFollowFault: true })),
	];
}
