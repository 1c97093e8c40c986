/** Scripts and templates that write a kubeadm file of v1beta3. A shell script leaves its result in `k.yaml`. */

export const config = [
	'apiVersion: kubeadm.k8s.io/v1beta3',
	'kind: ClusterConfiguration',
	'kubernetesVersion: v1.36.1',
	'apiServer:',
	'  extraArgs:',
	'    audit-log-maxage: "30"',
	'',
].join('\n');

const indent = (text: string, margin: string): string => text.replace(/^(?=.)/gm, margin);
const write = (more = '', opener = 'cat > k.yaml <<EOF'): string => `${opener}\n${config}${more}EOF\n`;
const edit = `'s/audit-log-maxage: .*/audit-log-maxage: "90"/'`;
const line = `'    profiling: "false"'`;
const task = `- name: Write k.yaml\n  copy:\n    content: |\n${indent(config, '      ')}    dest: "{{ folder }}/k.yaml"\n`;
const cloudInit = `#cloud-config\nwrite_files:\n- path: /k.yaml\n  content: |\n${indent(config, '    ')}`;
const locals = `locals {\n  config = <<-EOT\n${indent(config, '    ')}  EOT\n}\n`;
const localFile = (content: string): string =>
	`resource "local_file" "a" {\n  content  = ${content}\n  filename = "k.yaml"\n}\n`;

/** Nothing changes their text, so a migration has one result. */
export const certain: Readonly<Record<string, string>> = {
	'plain.sh': write(),
	'quoted.sh': write('', `cat <<'EOF' >"./k.yaml"`),
	'tee.sh': write('', 'cat <<EOF | tee k.yaml >/dev/null'),
	'continued.sh': write('', 'cat \\\n  > k.yaml <<EOF'),
	'value.sh': `LEVEL=2\n${write('    v: "$LEVEL"\n')}`,
	'variable.sh': `F="$PWD/k.yaml"\n${write('', 'cat > "${F}" <<EOF')}chmod 600 "$F"\necho "Wrote $F"\n[ -f "$F" ] && cat "$F"\n`,
	'other-files.sh': `LOG=a.log\necho swap >> fstab\nsed -i '/swap/d' fstab\n${write()}echo done >> "$LOG"\n# sed -i s/a/b/ k.yaml\n`,
	'branches.sh': `if true; then\n${write()}else\n${write()}fi\n`,
	'copied.sh': `${write('', 'cat > first.yaml <<EOF')}cp first.yaml k.yaml\n`,
	'init.bash': `${write()}sudo kubeadm init \\\n  --config=k.yaml | tee -a init.log\nrm -f k.yaml\n`,
	'stdin.bash': write('', 'kubeadm init --config /dev/stdin <<EOF'),
	'tasks.yml': `${task}- lineinfile:\n    path: /etc/hosts\n    line: a\n- command: kubeadm init --config {{ folder }}/k.yaml\n`,
	'shell.yml': `- shell: |\n${indent(`${write()}kubeadm init --config k.yaml\n`, '    ')}`,
	'user-data': `${cloudInit}- path: /etc/hosts\n  append: true\n  content: a\nruncmd:\n- [kubeadm, init, --config, /k.yaml]\n`,
	'locals.tf': locals + localFile('local.config'),
	'file.tf': localFile(`<<-EOT\n${indent(config, '    ')}  EOT`),
	'user-data.tf': `resource "a" "b" {\n  user_data = <<-END\n${indent(write(), '    ')}  END\n}\n`,
	'value.j2': `${config}    v: "{{ level }}"\n  certSANs:\n    - {{ address }}\n`,
	'config-map.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  ClusterConfiguration: |\n${indent(config, '    ')}`,
};

