import { spawnSync } from 'node:child_process';
import { appendFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeTempDir } from '../test/support/temp-dir.ts';
import { readUsage, reportUsage } from './command-cost.ts';
import { sized } from './size.ts';

/** Compares `quorum inspect` on a kubelet journal of 200 MiB with that of another built checkout: time and memory. */
const [, , other, rounds = '3'] = process.argv;
if (other === undefined) {
	throw new Error('Usage: node bench/inspect-log.ts BUILT_CHECKOUT [ROUNDS]');
}
const bytes = sized(200, 1) * 1024 ** 2;

interface Cost {
	readonly wallMs: number;
	readonly cpuMs: number;
	readonly residentMiB: number;
}

/** A node whose pods come and go. Four of ten lines are errors, with changing names, IDs and ports. */
function lineOf(index: number): string {
	const time = new Date(Date.UTC(2026, 10, 12) + index * 50).toISOString();
	const id = (Math.imul(index, 2654435761) >>> 0).toString(16).padStart(8, '0');
	const pod = `shop/web-${(Math.floor(index / 2000) * 7919).toString(36)}-${'bcdfghjklmnpqrstvwxz'[index % 19]}`;
	const messages = [
		`I kubelet.go:2453] "SyncLoop (PLEG): event for pod" pod="${pod}" event={"ID":"${id}","Type":"ContainerStarted"}`,
		`I scope.go:117] "RemoveContainer" containerID="${id.repeat(8)}"`,
		`E pod_workers.go:1301] "Error syncing pod, skipping" err="failed to \\"StartContainer\\" for \\"web\\" with CrashLoopBackOff: \\"back-off 5m0s restarting failed container=web pod=${pod}(${id})\\"" pod="${pod}"`,
		`I reconciler_common.go:251] "operationExecutor.VerifyControllerAttachedVolume started for volume \\"data\\" (UniqueName: \\"kubernetes.io/projected/${id}-data\\") pod \\"${pod}\\"" pod="${pod}"`,
		`E controller.go:195] "Failed to update lease" err="Put \\"https://10.0.0.1:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1\\": read tcp 10.0.0.2:${32768 + (index % 28000)}->10.0.0.1:6443: read: connection reset by peer"`,
		`I kubelet.go:2525] "SyncLoop (probe)" probe="readiness" status="ready" pod="${pod}"`,
		`E dns.go:153] "Nameserver limits exceeded" err="Nameserver limits were exceeded, some nameservers have been omitted"`,
		`I pod_startup_latency_tracker.go:104] "Observed pod startup duration" pod="${pod}" podStartSLOduration=2.${index}`,
		`E log.go:32] "ContainerStatus from runtime service failed" err="rpc error: code = NotFound desc = container \\"${id.repeat(8)}\\": not found"`,
		`I kubelet_volumes.go:163] "Cleaned up orphaned pod volumes dir" podUID="${id}" path="/var/lib/kubelet/pods/${id}/volumes"`,
	];
	const message = messages[index % messages.length] ?? '';
	const clock = time.slice(11, 19);
	return `Nov 12 ${clock} node-1 kubelet[2149]: ${message[0]}1112 ${clock}.${time.slice(20, 23)}000    2149${message.slice(1)}\n`;
}

function writeLog(path: string): void {
	for (let [written, index] = [0, 0]; written < bytes; index += 5000) {
		const chunk = Array.from({ length: 5000 }, (_, offset) => lineOf(index + offset)).join('');
		appendFileSync(path, chunk);
		written += chunk.length;
	}
}

function inspect(root: string, path: string): Cost {
	const args = [reportUsage, join(root, 'dist', 'cli.js'), 'inspect', path, '--fail-on', 'never'];
	const started = performance.now();
	const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 300_000 });
	if (status !== 0) {
		throw new Error(`${root} ended with ${status}: ${stderr}`);
	}
	const { cpuSeconds, peakMiB } = readUsage(stderr);
	return { wallMs: performance.now() - started, cpuMs: cpuSeconds * 1000, residentMiB: peakMiB };
}

const log = join(makeTempDir('log'), 'kubelet.log');
writeLog(log);
const runs = Array.from({ length: Number(rounds) }, () => ({
	theirs: inspect(resolve(other), log),
	ours: inspect(join(import.meta.dirname, '..'), log),
}));
rmSync(log);
for (const name of ['wallMs', 'cpuMs', 'residentMiB'] as const) {
	const [theirs = NaN, ours = NaN] = (['theirs', 'ours'] as const).map(
		build => runs.map(run => run[build][name]).sort((a, b) => a - b)[Math.floor(runs.length / 2)],
	);
	console.log(
		`${name}: other build ${theirs.toFixed(0)}, this build ${ours.toFixed(0)}, ratio ${(ours / theirs).toFixed(2)}`,
	);
}
