import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';

function say(sentence: string): string {
	return shellCommand([sentence]);
}

/**
 * A POSIX shell script that runs after a snapshot was saved in `folder`, with etcdctl set up by its variables. It deletes old
 * snapshots only if the member has the data of the majority, and its revision has never gone back. It must not contain `$$`,
 * which Kubernetes shortens in a command.
 *
 * `.checked` has an empty file for each snapshot of this job, and the last revision. Other snapshots are never deleted, because
 * no revision shows whether the member still has their data. `went-back` stays, because an emptied store catches up.
 */
export function pruneScript(folder: string, days: number, folderOnHost = folder): string {
	const wentBack = t(
		'The revision of etcd has gone back, so the member may have lost its data. If you restored or recreated the cluster on purpose, delete the folder {0}.',
		`${folderOnHost}/.checked`,
	);
	return String.raw`set -eu
cd ${folder}
refuse() { echo "$1" ${say(t('No snapshot was deleted.'))} >&2; exit 1; }
field() { sed -n "s/.*\"$1\":\([0-9]*\).*/\1/p"; }
mkdir -p .checked
newest=$(ls -t etcd-snapshot-*.db | head -n 1)
[ -s "$newest" ] || refuse ${say(t('The new snapshot is missing.'))}
touch ".checked/$newest"

# ${t('Prints the member ID, the revisions and the hash.')}
hash_at() {
  etcdctl endpoint status >/dev/null || return 0
  answer=$(etcdctl endpoint hashkv --rev="$1" --command-timeout=60s --write-out=json 2>&1) || {
    echo "$answer" >&2
    case $answer in *'required revision'*) echo 'unknown revision' ;; esac
    return 0
  }
  at=$1
  [ "$at" != 0 ] || at=$(echo "$answer" | field revision)
  echo "$(echo "$answer" | field member_id) $at $(echo "$answer" | field compact_revision) $(echo "$answer" | field hash)"
}

# ${t('Tries again, because a member can lag behind or be compacting.')}
for attempt in 1 2 3 4; do
  [ "$attempt" = 1 ] || sleep 3
  problem=${say(t('The member does not serve linearizable reads.'))}
  revision=$(etcdctl get health --keys-only --write-out=json | field revision)
  voters=$(etcdctl member list | grep -v ', true$') && [ -n "$revision" ] || continue
  if [ -e .checked/revision ] && [ "$revision" -lt "$(cat .checked/revision)" ]; then touch .checked/went-back; fi
  [ ! -e .checked/went-back ] || refuse ${say(wentBack)}
  echo "$revision" >.checked/next && mv .checked/next .checked/revision
  # ${t('etcd 3.4 can hash a compacted revision only as the latest one.')}
  [ "$attempt" != 2 ] || revision=0
  own=$(hash_at "$revision")
  hashes=$(
    echo "$own"
    for url in $(echo "$voters" | awk -F ', ' '{ sub(/,.*/, "", $5); print $5 }'); do
      (export ETCDCTL_ENDPOINTS="$url"; hash_at "$revision")
    done
  )
  echo "$hashes" | sort -u
  problem=${say(t('Too few members report a hash to compare the data.'))}
  [ -n "$own" ] && [ "$own" != 'unknown revision' ] || continue
  [ $(($(echo "$hashes" | sort -u | wc -l) * 2)) -gt "$(echo "$voters" | wc -l)" ] || continue
  problem=${say(t('The members have different data, so the new snapshot may be damaged. Run `quorum diagnose`.'))}
  [ "$(echo "$hashes" | cut -d ' ' -f 2- | sort -u | wc -l)" -eq 1 ] || continue
  for file in $(find . -maxdepth 1 -name 'etcd-snapshot-*.db' -mtime +${days}); do
    if [ -e ".checked/$file" ] && [ "$file" != "./$newest" ]; then rm "$file" ".checked/$file"; fi
  done
  exit 0
done
refuse "$problem"
`;
}
