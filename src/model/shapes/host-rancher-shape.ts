import * as v from 'valibot';
import { flag, text, texts, textsByName, type Infer } from '../../base/schema.ts';
import { member } from '../values.ts';

export type SettingSource = Infer<typeof source>;
const source = v.object({
	/** `flag`: in the command of the unit. */
	kind: v.picklist(['flag', 'file', 'variable']),
	/** The unit, the configuration file or the file of variables. Empty if it is not known. */
	path: text,
	/** As it is written there, such as `--server`, `etcd-arg+` or `K3S_URL`. */
	name: text,
});

export type RancherSetting = Infer<typeof setting>;
const setting = v.object({
	/** Those in effect: one, or the items of a list. A secret is `__removed__`. */
	values: texts,
	/** All places that set it, by falling precedence. If the first one is removed, the next one applies. */
	sources: v.array(source),
});

/** A server or an agent of K3s or RKE2. */
export type RancherState = Infer<typeof rancherShape>;
export const rancherShape = v.object({
	role: v.picklist(['server', 'agent']),
	/** It need not exist. Its drop-ins are in the folder with this name and `.d`. */
	configFile: text,
	/** The files of variables that the unit names. They need not exist. */
	environmentFiles: texts,
	/** By the name of the flag, without dashes. */
	settings: v.record(text, setting as v.GenericSchema<RancherSetting>),
	/** The flags of its etcd, which each start writes to `server/db/etcd/config`. */
	etcd: v.exactOptional(textsByName),
	/** The member list in its database. */
	members: v.exactOptional(v.array(member)),
	/**
	 * What a server does at its next start. `starts-empty`: it has no data and no `server`, so it forms a new cluster.
	 * Missing if its data is elsewhere or could not be read.
	 */
	nextStart: v.exactOptional(v.picklist(['resumes', 'joins', 'starts-empty'])),
	/** It has not been started since `--cluster-reset`, and refuses another one. */
	wasReset: v.exactOptional(flag),
});
