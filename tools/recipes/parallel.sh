#!/bin/sh
# Runs a sharded sweep with GNU parallel and merges the results:
#
#   tools/recipes/parallel.sh 8 out three-brokers --seeds 1..10000
#
# This runs 8 shards, one at a time per machine, on all cores. The arguments after the folder go to
# `odradek sweep`. Repeating the command resumes the sweep; a different command replaces the
# folder's contents. PARALLEL="--sshlogin a,b --workdir ." uses machines that share the folder.
set -eu

odradek=${ODRADEK:-odradek}
shards=$1
out=$2
shift 2

# What is to be run is written down first, so that results of another sweep are refused in the end.
"$odradek" sweep "$@" --replace --plan --out "$out/all" >/dev/null

# What a shard finds is in its folder, and only the whole is judged: 0 to 3 and 70 are results. One
# that was killed is started again, and goes on where it was.
# shellcheck disable=SC2016  # The shell that parallel starts expands it.
seq "$shards" | parallel -q --jobs 1 --retries 3 --halt never --joblog "$out.joblog" \
  sh -c '"$@" >/dev/null || case $? in [0-3] | 70) ;; *) exit 1 ;; esac' sh \
  "$odradek" sweep "$@" --quiet --replace --shard "{}/$shards" --out "$out/{}" || true
set --
for shard in $(seq "$shards"); do
  set -- "$@" "$out/$shard"
done
"$odradek" merge --out "$out/all" "$@"
