import { apiAddress, apiIsReady } from '../renewal-scripts.ts';
import { pastCases } from './past-data.ts';

/**
 * The cases of `exactAnswerScript` that only plans ask. Manifests are searched only where root alone can write, and the program of
 * a unit is run for its version only if it is no script.
 */
export const planCases = String.raw`${pastCases}
member)
	put "$q" <"/proc/$p/cmdline"
	tr '\0' '\n' <"/proc/$p/environ" | grep '^ETCD_' | put "variables $p"
	readlink "/proc/$p/cwd" | put "directory $p"
	fd=$(ls -l "/proc/$p/fd" | sed -n -e 's/ (deleted)$//' -e 's,.* \([0-9][0-9]*\) -> .*/snap/db$,\1,p' | head -n 1)
	[ -z "$fd" ] || stat -L -c %d:%i "/proc/$p/fd/$fd" | put "database $p" ;;
inode) stat -L -c %d:%i "$p" | put "$q" ;;
entries) ls "$p" | put "$q" ;;
moved)
	export TZ=UTC
	stat -L -c %y "$p" | put "folder $p"
	find /etc/kubernetes /root "$p" -maxdepth 4 -name '*etcd*.y*ml*' -type f -exec ls -tc {} + | head -n 40 | while read -r f; do
		file moved "$f"
		stat -c %z "$f" | put "changed $f"
	done ;;
version) [ "$(head -c 2 "$p")" = '#!' ] || "$p" --version | put "$q" ;;
tool)
	has "$p" || exit 0
	case $p in etcdutl | etcdctl) ETCDCTL_API=3 "$p" version ;; *) echo yes ;; esac | put "$q" ;;
log)
	if [ "$p" = static-pod ]; then
		logs=$(ls -tr /var/log/pods/kube-system_etcd-*/etcd/*.log | tail -n 2)
		[ -z "$logs" ] || tail -q -n 100 $logs
	else timeout 3 journalctl -u "$p" -n 100 -o cat --no-pager; fi | tail -c 131072 | put "$q" ;;
api)
	${apiAddress}
	say "$q" "https://$api"
	(${apiIsReady}) >/dev/null || exit 0
	kubectl --kubeconfig=/etc/kubernetes/admin.conf --server="https://$api" --tls-server-name=kubernetes --request-timeout=5s \
		get namespace kube-system -o 'jsonpath={.metadata.creationTimestamp}' | put "ready $p" ;;`;
