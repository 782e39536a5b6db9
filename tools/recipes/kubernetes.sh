#!/bin/sh
# Runs a sharded sweep on Kubernetes and merges the results:
#
#   tools/recipes/kubernetes.sh 8 nightly three-brokers --seeds 1..10000
#
# This starts 8 pods and writes to the folder "nightly" on the volume. The remaining arguments go to
# `odradek sweep`; scenario files must be in the image. Output and exit code match a local sweep.
# Repeating the command resumes the sweep; a different command replaces the folder's contents.
# ODRADEK_IMAGE selects the image (default: odradek:0.6.0, built by the Dockerfile in this folder).
# The current kubectl context selects the cluster and namespace.
set -eu

here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
image=${ODRADEK_IMAGE:-odradek:0.6.0}
shards=$1
sweep=$2
shift 2
case $sweep in
  '' | *[!a-z0-9-]* | -* | *-)
    echo "kubernetes.sh: invalid sweep name \"$sweep\"; use a-z, 0-9 and inner hyphens" >&2
    exit 64
    ;;
esac

job=odradek-$sweep

# Quote the arguments for YAML and for the replacement in sed's s|||.
args=
for argument in "$@"; do
  quoted=$(printf '%s' "$argument" | sed 's/[\\"]/\\&/g; s/[\\&|]/\\&/g')
  args="$args${args:+, }\"$quoted\""
done
# Jobs are immutable and run only once, so delete the previous ones.
kubectl delete jobs "$job" "$job-result" --ignore-not-found --cascade=foreground >&2
sed -e "s|odradek-example|$job|; s|value: example|value: $sweep|" \
  -e "s|image: odradek:0.6.0|image: $image|; s|args: \[.*|args: [$args]|" \
  -e "s|value: \"8\"|value: \"$shards\"|; s/^  \(completions\|parallelism\): 8/  \1: $shards/" \
  "$here/kubernetes.yaml" | kubectl apply -f - >&2

# state JOB: Complete, Failed, or nothing yet.
state() {
  conditions=$(kubectl get job "$1" \
    -o 'jsonpath={.status.conditions[?(@.status=="True")].type}') || exit 74
  case " $conditions " in
    *' Complete '*) echo Complete ;;
    *' Failed '*) echo Failed ;;
  esac
}

# finish JOB: waits until it is over.
finish() {
  over=$(state "$1")
  while [ -z "$over" ]; do
    sleep "${ODRADEK_POLL:-5}"
    over=$(state "$1")
  done
}

finish "$job"
if [ "$over" = Failed ]; then
  kubectl logs --prefix --tail 20 "job/$job" >&2 || :
  echo "kubernetes.sh: the shards could not be run; see kubectl describe job/$job" >&2
  exit 74
fi
kubectl patch job "$job-result" --patch '{"spec":{"suspend":false}}' >&2
finish "$job-result"
kubectl logs "job/$job-result"
[ "$over" = Complete ] && exit
code=$(kubectl get pods -l "job-name=$job-result" \
  -o 'jsonpath={.items[0].status.containerStatuses[0].state.terminated.exitCode}')
exit "${code:-74}"
