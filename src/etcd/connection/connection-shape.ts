import * as v from 'valibot';
import { flag, text, texts, type Infer } from '../../base/schema.ts';

export const connectionOptions = {
	/** A domain whose DNS SRV records name the endpoints. */
	discoverySrv: v.exactOptional(text),
	/** URLs of `--listen-client-http-urls` or `--listen-metrics-urls`, in any order. */
	metricsEndpoints: v.exactOptional(texts),
	caFile: v.exactOptional(text),
	certFile: v.exactOptional(text),
	keyFile: v.exactOptional(text),
	serverName: v.exactOptional(text),
	user: v.exactOptional(text),
	skipVerify: v.exactOptional(flag),
	/** Query every member of the member list, not only the given endpoints. */
	discover: v.exactOptional(flag),
	/** Files or folders of the workspace that describe the cluster, relative to a workspace folder. */
	paths: v.exactOptional(texts),
	/** `operations` allows plans to be executed. Default: read-only. */
	access: v.exactOptional(v.picklist(['read-only', 'operations'])),
	/** The user must type the cluster's name before any change. */
	isProduction: v.exactOptional(flag),
};

export type StoredConnection = Infer<typeof connectionShape>;
export const connectionShape = v.object({ name: v.pipe(text, v.nonEmpty()), endpoints: texts, ...connectionOptions });
