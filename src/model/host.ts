import type { HostName } from './shapes/host-shape.ts';

export type * from './shapes/host-component-shape.ts';
export type * from './shapes/host-connection-shape.ts';
export type * from './shapes/host-rancher-shape.ts';
export type * from './shapes/host-shape.ts';

/** The name of a host's file in locations: `cp3:/etc/…`, or only the path on the machine of the diagnosis. */
export function hostFileName({ name, destination }: HostName, path: string): string {
	return destination === undefined ? path : `${name}:${path}`;
}
