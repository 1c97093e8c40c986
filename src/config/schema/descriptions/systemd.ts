import { sentences } from '../../../base/localize.ts';

/** Settings of a systemd unit for etcd, except its flags. */
export const unitFields = sentences({
	'Service.Type':
		'Service type. With notify, systemd waits until etcd is ready. With other types, the service counts as started immediately.',
	'Service.ExecStart':
		'Command that starts etcd. A backslash at the end of a line continues the command on the next line.',
	'Service.Environment': 'Environment variables, separated by spaces. Put quotes around the whole name=value pair.',
	'Service.EnvironmentFile': 'File with environment variables. With - before the path, the file is optional.',
	'Service.Restart': 'Restart policy. With always, systemd restarts etcd whenever it stops.',
	'Service.RestartSec': 'Delay before systemd restarts the service',
	'Service.TimeoutStartSec': 'Timeout for the start of etcd. Reading a large log can take minutes.',
	'Service.LimitNOFILE': 'Maximum number of open files and connections. Each client uses one.',
	'Service.User': 'User that runs etcd. No other user should have access to the data.',
	'Service.WorkingDirectory': 'Base directory for relative paths, such as a relative data directory',
	'Service.OOMScoreAdjust': 'OOM score adjustment of etcd. With -1000, the kernel never kills it.',
	'Service.Nice': 'CPU scheduling priority. Negative values give etcd priority over other processes.',
	'Service.IOSchedulingClass': 'I/O scheduling class. realtime has priority over best-effort.',
	'Service.IOSchedulingPriority': 'I/O priority in the scheduling class, from 0 (highest) to 7 (lowest)',
});
