import { defaultEtcdVersion, type EtcdVersion } from '../../scripts/setup/etcd.mjs';

/**
 * A tag in a title names the smallest size that runs the test. `@ci`: it is a unit test that takes seconds, such as one over all
 * fixtures or one of the tools. `@integration`: it is in a file that CI runs on one etcd, but needs root, a second etcd version or an
 * idle machine. `@release`: it is slow, and repeats or extends a test of a smaller size.
 * A test that needs or uses all cores also has `@alone`, and its file is listed in the suite `busy`.
 */
export type Tag = '@ci' | '@integration' | '@release';

/** The end of the title of a test that repeats itself for each version of etcd. */
export const versionTag = (version: EtcdVersion, others: Tag): string =>
	version === defaultEtcdVersion ? '' : ` ${others}`;
