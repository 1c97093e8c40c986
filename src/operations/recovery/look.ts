export { leaderArguments, noLeaderScript } from '../../host/leader.ts';
export { keptManifests, manifestFolder } from '../../host/look-scripts.ts';
export { readLook, type HostLook } from '../../host/look.ts';
export { hostPathOf } from '../../host/paths.ts';
