# Runs a sweep as a Kubernetes Indexed Job, with one shard per pod. Results are on a shared volume,
# so an evicted pod resumes its shard. A second job merges the shards. The Dockerfile in this folder
# builds the image.
#
#   tools/recipes/kubernetes.sh 8 nightly three-brokers --seeds 1..10000
#
# fills in the arguments, waits, and exits with the sweep's exit code. To run this file manually:
#
#   kubectl apply -f kubernetes.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/odradek-example
#   kubectl patch job odradek-example-result --patch '{"spec":{"suspend":false}}'
#   kubectl logs --follow job/odradek-example-result
#
# Jobs are immutable. Before another sweep, run `kubectl delete jobs -l app=odradek`.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: odradek-results
spec:
  # ReadWriteOnce needs all pods on one node; `podAffinity` below ensures that. With shared storage
  # (NFS, CephFS, EFS), set ReadWriteMany and storageClassName, and remove both `affinity` blocks.
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 1Gi }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: odradek-example
  labels: { app: odradek }
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimit: 100 # For evictions and lost nodes. A violation does not fail the pod.
  template:
    metadata:
      labels: { app: odradek }
    spec:
      restartPolicy: OnFailure
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: odradek } }
      containers:
        - name: shard
          image: odradek:0.6.0
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            # Indexes begin at 0, shards at 1.
            - >-
              shard=$((JOB_COMPLETION_INDEX + 1));
              odradek sweep "$@" --quiet --jobs 1 --replace
              --shard "$shard/$SHARDS" --out "/results/$SWEEP/$shard"
              || case $? in [0-3]|70) ;; *) exit 1 ;; esac
            - shard
          args: [three-brokers, --seeds, 1..10000]
          env: [{ name: SWEEP, value: example }, { name: SHARDS, value: "8" }]
          resources:
            requests: { cpu: 500m, memory: 512Mi }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: results, mountPath: /results }]
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: odradek-results }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: odradek-example-result
  labels: { app: odradek }
spec:
  suspend: true # Until the shards are done.
  backoffLimit: 0
  template:
    metadata:
      labels: { app: odradek }
    spec:
      restartPolicy: Never
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: odradek } }
      containers:
        - name: merge
          image: odradek:0.6.0
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            # Write the plan first, so that merge rejects results of another sweep.
            - >-
              odradek sweep "$@" --replace --plan --out "/results/$SWEEP/all" >/dev/null || exit;
              set --; for shard in $(seq "$SHARDS"); do set -- "$@" "/results/$SWEEP/$shard"; done;
              odradek merge --out "/results/$SWEEP/all" "$@"
            - merge
          args: [three-brokers, --seeds, 1..10000]
          env: [{ name: SWEEP, value: example }, { name: SHARDS, value: "8" }]
          resources:
            requests: { cpu: 500m, memory: 512Mi }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: results, mountPath: /results }]
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: odradek-results }
