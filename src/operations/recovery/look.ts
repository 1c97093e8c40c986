export { leaderArguments, noLeaderScript } from '../../host/leader.ts';
export { keptManifests, manifestFolder } from '../../host/static-pods.ts';
export type { HostLook } from '../../host/look.ts';
export { hostPathOf } from '../../host/paths.ts';
