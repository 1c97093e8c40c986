import type { ApplicationName } from './application-faults.ts';

export type Format = 'objects.yaml' | 'terminal.txt' | 'dump';

export interface ExpectedCause {
	/** Without `kubernetes/`. */
	readonly cause: string;
	readonly because: RegExp;
	/** The line of the manifest, as YAML. */
	readonly line?: RegExp;
	/** The outputs that lack some of the evidence. */
	readonly vagueIn?: readonly Format[];
	/** The printed commands end it. Otherwise they show something, and the mistake is corrected by hand. */
	readonly isRepaired?: true;
}

const withoutLogs = ['objects.yaml', 'terminal.txt'] as const;
/** `describe` does not print what a pending claim asks for, and a dump has no claims. */
const withoutClaims = ['terminal.txt', 'dump'] as const;
const row = (cause: string, because: RegExp, line?: RegExp, more: Partial<ExpectedCause> = {}): ExpectedCause => ({
	cause,
	because,
	...(line && { line }),
	...more,
});
const repaired = { isRepaired: true } as const;

export const applicationCauses: Readonly<Record<Exclude<ApplicationName, `well${string}` | 'zero'>, ExpectedCause>> = {
	account: row('object-missing', /ServiceAccount account\/shop is missing/, /serviceAccountName: shop/, repaired),
	secret: row('object-missing', /Secret secret\/db is missing/, /name: db/),
	quota: row('pods-rejected', /quota\/team is used up \(requests.cpu: 100m\)/, /requests.cpu: 100m/, repaired),
	'quota-storage': row('object-missing', /PersistentVolumeClaim quota-storage\/data is missing/, /claimName: data/),
	'limit-range': row('pods-rejected', /LimitRange of namespace limit-range does not allow/, /resources:/),
	'node-selector': row('no-node-fits', /no available node has the labels disk=ssd/, /nodeSelector/),
	'node-affinity': row('no-node-fits', /no available node matches their node affinity/, /nodeAffinity/),
	'pod-affinity': row('no-node-fits', /pods that their pod affinity requires/, /podAffinity/),
	'anti-affinity': row('no-node-fits', /anti-affinity rules out each available node/, /podAntiAffinity/),
	taint: row('no-node-fits', /do not tolerate the taint team=ml:NoSchedule of cp1$/, /tolerations/, repaired),
	cordoned: row('no-node-fits', /^node cp2 is cordoned/, undefined, repaired),
	'too-large': row('no-node-fits', /no node has enough free cpu/, /requests/),
	'claim-size': row('storage-fails', /asks for 5Gi, but the volume claim-size has 1Gi/, /5Gi/, {
		vagueIn: withoutClaims,
	}),
	'claim-mode': row('storage-fails', /asks for ReadWriteMany, but .* has ReadWriteOnce/, /accessModes/, {
		vagueIn: withoutClaims,
	}),
	'claim-selector': row('storage-fails', /lacks the labels of its selector \(disk=ssd\)/, /selector/, {
		vagueIn: withoutClaims,
	}),
	'claim-class': row('storage-fails', /StorageClass claim-clas does not exist/, /claim-clas$/, { vagueIn: ['dump'] }),
	'claim-taken': row('storage-fails', /belongs to the claim earlier\/data/, /name: data/, { vagueIn: ['dump'] }),
	'volume-node': row('no-node-fits', /node affinity of their volume/, /volumes/),
	'service-selector': row('service-misses-pods', /selects app=webb, but .* have app=web$/, /app: webb/, repaired),
	'service-port': row('service-misses-pods', /targetPort is 8081, but its pods declare 8080/, /8081/, repaired),
	'service-port-name': row('service-misses-pods', /targetPort is "web"/, /targetPort: web/, repaired),
	'service-protocol': row('service-misses-pods', /forwards UDP to port 8080, .* for TCP/, /UDP/, repaired),
	'liveness-port': row('probe-does-not-pass', /liveness probe .* port 9090, but .* 8080/, /9090/, repaired),
	'liveness-path': row('probe-does-not-pass', /liveness probe requests a path that does not exist/, /healthz/),
	'liveness-timing': row('probe-does-not-pass', /after about 12 s, before it listens on port 8080/, /livenessProbe/),
	'startup-port': row('probe-does-not-pass', /startup probe .* port 9090, but .* 8080/, /9090/, repaired),
	'readiness-port': row('probe-does-not-pass', /readiness probe .* port 9090, but .* 8080/, /9090/, repaired),
	'readiness-protocol': row('probe-does-not-pass', /uses HTTP, but port 8080 responds in another protocol/, /httpGet/),
	memory: row('memory-exceeded', /more memory than its limit of 32Mi/, /32Mi/),
	crash: row('container-fails', /exits with "open \/data\/db: permission denied"/, /name: web/, {
		vagueIn: withoutLogs,
	}),
	'init-crash': row('container-fails', /schema.sql': No such file/, /name: migrate/, { vagueIn: withoutLogs }),
	command: row('container-fails', /command \/app\/server is not in the image/, /command/),
	address: row('container-fails', /Service address\/wbe, which does not exist/, /env/, { vagueIn: withoutLogs }),
	'same-port': row('container-fails', /containers proxy and web both use port 8080/, /containerPort: 8080/),
};
