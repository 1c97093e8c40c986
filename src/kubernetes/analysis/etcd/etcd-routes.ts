import type { EtcdRoute } from '../../../model/kubernetes.ts';

/** In order of required permissions; each route includes the facts of the previous ones. */
export const etcdRoutes: readonly EtcdRoute[] = ['api', 'metrics', 'exec', 'direct'];
