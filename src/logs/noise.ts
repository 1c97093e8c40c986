/** Errors that healthy programs log again and again. Source: the logs of working clusters, and public reports. */
const usualErrors = [
	// Of any program: a client has left, or another one was faster.
	/operation was canceled|context canceled|use of closed network connection|TLS handshake error from|write: broken pipe/,
	/the object has been modified|too old resource version|required revision has been compacted|very short watch/,
	/\[WARNING |machine-id|rlimit|flexvolume|Failed to unmarshal output for command: init|\b(?:is|been) deprecated/,
	// The kubelet and the container runtime, about containers that have just ended.
	/code = NotFound desc = (?:an error occurred when try to find|could not find container|no running task)|No such container/,
	/failed to get (?:container|cgroup|system container) (?:info|stats)|Partial failure issuing cadvisor|RemoveStaleState/,
	/Failed to (?:process watch event|create existing container)|Unable to fetch (?:container|pod) \w+ (?:hosts )?stats/,
	/shim disconnected|^cleanup warnings|^copy shim log|closed fifo|ttrpc: (?:closed|received message on inactive stream)/,
	/^(?:collecting metrics for|failed to (?:exec in container|get usage for snapshot))|ExecSync /,
	/^Failed to get status for pod.{0,500}no relationship found between node/,
	// The same, about optional parts of a node.
	/oom_score_adj|probe (?:failed|already exists)|skip loading plugin|snapshotter\.v1\.|could not use snapshotter|Nameserver limits/,
	/status check may not have completed yet|pleg has yet to be successful|invalid capacity 0 on image filesystem/,
	/^loading cgroup for \d|^failed to reload cni configuration after receiving fs change/,
	/orphaned pod|mirror pod.{0,200}already exists|Unable to read config path.{0,60}\/etc\/kubernetes\/manifests\/?(?![\w.-])/,
	// The units of K3s and RKE2 check that this service is not enabled.
	/unit file state for nm-cloud-setup/,
	// The API server and etcd, about single requests.
	/failing open|^rejected connection(?!.{0,300}(?:x509|certificate).{0,200}\[…\]$)|http: Handler timeout|post-timeout activity|client disconnected|http2: stream closed/,
	/Error proxying data|because it is being terminated/,
	// etcd with authentication logs this for each diagnosis that uses the certificate of a member.
	/^cannot find a user for permission check/,
];

const noise = new RegExp(usualErrors.map(({ source }) => source).join('|'), 'i');

/** CoreDNS asks for a random name to find forwarding loops, and gives up 30 s after its start. Source: its plugin loop. */
export function isLoopProbe(text: string): boolean {
	return /plugin\/errors: 2 \d{1,20}\.\d{1,20}\.\S{0,255} HINFO: /.test(text);
}

export function isNoise(text: string): boolean {
	return noise.test(text) && !text.includes('no space left on device');
}
