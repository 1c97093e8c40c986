name: Quorum lint
description: Check kubeadm, etcd, Cluster API and other control plane files, and annotate the lines with problems
branding:
  icon: check-circle
  color: blue
inputs:
  paths:
    description: Files and folders, separated by spaces
    default: .
  exclude:
    description: Patterns of files and folders to leave out, separated by spaces
    default: ''
  fail-on:
    description: Fail if there are problems of this severity or higher (error, warning or never)
    default: error
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 26
        package-manager-cache: false
    - shell: bash
      env:
        LC_ALL: C
        ACTION: ${{ github.action_path }}
        PATHS: ${{ inputs.paths }}
        EXCLUDE: ${{ inputs.exclude }}
        FAIL_ON: ${{ inputs.fail-on }}
      run: |
        echo "::add-matcher::$ACTION/scripts/github-matcher.json"
        read -r -d '' -a paths <<< "$PATHS" || true
        read -r -d '' -a patterns <<< "$EXCLUDE" || true
        "$ACTION/scripts/quorum.sh" lint --allow-unrelated --fail-on "$FAIL_ON" "${patterns[@]/#/--exclude=}" -- "${paths[@]}"
