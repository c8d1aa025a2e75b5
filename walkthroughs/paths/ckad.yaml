title: CKAD
summary: The exam for application developers.
note: then timed mock exams
exam: ckad
stages:
  - title: Basics
    rows:
      - { lesson: what-a-cluster-is }
      - { lesson: first-pod }
      - { lesson: desired-state }
      - { lesson: deployments, drill: shop-does-not-start, task: roll-back }
      - { lesson: services, drill: service-refuses, task: service-without-answer }
  - title: Daily work
    rows:
      - { lesson: fast-kubectl, task: read-kubeconfig }
      - { lesson: vi }
      - { lesson: configmaps-and-secrets, task: move-password }
      - { lesson: probes, drill: running-but-not-ready, task: add-probes }
      - { lesson: debugging, drill: database-restarts, task: crash-message }
  - title: Resources
    rows:
      - { lesson: scheduling, drill: report-is-pending }
      - { lesson: requests-and-limits, drill: worker-dies-silently, task: guaranteed-pods }
      - { lesson: namespaces-and-quota, drill: deployment-has-no-pods, task: too-few-pods }
      - { lesson: autoscaling, drill: autoscaler-is-blind }
  - title: Storage
    rows:
      - { lesson: volumes, drill: notes-are-lost, task: keep-the-data }
      - { lesson: persistent-volumes, drill: wiki-waits-for-disk, task: static-volume }
      - { lesson: files-in-pods, drill: mailer-has-config-error, task: scratch-volumes }
  - title: Workloads
    rows:
      - { lesson: sidecars, drill: app-stays-in-init, task: init-page }
      - { lesson: jobs, drill: cleanup-never-runs, task: nightly-job }
      - { lesson: daemonsets, task: agent-on-every-node }
      - { lesson: statefulsets, task: stateful-set }
  - title: Network
    rows:
      - { lesson: dns, drill: api-refuses, task: full-service-names }
      - { lesson: load-balancers, task: load-balancer }
      - { lesson: ingress, drill: shop-is-not-found, task: ingress-paths }
      - { lesson: network-policy, drill: database-times-out, task: allow-one-client }
  - title: Access
    rows:
      - { lesson: rbac, drill: pipeline-is-forbidden, task: role-for-pipeline }
      - { lesson: users-and-certificates, task: user-certificate }
      - { lesson: security-contexts, drill: hardened-app-crashes, task: harden-container }
      - { lesson: admission, drill: pods-are-not-admitted, task: restricted-namespace }
  - title: Packages
    rows:
      - { lesson: images, task: private-image }
      - { lesson: helm, task: helm-upgrade }
      - { lesson: kustomize, task: kustomize-overlay }
      - { lesson: custom-resources, task: explore-resources }
      - { lesson: controller, task: install-operator }
      - { lesson: real-cluster }
