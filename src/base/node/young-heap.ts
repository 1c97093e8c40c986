/**
 * On a long input, V8 grows the space for short-lived objects to 128 MiB, which a node in trouble may not have. It affects the
 * whole process, so only commands call it.
 */
export function stopGrowingYoungHeap(): void {
	process.getBuiltinModule('node:v8').setFlagsFromString('--semi-space-growth-factor=1');
}
