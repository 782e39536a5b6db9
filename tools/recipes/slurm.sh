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
shards=$1
out=$2
shift 2

if [ -n "${SLURM_ARRAY_TASK_ID:-}" ]; then
  for _ in 1 2 3; do
    code=0
    "$odradek" sweep "$@" --quiet --replace --jobs "${SLURM_CPUS_PER_TASK:-1}" \
      --shard "$SLURM_ARRAY_TASK_ID/$shards" --out "$out/$SLURM_ARRAY_TASK_ID" || code=$?
    [ "$code" -gt 128 ] || break # Else it was killed.
  done
  # What it finds is a result, not a failure of the task.
  case $code in [0-3] | 70) ;; *) exit "$code" ;; esac
elif [ -n "${SLURM_JOB_ID:-}" ]; then
  set --
  for shard in $(seq "$shards"); do
    set -- "$@" "$out/$shard"
  done
  "$odradek" merge --out "$out/all" "$@" >"$out/result.txt"
else
  # What is to be run is written down first: results of another sweep are refused in the end.
  "$odradek" sweep "$@" --replace --plan --out "$out/all" >/dev/null
  rm -f "$out/result.txt" "$out/merge.log"
  tasks=$(sbatch --parsable --array="1-$shards" --output="$out/%a.log" "$0" "$shards" "$out" "$@")
  code=0
  sbatch --wait --dependency="afterany:$tasks" --output="$out/merge.log" "$0" "$shards" "$out" \
    >/dev/null || code=$?
  cat "$out/merge.log" >&2 || code=74
  cat "$out/result.txt" || code=74
  exit "$code"
fi
