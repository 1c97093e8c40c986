import { defaultEtcdVersion, type EtcdVersion } from '../../scripts/setup/etcd.mjs';

/**
 * A tag in a title names the smallest size that runs the test. `@integration`: it is in a file of `npm test`, but needs root, a
 * second etcd version or an idle machine. `@release`: it is slow, and repeats or extends a test that CI runs.
 * A test that needs or uses all cores also has `@alone`, and its file is listed in the suite `busy`.
 */
export type Tag = '@integration' | '@release';

/** The end of the title of a test that repeats itself for each version of etcd. */
export const versionTag = (version: EtcdVersion, others: Tag): string =>
	version === defaultEtcdVersion ? '' : ` ${others}`;
