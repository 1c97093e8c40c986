import type { Applied, Host, Target } from '../drill.ts';
import { changePath, peerOf, whileStopped, type Service } from './service.ts';

export async function apply(host: Host, script: string, undo: string, words: readonly string[] = []): Promise<Applied> {
	await host.run(script);
	return { words, undo: () => host.run(undo) };
}

export function addRules(host: Host, ...rules: readonly string[]): Promise<Applied> {
	const commands = (verb: string) => rules.map(rule => `iptables ${verb} ${rule}`).join('\n');
	return apply(host, commands('-I'), commands('-D'));
}

/** Each port on which the program of the service listens for other hosts. */
export async function listPortTargets(service: Service): Promise<Target[]> {
	const [first] = service.hosts;
	const sockets = (await first.run('ss -Hltnp'))
		.split('\n')
		.filter(line => line.includes(`"${service.program.slice(0, 15)}"`));
	const addresses = sockets.map(line => line.split(/\s+/)[3]).filter(address => !address.startsWith('127.'));
	const ports = [...new Set(addresses.map(address => address.replace(/.*:/, '')))].sort();
	return ports.map(port => {
		const both = (rest: string) => ['INPUT', 'OUTPUT'].map(chain => `${chain} -p tcp --dport ${port} ${rest}`);
		const squatter = `systemd-run --quiet --collect --unit=web-${port} busybox httpd -f -p ${port} -h /var/tmp`;
		return {
			kind: 'port',
			name: port,
			changes: {
				dropped: host => addRules(host, ...both('-j DROP')),
				'dropped-inbound': host => addRules(host, `INPUT -p tcp --dport ${port} -j DROP`),
				rejected: host => addRules(host, ...both('-j REJECT --reject-with tcp-reset')),
				lossy: host => addRules(host, ...both('-m statistic --mode random --probability 0.85 -j DROP')),
				taken: async host => ({
					...(await whileStopped(service, host, squatter, `systemctl stop web-${port}`)),
					words: ['address already in use', 'busybox', 'httpd'],
				}),
			},
		};
	});
}

/** The address, the size of packets, the routes and the names of a host. */
export async function listNetworkTargets(service: Service): Promise<Target[]> {
	const { hosts, stale } = service;
	const others = (host: Host) => hosts.filter(each => each !== host);
	const route = (kind: string) => (host: Host) => {
		const commands = (verb: string) => others(host).map(({ address }) => `ip route ${verb} ${kind} ${address}`);
		return apply(host, commands('add').join('\n'), commands('del').join('\n'), ['route']);
	};
	const swapAddress = (from: string, to: string) => `ip addr del ${from}/24 dev eth0; ip addr add ${to}/24 dev eth0`;
	const moveHost = (host: Host) => {
		const moved = host.address.replace(/\d+$/, last => String(Number(last) + 100));
		return apply(host, swapAddress(host.address, moved), swapAddress(moved, host.address), [moved]);
	};
	const editNames = (script: (host: Host) => string) => async (host: Host) => ({
		...(await changePath(service, host, '/etc/hosts', `sed -i -E '${script(host)}' /etc/hosts`)),
		words: ['/etc/hosts', 'no such host', 'does not resolve', 'do not resolve', stale.address],
	});
	const usesNames = (await hosts[0].run('cat /etc/hosts')).includes(peerOf(service, hosts[0]).name);
	const names = {
		'peers-removed': editNames(host => `/^10\\./ { /${host.name}/! d }`),
		'peers-stale': editNames(host => `/${host.name}/! s/^10\\.\\S+/${stale.address}/`),
		'own-removed': editNames(host => `/${host.name}/ d`),
	};
	const dropLarge = async (host: Host) => ({
		...(await addRules(host, 'INPUT -p tcp -m length --length 1300:65535 -m multiport ! --ports 22 -j DROP')),
		words: ['MTU'],
	});
	const throttle = 'tc qdisc add dev eth0 root tbf rate 16kbit burst 2kb latency 5s';
	return [
		{ kind: 'network', name: 'address', changes: { changed: moveHost } },
		{ kind: 'network', name: 'mtu', changes: { 'too-large': dropLarge } },
		{ kind: 'network', name: 'routes', changes: { blackhole: route('blackhole'), unreachable: route('unreachable') } },
		{
			kind: 'network',
			name: 'link',
			changes: {
				down: host => apply(host, 'ip link set eth0 down', 'ip link set eth0 up'),
				throttled: host => apply(host, throttle, 'tc qdisc del dev eth0 root'),
			},
		},
		...(usesNames ? [{ kind: 'network' as const, name: '/etc/hosts', changes: names }] : []),
	];
}
