import protobuf from 'protobufjs';

/** The content of etcd3's `rpc.proto` as JSON. Set by the build; missing when running from source. */
declare const QUORUM_ETCD_PROTOCOL: string | undefined;

// While it loads, etcd3 asks protobufjs for a file next to its own code. A bundle and an executable have no such file.
if (typeof QUORUM_ETCD_PROTOCOL === 'string') {
	protobuf.common(
		protobuf.util.path.normalize(`${import.meta.dirname}/../proto/rpc.proto`),
		JSON.parse(QUORUM_ETCD_PROTOCOL),
	);
}
