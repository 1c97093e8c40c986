/** An account whose sudo wants a password. */
export interface SudoLogin {
	/** Stands for the user and the way to the host. */
	readonly key: string;
	readonly user: string;
	readonly host: string;
}

export interface HostKey {
	/** As `ssh` names it. It can be a jump host. */
	readonly host: string;
	readonly type: string;
	readonly fingerprint: string;
}

/** What a front end contributes to a login. Questions are missing if nobody can answer them. */
export interface LoginQuestions {
	/** A password that the user has already given. */
	recallPassword(login: SudoLogin): Promise<string | undefined>;
	/** Undefined if the user gives none. */
	readonly askPassword?: (login: SudoLogin, signal: AbortSignal) => Promise<string | undefined>;
	/** sudo has accepted it. */
	keepPassword(login: SudoLogin, password: string): void;
	/** sudo has refused it, so no host may get it again. */
	forgetPassword(password: string): Promise<void>;
	readonly askToTrust?: (key: HostKey, signal: AbortSignal) => Promise<boolean>;
}

let load = async (): Promise<LoginQuestions | undefined> => undefined;

/** Set once at startup. */
export function setLoginQuestions(loadQuestions: typeof load): void {
	load = loadQuestions;
}

export function loadLoginQuestions(): Promise<LoginQuestions | undefined> {
	return load();
}
