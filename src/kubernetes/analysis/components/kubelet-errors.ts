/** Source: Kubernetes, pkg/kubelet/server/server.go */
export function isAuthorizationError(text: string): boolean {
	return text.includes('Authorization error (user=');
}
