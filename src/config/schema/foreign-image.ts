import { scalarOf } from '../analysis/config-tree.ts';
import type { Component } from './settings.ts';

/** Images of Kubernetes and its distributions that contain several components. */
const sharedImages = ['hyperkube', 'kubernetes', 'k3s', 'rke2'];

/**
 * The name of the image that starts a component, without registry and tag, if it is not the component's own. Its tag is
 * then no version of the component, and its program can be another one with the same name.
 */
export function findForeignImage({ name, versionSite }: Pick<Component, 'name' | 'versionSite'>): string | undefined {
	const [reference = ''] = versionSite?.path.at(-1) === 'image' ? (scalarOf(versionSite)?.text ?? '').split('@') : [];
	const [image = ''] = (reference.split('/').at(-1) ?? '').split(':');
	const isOwn = [name, name.replace(/^kube-/, ''), ...sharedImages].some(each => image.includes(each));
	return image === '' || isOwn ? undefined : image;
}
