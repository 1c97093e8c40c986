import type { SurveyedNode } from '../../src/operations/certificates/survey.ts';

export const now = Date.parse('2027-01-01T00:00:00Z');

export const valid = {
	subject: 'CN=a',
	issuer: 'CN=kubernetes',
	names: [],
	notBefore: '2026-01-01T00:00:00Z',
	notAfter: '2028-01-01T00:00:00Z',
	serverAuth: true,
	clientAuth: true,
};

export const authority = { path: '/pki/ca.crt', certificate: valid, pair: 'matches', fingerprint: 'AB:AB' } as const;

/** A sound control-plane node whose API server is down, with other values. */
export function surveyedNode(name: string, changes: Partial<SurveyedNode> = {}): SurveyedNode {
	return {
		host: { name, destination: name, sudo: false },
		now,
		clockOffsetMs: 0,
		hostname: name,
		isRoot: true,
		role: 'control-plane',
		certificatesDir: '/etc/kubernetes/pki',
		missingTools: [],
		authorities: [authority],
		server: valid,
		kubelet: valid,
		nodeName: name,
		isReady: false,
		createdAt: undefined,
		urls: [],
		usersOfAdmin: [],
		graceSeconds: 30,
		...changes,
	};
}
