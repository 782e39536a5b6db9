#!/bin/sh
# Runs a sweep as a Slurm job array, with one shard per task, and merges the results:
#
#   tools/recipes/slurm.sh 64 /shared/out three-brokers --seeds 1..10000
#
# This runs 64 shards in a folder that all nodes share. The remaining arguments go to `odradek
# sweep`. Output and exit code match a local sweep. A preempted or killed task resumes its shard.
# Repeating the command resumes the sweep; a different command replaces the folder's contents.
# Pass sbatch options in SBATCH_* variables, such as SBATCH_PARTITION=short.
#SBATCH --requeue
#SBATCH --open-mode=append
set -eu

odradek=${ODRADEK:-odradek}
# The jobs run this script too. Slurm's variables cannot tell them from a caller in an allocation.
role=submit
case $1 in --as-shard | --as-merge) role=${1#--as-} && shift ;; esac
shards=$1
out=$2
shift 2

if [ "$role" = shard ]; then
  for _ in 1 2 3; do
    code=0
    "$odradek" sweep "$@" --quiet --replace --jobs "${SLURM_CPUS_PER_TASK:-1}" \
      --shard "$SLURM_ARRAY_TASK_ID/$shards" --out "$out/$SLURM_ARRAY_TASK_ID" || code=$?
    [ "$code" -gt 128 ] || break # Else it was killed.
  done
  # What it finds is a result, not a failure of the task.
  case $code in [0-3] | 70) ;; *) exit "$code" ;; esac
elif [ "$role" = merge ]; then
  set --
  for shard in $(seq "$shards"); do
    set -- "$@" "$out/$shard"
  done
  "$odradek" merge --out "$out/all" "$@" >"$out/result.txt"
else
  # What is to be run is written down first: results of another sweep are refused in the end.
  "$odradek" sweep "$@" --replace --plan --out "$out/all" >/dev/null
  rm -f "$out/result.txt" "$out/merge.log"
  tasks=$(sbatch --parsable --array="1-$shards" --output="$out/%a.log" \
    "$0" --as-shard "$shards" "$out" "$@")
  code=0
  sbatch --wait --dependency="afterany:$tasks" --output="$out/merge.log" \
    "$0" --as-merge "$shards" "$out" >/dev/null || code=$?
  cat "$out/merge.log" >&2 || code=74
  cat "$out/result.txt" || code=74
  exit "$code"
fi
