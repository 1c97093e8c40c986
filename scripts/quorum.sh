#!/bin/sh
# Runs the command line from a checkout, for the GitHub Action and the pre-commit hook. Needs Node.js 26 or later.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
# The production build writes this file last.
[ -e "$root/dist/THIRD_PARTY_NOTICES.txt" ] || node "$root/scripts/prepare.mjs" >&2
exec node "$root/dist/cli.js" "$@"
