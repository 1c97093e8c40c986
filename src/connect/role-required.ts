import { ExpectedError } from '../base/errors.ts';

/** A permission for the etcd pods is missing. Each front end offers the role in its own way. */
export class RoleRequired extends ExpectedError {
	/** YAML that grants the permission. */
	readonly role: string;

	constructor(message: string, role: string) {
		super(message);
		this.role = role;
	}
}
