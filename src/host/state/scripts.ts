import { mountsScript } from '../data-directory.ts';
import { putFunction } from '../host-facts.ts';
import { accessCase } from './access.ts';
import { planCases } from './plan-cases.ts';
import { globCase } from './containerd.ts';
import { sqliteCase } from './sqlite.ts';
import { stampCases } from './stamps.ts';
import { membersCase } from './stored-members.ts';
import { timersScript } from './timers.ts';

/** Prints the names or paths of units that may start etcd. */
const listEtcdUnits = `systemctl list-units --all --plain --no-legend '*etcd*.service' | cut -d ' ' -f 1
grep -lsE '^ExecStart=[^ ]*/etcd( |$)' /etc/systemd/system/*.service /usr/lib/systemd/system/*.service /lib/systemd/system/*.service`;

/** The start of a program of awk, whose `send` adds a line to a value of `HostFacts`. */
const sending = String.raw`
function send(line) { gsub(/%/, "%25", line); gsub(/\t/, "%09", line); gsub(/\r/, "%0D", line); printf "%s%%0A", line }`;

/** Keeps the lines of a text, without private keys and logins in URLs. */
const filter = String.raw`${sending}
/-----BEGIN .*PRIVATE KEY/ { key = 120 }
key > 0 { key = /-----END / ? 0 : key - 1; match($0, /^[ \t]*/); send(substr($0, 1, RLENGTH) "(removed)"); next }
{ gsub(/:\/\/[^ "\/]*:[^ "]*@/, "://"); gsub(/https:\/\/[A-Za-z0-9._~%+=-]+@/, "https://"); gsub(/http:\/\/[A-Za-z0-9._~%+=-]+@/, "http://"); gsub(/LS0tLS1CRUdJTi[A-Za-z0-9+\/=]*/, "(removed)") }
{ send($0) }`;

/** Keeps only certificates. */
const certificateFilter = String.raw`${sending}
{ gsub(/\r/, "") }
/^-----BEGIN/ { on = /^-----BEGIN CERTIFICATE-----$/ }
on && /^(-----.*-----|[A-Za-z0-9+\/=]+)$/ { send($0) }
/^-----END/ { on = 0 }`;

/** Prints the first value of each of these fields of a kubeconfig, one in each line. */
const kubeconfigFields = String.raw`
BEGIN { count = split("server certificate-authority client-certificate client-key certificate-authority-data client-certificate-data client-key-data", names) }
{
	for (n = 1; n <= count; n++) {
		if (!(n in values) && sub("^[ -]*\"*" names[n] "\"*: *[\"\047]*", "")) { sub("[\"\047, \r].*", ""); values[n] = $0; next }
	}
}
END { for (n = 1; n <= count; n++) print values[n] }`;

/**
 * Answers one question. Arguments: the seconds that a client may wait, the kind of question, and its subject. Read-only.
 * A kubelet without an API server repeats some lines ten times a second, so of each kind only the first, the last ten, and
 * the 16th, 32nd, 64th … from the end are kept. These show how long it has gone on. Without SSL_CERT_FILE, each call of
 * `openssl x509` loads all CAs of the system, which takes nine tenths of its time. Most other time goes to starting programs.
 */
