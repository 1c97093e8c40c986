import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { Permission } from './shapes/permission-shape.ts';

export type { Permission } from './shapes/permission-shape.ts';

/** The user does not have the required permission. */
export class PermissionError extends ExpectedError {
	readonly permission: Permission;

	constructor(permission: Permission, isNamespaced = false) {
		super(inWords(permission, isNamespaced));
		this.permission = permission;
	}
}

/** `create, get pods/portforward in kube-system` */
function inWords(permission: Permission, isNamespaced: boolean): string {
	const verbs = permission.verbs.join(', ');
	if ('page' in permission) {
		return t('Requires permission to {0} {1}.', verbs, permission.page);
	}
	const { group, resource, namespace } = permission;
	const [plural = '', subresource] = resource.split('/');
	const what = [`${plural}${group === '' ? '' : `.${group}`}`, subresource]
		.filter(part => part !== undefined)
		.join('/');
	if (namespace !== undefined) {
		return t('Requires permission to {0} {1} in {2}.', verbs, what, namespace);
	}
	return isNamespaced
		? t('Requires permission to {0} {1} in all namespaces.', verbs, what)
		: t('Requires permission to {0} {1}.', verbs, what);
}
