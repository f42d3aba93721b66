# A hundred pods share a hunt: kubectl apply -f hunt.yaml. See README.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: hunt-redis
spec:
  completionMode: Indexed # Gives each pod its number, from 0.
  completions: 100
  parallelism: 20
  backoffLimitPerIndex: 1
  maxFailedIndexes: 5
  podFailurePolicy:
    rules:
      - action: Ignore # An eviction is no failure: the part starts again, and resumes its hunt.
        onPodConditions: [{type: DisruptionTarget}]
      - action: FailJob # Bad arguments are bad for every part.
        onExitCodes: {operator: In, values: [254]}
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false # The tested database gets no access to Kubernetes' API.
      terminationGracePeriodSeconds: 120 # To stop the clusters and write the report.
      containers:
        - name: hunt
          image: registry.example/ariadne-hunt:1
          # For a crash test: ["100", crash-test, --target, redis, --time-limit, "3600"]
          args: ["100", hunt, --target, redis, --hours, "8", --clusters, "2"]
          resources:
            requests: {cpu: "2", memory: 6Gi}
            limits: {memory: 6Gi}
          securityContext:
            privileged: true # For network namespaces, and the FUSE disk of power and disk faults.
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: hunt-results # One that all pods can write.