const answerScript = (isExact: boolean): string => String.raw`
${putFunction}
[ -z "$QUORUM_UNWRAPPED" ] || put() { printf '%s\t' "$1"; base64 -w 0; echo; }
exact=${isExact ? 'yes' : ''}; limit=$1; kind=$2; p=$3; q="$2 $3"
lines() { printf '%s\t:' "$1"; awk "$2"; echo :; }
clean() { lines "$1" '${filter}'; }
blocks() { lines "$1" '${certificateFilter}'; }
settings() { if [ -n "$exact" ]; then put "$1"; else clean "$1"; fi; }
has() { command -v "$1" >/dev/null; }
say() { case $2 in *[!\ -~]* | *%*) printf '%s\n' "$2" | put "$1" ;; *) printf '%s\t:%s%%0A:\n' "$1" "$2" ;; esac; }
denied() { printf 'denied %s\t\n' "$1"; }
modified() { printf 'modified %s\t' "$1"; stat -L -c :%Y%%0A: "$1" || echo; }
nearest() {
	d=$1
	while [ ! -e "$d" ] && [ "$d" != . ]; do case $d in ?*/*) d=${'$'}{d%/*} ;; /?*) d=/ ;; *) d=. ;; esac; done
}
hidden() {
	nearest "$1"
	[ "$d" != "$1" ] && [ -d "$d" ] && [ ! -x "$d" ]
}
readable() {
	if [ -e "$1" ]; then [ -r "$1" ] && return; denied "$1"; elif hidden "$1"; then denied "$1"; fi
	return 1
}
file() {
	readable "$2" && [ -f "$2" ] || return 0
	[ -z "$exact" ] || head -c 1048576 "$2" >/dev/null || { denied "$2"; return; }
	head -c 1048576 "$2" | settings "$1 $2"
	modified "$2"
}
certificate() {
	readable "$1" && [ -f "$1" ] || return 0
	head -c 1048576 <"$1" | blocks "certificate $1"
	modified "$1"
}
certified() { SSL_CERT_FILE=/dev/null openssl x509 -pubkey -noout; }
public() { openssl pkey -pubout -passin pass:; }
compare() { if [ -z "$1" ] || ! has openssl; then echo unknown; elif [ "$1" = "$2" ]; then echo matches; else echo differs; fi; }
ending() { tail -n "$1" | tail -c 262144 | clean "$2"; }
thinned() { awk '{ all[NR] = $0; gsub(/[0-9a-f]+/, ""); key[NR] = $0; left[$0]++ } END { for (n = 1; n <= NR; n++) { k = left[key[n]]--; while (k > 16 && k % 2 == 0) k /= 2; if (!seen[key[n]]++ || left[key[n]] < 10 || k == 16) print all[n] } }'; }
silent() { [ -d /run/systemd/system ] && ! systemctl show -p Version >/dev/null; }
unitfiles() {
	for d in /etc /usr/local/lib /usr/lib /lib; do
		[ -f "$d/systemd/system/$p" ] || continue
		for f in "$d/systemd/system/$p" /usr/lib/systemd/system/"$p".d/*.conf /etc/systemd/system/"$p".d/*.conf; do
			[ ! -f "$f" ] || { printf '\n# %s\n' "$f"; cat "$f"; }
		done
		return 0
	done
	return 1
}
case $kind in
${stampCases}
${sqliteCase}
${globCase}
${membersCase}
${accessCase}
${isExact ? planCases : ''}
survey)
	say hostname "$(uname -n)"
	say user "$(id -u)"
	say now "$(date +%s.%N)"
	say boot "$(grep '^btime' /proc/stat)"
	cat /proc/[0-9]*/stat | put processes
	has systemctl && {
		${listEtcdUnits}
		ls /etc/systemd/system/k3s*.service
	} | sed 's,.*/,,' | grep -v '@\.service$' | sort -u | if [ -n "$exact" ]; then cat; else head -n 20; fi | put units
	[ "$p" = host ] || exit 0
	put bootid </proc/sys/kernel/random/boot_id
	${timersScript}
	put memory </proc/meminfo
	{ grep -c '^cpu[0-9]' /proc/stat; cat /proc/loadavg /proc/pressure/cpu; } | put cpu
	put swaps </proc/swaps
	cut -d ' ' -f 1-4 /proc/mounts | grep -v '^overlay /.' | put mounts
	out=$(ip -o addr) && say addresses "$out"
	out=$(ip -4 route) && printf '%s\n' "$out" | awk '$1 ~ "^[a-z]|/"' | head -n 6001 | put routes
	out=$(ss -ltnp) && say listeners "$out"
	out=$(dmesg) && printf '%s\n' "$out" | grep 'Killed process' | tail -n 100 | put kills ;;
service)
	has systemctl || exit 0
	unit=$(systemctl cat -- "$p") || { [ -z "$exact" ] && unit=$(unitfiles) && silent; } || exit 0
	printf '%s\n' "$unit" | settings "$q"
	{
		echo "Active=$(systemctl is-active -- "$p")"
		echo "Enabled=$(systemctl is-enabled -- "$p")"
		systemctl show -p Result -p ExecMainStatus -p NRestarts -p MainPID -- "$p"
	} | put "state $p" ;;
process)
	tr '\0' '\n' <"/proc/$p/cmdline" | settings "$q"
	[ ! -e "/proc/$p/ns/net" ] || [ "/proc/$p/ns/net" -ef /proc/self/ns/net ] || say "nested $p" yes ;;
descriptors) [ ! -r "/proc/$p/fd" ] || { ls "/proc/$p/fd" | wc -l; grep 'open files' "/proc/$p/limits"; } | put "$q" ;;
pod) grep -lF "pod$p" /proc/[0-9]*/cgroup | cut -d / -f 3 | put "$q" ;;
folder)
	readable "$p" || exit 0
	[ -z "$exact" ] || [ ! -d "$p" ] || ls "$p" >/dev/null || denied "$p"
	if [ -d "$p" ]; then for f in "$p"/*; do file file "$f"; done; else file file "$p"; fi ;;
config | environment | file) file "$kind" "$p" ;;
found)
	if [ -d "$p" ]; then r=folder; elif [ -f "$p" ]; then r=empty-file; [ ! -s "$p" ] || r=file
	elif [ -e "$p" ]; then r=other; elif hidden "$p"; then r=unknown; else r=nothing; fi
	say "$q" $r ;;
pki)
	readable "$p" || exit 0
	for d in "$p"/*; do [ ! -d "$d" ] || readable "$d"; done
	ls -d "$p"/*.crt "$p"/*/*.crt "$p"/*-current.pem | grep -vE '/temporary-certs/|\.nochain\.crt$' | head -n 100 | put "$q" ;;
resolved) readlink -f "$p" | put "$q" ;;
certificate) certificate "$p" ;;
pair)
	c=${'$'}{p%%|*}; k=${'$'}{p#*|}
	if [ -f "$k" ] && [ -r "$k" ]; then r=$(compare "$(certified <"$c")" "$(public <"$k")")
	elif [ -e "$k" ] || hidden "$k"; then r=unknown; else r=missing; fi
	say "$q" $r ;;
kubeconfig)
	readable "$p" && [ -f "$p" ] || exit 0
	awk '${kubeconfigFields}' <"$p" | {
		read -r server; read -r authority; read -r cert; read -r key; read -r trusted; read -r own; read -r secret
		printf '%s\n' "server=$server" "certificate-authority=$authority" "client-certificate=$cert" "client-key=$key" | clean "$q"
		modified "$p"
		echo "$trusted" | base64 -d | blocks "authority $p"
		[ -n "$own" ] || exit 0
		own=$(echo "$own" | base64 -d)
		printf '%s\n' "$own" | blocks "embedded $p"
		[ -z "$secret" ] || say "paired $p" "$(compare "$(printf '%s\n' "$own" | certified)" "$(echo "$secret" | base64 -d | public)")"
	} ;;
podlog)
	readable /var/log/pods || exit 0
	f=$(ls -td /var/log/pods/"$p"_*/*/*.log | head -n 1)
	[ -n "$f" ] || { for d in /var/log/pods/"$p"_*; do readable "$d"; done; exit 0; }
	d=${'$'}{f%/*}; n=$(ls "$d" | sed -n 's/^\([0-9]*\)\.log$/\1/p' | sort -n | tail -n 1); f=$d/$n.log
	readable "$f" || exit 0
	say "$q" "$f"
	modified "$f"
	for g in $(ls -tr "$d" | grep -E '^[0-9]+\.log$' | tail -n 10); do
		head -c 40 "$d/$g" | { read -r first _; printf '%s ' "$first"; }
		stat -L -c %Y "$d/$g" || echo
	done | put "runs $f"
	ending 300 "lines $f" <"$f"
	[ ! -f "$d/$((n - 1)).log" ] || ending 300 "previous $f" <"$d/$((n - 1)).log" ;;
journal)
	case $p in
	/*) out= path=$p ;;
	*) out=$(journalctl -q -u "$p" -n 6000 -o short-iso-precise --no-pager) f="journalctl -u $p" path=/var/log/$p.log ;;
	esac
	if [ -z "$out" ]; then
		f=$path
		readable "$f" || exit 0
		out=$(tail -n 6000 "$f")
		modified "$f"
	fi
	say "$q" "$f"
	printf '%s\n' "$out" | thinned | ending 500 "lines $f" ;;
data)
	if hidden "$p/member/wal/x"; then denied "$p"; fi
	readlink -f "$p" | put "resolved $p"
	{
		[ ! -d "$p" ] || echo exists=yes
		echo "bytes=$(stat -L -c %s "$p/member/snap/db")"
		echo "wal=$(ls "$p/member/wal" | grep -c '\.wal$')"
		echo "created=$(stat -L -c %W "$p/member")"
		echo "written=$(stat -L -c %Y "$p/member/snap/db" "$p"/member/wal/*.wal | sort -n | tail -n 1)"
		echo "snapshots=$(cd "$p" && stat -c %n:%s quorum-snapshot-* | head -n 100 | tr '\n' /)"
	} | put "$q" ;;
mounting) ${mountsScript} ;;
disk)
	nearest "$p"
	out=$(df -Pk "$d") && { echo "$out" | tail -n 1; df -Pi "$d" | tail -n 1; } | put "$q" ;;
clock) timedatectl show -p NTPSynchronized | put "$q" ;;
resolve) has getent && getent ahosts "$p" | put "$q" ;;
health)
	if has curl; then { curl -q -gksS --noproxy '*' -m "$limit" -w '\nstatus=%{http_code}\n' --url "$p" 2>&1; echo "exit=$?"; } | tail -c 16384 | put "$q"
	elif has wget; then { no_proxy='*' http_proxy= https_proxy= timeout "$limit" wget -S -O - --no-check-certificate "$p" 2>&1; echo "exit=$?"; } | tail -c 16384 | put "$q"; fi ;;
cri)
	[ -S "$p" ] || exit 0
	[ -w "$p" ] || { denied "$p"; exit 0; }
	if has crictl; then
		out=$(timeout "$limit" crictl -r "unix://$p" -i "unix://$p" -t "$limit"s images -o json 2>&1); code=$?
		[ $code != 0 ] || printf '%s\n' "$out" | grep -oE '"[^" ]+[:@][^" ]+"' | tr -d '"' | put "images $p"
		[ $code != 0 ] || out='crictl cri ok'
	elif has ctr && [ "$(basename "$p")" = containerd.sock ]; then
		out=$(timeout "$limit" ctr -a "$p" plugins ls 2>&1); code=$?
		[ $code != 0 ] || { out=$(echo "$out" | grep -w cri); list=$(ctr -a "$p" -n k8s.io images ls -q) && say "images $p" "$list"; }
	else exit 0; fi
	printf '%s\n%s\n' "$code" "$out" | clean "$q" ;;
esac
exit 0
`;

