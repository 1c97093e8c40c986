import { t } from '../../base/localize.ts';
import { withLint } from './file-remedy.ts';
import { remedies } from './remedies.ts';
import type { LogRule } from './rule.ts';

/** How programs in general word a setting that they refuse. Any other rule says more, so these are tried last. */
export const settingRules: readonly LogRule[] = [
	{
		id: 'setting-value-invalid',
		pattern:
			/(?<![\w-])(?:--)?(?<flag>[a-z]{1,30}(?:-[a-z]{1,30}){1,6}) ("[^"]{0,200}") (?:is|was) (?:not (?:a valid|valid|supported)|invalid|unknown|specified more than once)/,
		counts: 'if-fatal',
		because: '{0} does not accept the value {2} of --{1}',
		remedy: remedies.wrongValue,
	},
	{
		id: 'setting-name-unknown',
		pattern:
			/\b(?:[Uu]nknown|[Uu]nsupported|[Uu]nrecognized) ((?:[a-z]{1,20} ){0,2}(?:plugin|mode|provider|driver|backend|policy|controller|field|format)):? "?(?<value>[\w./-]{1,100}(?:\[\d+\][\w.]{1,100}){0,5})"?(?![\w ./-])/,
		counts: 'if-fatal',
		because: '{0} does not know the {1} {2}',
		unknownName: 'value',
		remedy: remedies.wrongValue,
	},
	{
		id: 'setting-refused',
		pattern:
			/(?<![\w-])((?:--[a-z]|(?=[\w-]{1,80}(?: is a required flag|\[\d\] is not a valid)))[\w-]{1,80}[^:]{0,120}? (?:must|(?:is|are) (?:a )?required|requires|can ?not be|can only be|(?:is|are) mutually exclusive|is (?:invalid|not (?:a )?valid|too \w+)|should be)\b(?:[^[\]]|\[[^\]]{0,40}\]){0,200})/,
		counts: 'if-fatal',
		because: '{0} does not accept its configuration: {1}',
		remedy: remedies.arguments,
	},
	...[
		/"?(?<![\w./-])(?<value>[\w./-]{1,100})"? (?:is not in the list of known|not supported or doesn't exist|that has not been registered)/,
		/Plugin "(?<value>\w{1,100})" does not exist/,
		/\b(?:unknown|unsupported|invalid) (?:tls version|CIDR address|duration|[a-z]{1,20}(?:-[a-z]{1,20}){1,4}):? "?(?<value>[\w.:/-]{1,100})"?$/,
	].map((pattern): LogRule => ({
		id: 'setting-value-unknown',
		pattern,
		counts: 'if-fatal',
		because: '{0} does not accept the value {1} in its configuration',
		unknownName: 'value',
		remedy: remedies.wrongValue,
	})),
	{
		id: 'setting-version-unknown',
		pattern: /no kind "(\w{1,80}Configuration|Policy|Config)" is registered for version "(?<value>[^"]{1,100})"/,
		counts: 'if-fatal',
		because: '{0} does not know the version {2} of {1}',
		remedy: withLint(command =>
			t('Set apiVersion in that file to a version that this release supports. `{0}` shows the line.', command),
		),
	},
	{
		id: 'kubeconfig-incomplete',
		pattern:
			/invalid configuration: \[?(no configuration has been provided|context was not found for specified context: [^\s,\]]+|no server found for cluster "[^"]*")/,
		counts: 'if-fatal',
		because: 'the kubeconfig of {0} is empty or incomplete: {1}',
		remedy: 'Check that the flag names the right file, and restore that file from a backup.',
	},
	{
		// The validation of Kubernetes. An object that the API server rejects is not a setting.
		id: 'setting-field-invalid',
		pattern:
			/^(?!.* is invalid: ).*?(?<![\w.[\]])([a-z][\w.[\]]{0,200}: (?:Invalid|Unsupported|Required|Duplicate) value\b.{0,300}|[a-z]{1,30}[A-Z]\w{1,60} must be .{1,200})/,
		counts: 'if-fatal',
		because: '{0} does not accept its configuration: {1}',
		remedy: remedies.correctFile,
	},
	{
		id: 'file-syntax',
		pattern: /\b(yaml: (?:line \d+|unmarshal errors): .{1,2000}|json: cannot unmarshal .{1,2000})/,
		counts: 'if-fatal',
		because: '{0} cannot parse its input: {1}',
		remedy: remedies.correctFile,
	},
];
