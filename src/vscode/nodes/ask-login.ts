import { t } from '../../base/localize.ts';
import { isUserName } from '../../net/ssh/ssh-host.ts';
import type { Login } from '../../operations/recovery/unread-options.ts';
import { askText, isLeft, type Text } from '../connection/steps.ts';
import { takeSteps, type Step } from '../connection/take-steps.ts';

type Draft = Readonly<Record<keyof Login, string>>;

/** Asks for the user and the port of ssh. `undefined` if the user cancels. */
export async function askLogin(title: string, before: Login = {}): Promise<Login | undefined> {
	const steps = [
		step('user', {
			prompt: t('SSH user: root, or a user with sudo. Leave empty to use your SSH configuration.'),
			problem: text => (text === '' || isUserName(text) ? undefined : t('Not a valid user name.')),
		}),
		step('port', {
			prompt: t('SSH port. Leave empty to use your SSH configuration.'),
			placeholder: '22',
			problem: text =>
				/^(?:[1-9]\d*)?$/.test(text) && Number(text) < 65_536 ? undefined : t('Enter a port from 1 to 65535.'),
		}),
	];
	const typed = await takeSteps(title, steps, { user: before.user ?? '', port: String(before.port ?? '') });
	return (
		typed && { ...(typed.user !== '' && { user: typed.user }), ...(typed.port !== '' && { port: Number(typed.port) }) }
	);
}

function step(field: keyof Login, text: Omit<Text, 'value'>): Step<Draft> {
	return {
		applies: () => true,
		async ask(draft, place) {
			const answer = await askText(place, { ...text, value: draft[field] });
			return isLeft(answer) ? answer : { ...draft, [field]: answer };
		},
	};
}