export const stateAnswerScript = answerScript(false);

/**
 * For plans: files, units and flags stay unchanged, and a file is `denied` after any error. Only systemd itself is asked for a
 * unit, because its files do not show what is loaded.
 */
export const exactAnswerScript = answerScript(true);

/**
 * Each step of the pipeline prints its answer when the step before it has ended, so lines do not mix and no file is needed. TERM
 * ends the answers that still run, and the steps outlive it.
 */
const answerAll = String.raw`
step() {
	trap : TERM
	out=$(answer "$limit" "${'$'}{1%% *}" "${'$'}{1#* }" </dev/null 3>&-) || late=yes
	trap "" TERM
	read -r _
	printf "%s\nasked %s\t\n" "$out" "$1" >&3
	[ -z "$late" ] || printf "late %s\t\n" "$1" >&3
}
limit=$1 late= pipeline=: n=0; shift
while [ $n -lt $# ]; do n=$((n + 1)); pipeline="$pipeline | step \"${'\\$'}{$n}\""; done
trap "trap : TERM; kill -TERM -$$" TERM
eval "$pipeline &"
wait; wait`;

/**
 * Answers questions in parallel, within one time limit. Arguments: `stateAnswerScript`, the limit in seconds, and the questions.
 * The `timeout` of BusyBox signals only its child, which therefore has a process group of its own.
 */
export const stateScript = String.raw`
export LC_ALL=C
for tool in timeout setsid; do command -v $tool >/dev/null || { echo "$tool: not found" >&2; exit 127; }; done
script=$1; limit=$2; shift 2
export QUORUM_UNWRAPPED="$(echo | base64 -w 0 2>/dev/null)"
timeout $((limit + 1)) setsid sh -c "answer() { $script }"'${answerAll}' sh "$limit" "$@" 3>&1 2>/dev/null
exit 0
`;
