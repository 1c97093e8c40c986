import assert from 'node:assert/strict';
import { shortNameOf } from '../../../../src/kubernetes/client/kubeconfig/contexts.ts';

describe('A context is shown with', () => {
	const names = [
		['arn:aws:eks:eu-west-1:123456789012:cluster/shop-prod', 'shop-prod'],
		['gke_my-project_europe-west1-b_shop_prod', 'shop_prod'],
		['kubernetes-admin@kubernetes', 'kubernetes-admin@kubernetes'],
		['default/api-example-com:6443/admin', 'default/api-example-com:6443/admin'],
	] as const;
	for (const [context, short] of names) {
		it(`the name ${short} for ${context}`, () => assert.equal(shortNameOf(context), short));
	}
});