/** Something else completes or edits their text. */
export const changed: Readonly<Record<string, string>> = {
	'sed.sh': `${write()}sed -i ${edit} k.yaml\n`,
	'sed-variable.sh': `D=.\nF=$D/k.yaml\n${write('', 'cat > $F <<EOF')}true && sed -i ${edit} ./k.yaml\n`,
	'sed-function.sh': `change() { sed -i ${edit} k.yaml; }\n${write()}change\n`,
	'sed-pipe.sh': write('', `cat <<EOF | sed ${edit} > k.yaml`),
	'sed-filter.sh': `${write('', 'cat > first <<EOF')}sed ${edit} < first > k.yaml\n`,
	'sed-copy.sh': `${write('', 'cat > first <<EOF')}mv first k.yaml\nsed -i \\\n  ${edit} \\\n  k.yaml\n`,
	'sed-pattern.sh': `${write()}sed -i ${edit} *.yaml\n`,
	'echo.sh': `F=k.yaml\n${write('', 'cat > $F <<EOF')}echo ${line} >> $F\n`,
	'tee.sh': `${write()}echo ${line} | tee -a k.yaml\n`,
	'second.sh': `OUT=\${1:-k.yaml}\n${write('', 'cat > "$OUT" <<EOF')}cat >> "$OUT" <<EOF\nscheduler:\n  extraArgs:\n    v: "2"\nEOF\n`,
	'variable.sh': `MORE=${line}\n${write('$MORE\n')}`,
	'indented.sh': `MORE='v: "2"'\n${write('    $MORE\n')}`,
	'optional.sh': `ID=a\n${write('    ${ID:+oidc-client-id: $ID}\n')}`,
	'backticks.sh': write('    `echo v: a`\n'),
	'command.sh': write('$(echo scheduler: {extraArgs: {v: a}})\n'),
	'comment.sh': `OFF=\n${write('    ${OFF}profiling: "false"\n')}`,
	'long-value.sh': `LEVEL='a\n    profiling: "false"'\n${write('    v: $LEVEL\n')}`,
	'document.sh': `MORE=\n${write('---\n${MORE}\n')}`,
	'yq.bash': `${write()}yq -i '.apiServer.extraArgs.v = "2"' k.yaml\n`,
	'lineinfile.yml': `${task}- lineinfile:\n    path: "{{ folder }}/k.yaml"\n    line: ${line}\n`,
	'replace.yml': `${task}- ansible.builtin.replace:\n    regexp: 'maxage: .*'\n    path: /etc/k.yaml\n`,
	'short.yml': `${task}- lineinfile: path=/etc/k.yaml line=a\n`,
	'runcmd.yml': `${cloudInit}runcmd:\n- sed -i ${edit} /k.yaml\n`,
	'append.yml': `${cloudInit}- path: /k.yaml\n  content: ${line}\n  append: true\n`,
	'replace.tf': locals + localFile('replace(local.config, "maxage: ", "maxage: 1")'),
	'more.j2': `${config}    {{ more }}\n`,
	'yaml.j2': `${config}    {{ extra | to_nice_yaml | indent(4) }}\n`,
	'include.j2': `${config}{% include "more.j2" %}\n`,
	'more.tftpl': `${config}    \${indent(4, yamlencode(more))}\n`,
	'more.erb': `${config}    <%= @more %>\n`,
	'chart.yaml': `${config}    {{- toYaml .Values.more | nindent 4 }}\n`,
	'config-map.yaml': `${certain['config-map.yaml']}        {{- toYaml .Values.more | nindent 8 }}\n`,
};

/** Their text goes where it cannot be followed, or depends on a condition. */
export const doubtful: Readonly<Record<string, string>> = {
	'captured.sh': `X=$(cat <<EOF\n${config}EOF\n)\nprintf '%s\\n%s\\n' "$X" ${line} > k.yaml\n`,
	'function.sh': `first() {\n${write('', 'cat <<EOF')}}\n{ first; echo ${line}; } > k.yaml\n`,
	'parameter.sh': `put() {\n${write('', 'cat > "$1" <<EOF')}}\nput k.yaml\nsed -i ${edit} k.yaml\n`,
	'loop.sh': `${write()}for f in $(ls); do sed -i ${edit} "$f"; done\n`,
	'several.sh': `${write()}sed -i ${edit} "$1" other.conf 2>/dev/null\n`,
	'find.sh': `${write()}find . -name 'k.y*' -exec sed -i ${edit} {} +\n`,
	'joined.sh': `${write('', 'cat > first <<EOF')}echo ${line} > second\ncat first second > k.yaml\n`,
	'program.bash': `${write()}python3 adjust.py k.yaml\n`,
	'read.bash': write('', `read -r -d '' CONFIG <<EOF`),
	'joined.tf': locals + localFile('"${local.config}${var.more}"'),
	'variable.yml': `kubeadm_config: |\n${indent(config, '  ')}`,
	'fields.yml': `kubeadm_config:\n${indent(config, '  ')}`,
	'condition.j2': `${config}{% if a %}\nscheduler:\n  extraArgs:\n    v: "2"\n{% endif %}\n`,
	'loop.j2': `${config}{% for k, v in more.items() %}\n    {{ k }}: "{{ v }}"\n{% endfor %}\n`,
	'whole.j2': `{% if first %}\n${config}{% endif %}\n`,
	'program.py': `config = """\n${config}"""\nwrite(config)\n`,
};
