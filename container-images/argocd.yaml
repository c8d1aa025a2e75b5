# All programs of Argo CD. The application controller syncs Applications; the others only answer probes.
image: quay.io/argoproj/argocd
aliases: [argoproj/argocd]
sizeMB: 190
# Each program uses different ports. The manifests declare all of them except the notifications controller's.
healthPorts: [9001]
healthPaths:
  - { port: 9001, paths: [/metrics] }
startTime: 500ms
memory: 30Mi
user: "999:999"
assumedPages: true
page: |
  kubelab simulates Argo CD without its web pages and its API. Use kubectl on Applications.
operator:
  name: argocd
  simulated: >-
    Repositories are a few built-in ones, and ConfigMaps with the annotation kubelab/git-url. Plain manifests and Kustomize work. Helm charts,
    hooks and the limits of projects are not simulated.
  data:
    # The Git repositories of the simulated internet, by their address without scheme.
    repositories:
      github.com/argoproj/argocd-example-apps:
        guestbook/guestbook-ui.yaml: &guestbook |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: guestbook-ui }
          spec:
            replicas: 1
            selector: { matchLabels: { app: guestbook-ui } }
            template:
              metadata: { labels: { app: guestbook-ui } }
              spec:
                containers:
                  - { name: guestbook-ui, image: "gcr.io/google-samples/gb-frontend:v5", ports: [{ containerPort: 80 }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: guestbook-ui }
          spec: { selector: { app: guestbook-ui }, ports: [{ port: 80, targetPort: 80 }] }
        kustomize-guestbook/kustomization.yaml: |
          namePrefix: kustomize-
          resources: [guestbook-ui.yaml]
        kustomize-guestbook/guestbook-ui.yaml: *guestbook
        helm-guestbook/Chart.yaml: ""
      github.com/stefanprodan/podinfo:
        kustomize/kustomization.yaml: |
          resources: [podinfo.yaml]
        kustomize/podinfo.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: podinfo }
          spec:
            selector: { matchLabels: { app: podinfo } }
            template:
              metadata: { labels: { app: podinfo } }
              spec:
                containers:
                  - { name: podinfod, image: "ghcr.io/stefanprodan/podinfo:6.9.2", ports: [{ name: http, containerPort: 9898 }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: podinfo }
          spec: { selector: { app: podinfo }, ports: [{ name: http, port: 9898, targetPort: http }] }
        charts/podinfo/Chart.yaml: ""
  rules:
    - argument: redis-initial-password
      steps:
        - create: { apiVersion: v1, kind: Secret, metadata: { name: argocd-redis }, stringData: { auth: "${pod.random(16)}" } }
          exit: 0

    - argument: argocd-server
      steps:
        - create:
            apiVersion: v1
            kind: Secret
            metadata: { name: argocd-initial-admin-secret }
            stringData: { password: "${pod.random(16)}" }
        - create:
            apiVersion: argoproj.io/v1alpha1
            kind: AppProject
            metadata: { name: default }
            spec:
              sourceRepos: ["*"]
              destinations: [{ server: "*", namespace: "*" }]
              clusterResourceWhitelist: [{ group: "*", kind: "*" }]

    - argument: argocd-application-controller
      for: argoproj.io/v1alpha1/Application
      steps:
        # Like Argo CD by default, it ignores Applications in other namespaces.
        - if: self.metadata.namespace != pod.getNamespace()
          stop: true
        - let:
            application: { apiVersion: "${self.apiVersion}", kind: Application, metadata: { name: "${self.metadata.name}" } }
            earlier: >-
              ${self.?status.resources.orValue([]).map(one, cluster.get((has(one.group) ? one.group + '/' : '') + one.version, one.kind,
              one.?namespace.orValue(''), one.name)).filter(live,
              live.?metadata.annotations[?'argocd.argoproj.io/tracking-id'].orValue('').startsWith(self.metadata.name + ':'))}
        - if: has(self.metadata.deletionTimestamp)
          let:
            others: ${self.metadata.?finalizers.orValue([]).filter(name, !name.startsWith('resources-finalizer.argocd.argoproj.io'))}
          steps:
            - if: size(others) < size(self.metadata.?finalizers.orValue([]))
              steps:
                - each: earlier
                  delete: ${item}
                - if: size(earlier) == 0
                  patch: "${merge(application, {'metadata': {'finalizers': others}})}"
          stop: true
        - if: self.metadata.?annotations[?'argocd.argoproj.io/refresh'].hasValue()
          patch:
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: { name: "${self.metadata.name}", annotations: { argocd.argoproj.io/refresh: null } }

        # The destination, the project and the sources.
        - let:
            destination: ${self.spec.destination}
            sources: ${self.spec.?sources.orValue([?self.spec.?source])}
            manifests: []
            revisions: []
            invalid: >-
              ${self.spec.project != 'default' && cluster.get(self.apiVersion, 'AppProject', pod.getNamespace(), self.spec.project) == null
              ? 'Application referencing project ' + self.spec.project + ' which does not exist'
              : destination.?server.orValue('') != 'https://kubernetes.default.svc' && destination.?name.orValue('') != 'in-cluster'
              ? 'cluster "' + destination.?server.or(destination.?name).orValue('') + '" not found; kubelab has only https://kubernetes.default.svc'
              : size(sources) == 0 ? 'spec.source.repoURL and either spec.source.path or spec.source.chart are required' : ''}
        - if: invalid != ''
          status: { sync: { status: Unknown }, health: { status: Unknown } }
          condition: { type: InvalidSpecError, message: "${invalid}" }
          stop: true
        - removeCondition: InvalidSpecError
        - each: sources.filter(source, has(source.path) || has(source.chart) || !has(source.ref))
          as: source
          let:
            address: ${source.repoURL.lowerAscii().replace('git@', '').replace('.git', '').split('://').last().value().replace(':', '/').findAll('[^/]+').join('/')}
            folder: ${source.?path.orValue('').findAll('[^/]+').filter(part, part != '.').join('/')}
            branch: ${source.?targetRevision.orValue('HEAD')}
            maps: >-
              ${cluster.list('v1', 'ConfigMap', pod.getNamespace()).filter(one, one.metadata.?annotations[?'kubelab/git-url'].orValue('')
              .lowerAscii().replace('git@', '').replace('.git', '').split('://').last().value().replace(':', '/').findAll('[^/]+').join('/') == address)}
            files: "${size(maps) == 0 ? data.repositories[?address].orValue({}) : {}}"
          steps:
            - each: maps.filter(one, one.metadata.annotations[?'kubelab/git-revision'].orValue(branch) == branch)
              let:
                prefix: ${item.metadata.annotations[?'kubelab/git-path'].orValue('').findAll('[^/]+').filter(part, part != '.').map(part, part + '/').join()}
                files: "${merge(files, item.?data.orValue({}).transformMapEntry(name, text, {prefix + name: text}))}"
            - let:
                read: ${pod.readManifests(files, folder, source.?directory.recurse.orValue(false))}
                isChart: "${has(source.chart) || (folder == '' ? 'Chart.yaml' : folder + '/Chart.yaml') in files}"
                problem: >-
                  ${isChart
                  ? 'kubelab does not render Helm charts. Put the output of "helm template" into the repository'
                  : size(maps) == 0 && size(files) == 0
                  ? 'repository not found: ' + source.repoURL + '. kubelab has no internet access. Provide its files in a ConfigMap in the namespace '
                  + pod.getNamespace() + ', with the annotations kubelab/git-url and kubelab/git-path'
                  : size(files) == 0 ? "unable to resolve '" + branch + "' to a commit SHA"
                  : folder != '' && !files.exists(path, path.startsWith(folder + '/')) ? folder + ': app path does not exist'
                  + (size(maps) == 0 ? ". kubelab's copy of this repository has only some of its folders" : '') : read.error}
            # The conditions of an Application have no reason.
            - if: isChart
              condition: { type: NotSimulated, message: Helm charts are not rendered }
            - if: problem != '' && !isChart
              removeCondition: NotSimulated
            - if: problem != ''
              status: { sync: { status: Unknown }, health: { status: "${self.?status.health.status.orValue('Healthy')}" } }
              condition: { type: ComparisonError, message: "Failed to load target state: failed to generate manifest: ${problem}" }
              stop: true
            # Kustomize's options in the Application form an overlay.
            - if: read.isKustomized && has(source.kustomize)
              let:
                overlay:
                  resources: ["../repository/${folder}"]
                  namePrefix: ${source.kustomize.?namePrefix}
                  nameSuffix: ${source.kustomize.?nameSuffix}
                  namespace: ${source.kustomize.?namespace}
                  commonLabels: ${source.kustomize.?commonLabels}
                  commonAnnotations: ${source.kustomize.?commonAnnotations}
                  replicas: ${source.kustomize.?replicas}
                  patches: ${source.kustomize.?patches}
                  images: >-
                    ${source.kustomize.?images.orValue([]).map(image, {'name': image.split('=')[0].split(':')[0],
                    'newName': image.split('=').last().value().split(':')[0], ?'newTag': image.split('=').last().value().split(':')[?1]})}
                read: "${pod.readManifests(merge(files, {'../overlay/kustomization.yaml': toJson(overlay)}), '../overlay', false)}"
              steps:
                - if: read.error != ''
                  status: { sync: { status: Unknown } }
                  condition: { type: ComparisonError, message: "Failed to load target state: failed to generate manifest: ${read.error}" }
                  removeCondition: NotSimulated
                  stop: true
            - let:
                manifests: ${manifests + read.objects.filter(one, !one.metadata.?annotations[?'argocd.argoproj.io/hook'].hasValue())}
                revisions: ${revisions + [hash(files).substring(0, 40)]}
        - removeCondition: ComparisonError
        - removeCondition: NotSimulated

        # The comparison with the cluster.
        - let:
            revision: ${revisions.join(',')}
            compared: >-
              ${manifests.map(one, merge(one, {'metadata': {'namespace': cluster.isNamespaced(one.apiVersion, one.kind)
              ? one.metadata.?namespace.or(destination.?namespace).orValue('default') : dyn(null)}}))
              .map(one, merge(one, {'metadata': {'annotations': {'kubelab/manifest-hash': hash(one).substring(0, 16),
              'argocd.argoproj.io/tracking-id': self.metadata.name + ':' + one.apiVersion.find('^.*/').replace('/', '') + '/' + one.kind + ':'
              + one.metadata.?namespace.orValue('') + '/' + one.metadata.name}}}))
              .map(one, {'object': one, 'live': cluster.get(one.apiVersion, one.kind, one.metadata.?namespace.orValue(''), one.metadata.name)})}
            surplus: ${earlier.filter(live, !compared.exists(one, one.live.?metadata.uid.orValue('') == live.metadata.uid))}
            differing: ${compared.filter(one, !covers(one.live, one.object)).map(one, one.object)}
            resources: []
        - each: "compared + surplus.map(live, {'object': live, 'live': live, 'isSurplus': true})"
          let:
            kind: ${item.object.kind}
            state: ${item.live.?status.orValue({})}
            replicas: ${item.live.?spec.replicas.orValue(1)}
            health: >-
              ${item.live == null ? 'Missing'
              : kind == 'Deployment' && state.?conditions.orValue([]).exists(one, one.?reason.orValue('') == 'ProgressDeadlineExceeded') ? 'Degraded'
              : kind in ['Deployment', 'StatefulSet', 'ReplicaSet'] ? (state.?observedGeneration.orValue(0) >= item.live.metadata.generation
              && state.?replicas.orValue(0) == replicas && state.?readyReplicas.orValue(0) >= replicas ? 'Healthy' : 'Progressing')
              : kind == 'DaemonSet' ? (has(state.observedGeneration) && state.numberReady >= state.desiredNumberScheduled ? 'Healthy' : 'Progressing')
              : kind == 'Ingress' || (kind == 'Service' && item.live.spec.type == 'LoadBalancer') ? (state.?loadBalancer.ingress.hasValue() ? 'Healthy' : 'Progressing')
              : kind == 'PersistentVolumeClaim' ? (state.phase == 'Bound' ? 'Healthy' : 'Progressing')
              : kind == 'Job' ? (has(state.completionTime) ? 'Healthy' : state.?conditions.orValue([]).exists(one, one.type == 'Failed') ? 'Degraded' : 'Progressing')
              : kind == 'Pod' ? (state.phase == 'Failed' ? 'Degraded' : state.phase == 'Succeeded'
              || state.?conditions.orValue([]).exists(one, one.type == 'Ready' && one.status == 'True') ? 'Healthy' : 'Progressing')
              : kind == 'Service' ? 'Healthy' : ''}
            resource:
              group: ${optional.ofNonZeroValue(item.object.apiVersion.find('^.*/').replace('/', ''))}
              version: ${item.object.apiVersion.find('[^/]*$')}
              kind: ${kind}
              namespace: ${item.object.metadata.?namespace}
              name: ${item.object.metadata.name}
              status: "${has(item.isSurplus) || item.object in differing ? 'OutOfSync' : 'Synced'}"
              requiresPruning: ${item.?isSurplus}
              health: "${health == '' ? optional.none() : optional.of({'status': health})}"
            resources: ${resources + [resource]}
        - status:
            controllerNamespace: ${pod.getNamespace()}
            sourceType: "${read.?isKustomized.orValue(false) ? 'Kustomize' : 'Directory'}"
            resources: ${resources}
            sync:
              status: "${size(differing) + size(surplus) == 0 ? 'Synced' : 'OutOfSync'}"
              revision: ${revision}
              comparedTo: { destination: "${destination}", source: "${self.spec.?source}", sources: "${self.spec.?sources}" }
            health:
              status: >-
                ${['Degraded', 'Missing', 'Progressing'].filter(worst, resources.exists(one, one.?health.status.orValue('') == worst)).first().orValue('Healthy')}

        # The sync. A client asks for one with the field `operation`.
        - let:
            automated: ${self.spec.?syncPolicy.automated.hasValue() && self.spec.syncPolicy.automated.?enabled.orValue(true)}
            prunes: "${has(self.operation) ? self.operation.?sync.prune.orValue(false) : self.spec.?syncPolicy.automated.prune.orValue(false)}"
            last: ${self.?status.history.orValue([]).last()}
            isNew: ${last.?revision.orValue('') != revision || last.?source != self.spec.?source || self.?status.sync.comparedTo.destination != optional.of(destination)}
            failed: ${self.?status.operationState.phase.orValue('') == 'Failed'}
            isDue: >-
              ${automated && size(differing) + (prunes ? size(surplus) : 0) > 0
              && (isNew || failed || self.spec.syncPolicy.automated.?selfHeal.orValue(false))}
        - if: size(differing) == 0
          removeCondition: SyncError
        - if: "!isDue && !has(self.operation)"
          stop: true
        - if: has(destination.namespace) && 'CreateNamespace=true' in self.spec.?syncPolicy.syncOptions.orValue([]) + self.?operation.sync.syncOptions.orValue([])
          create: { apiVersion: v1, kind: Namespace, metadata: { name: "${destination.namespace}" } }
          errors: problems
        - each: differing.filter(one, one.kind in ['Namespace', 'CustomResourceDefinition']) + differing.filter(one, !(one.kind in ['Namespace', 'CustomResourceDefinition']))
          apply: ${item}
          errors: problems
        - each: "prunes && size(problems) == 0 ? surplus : []"
          delete: ${item}
          errors: problems
        - let:
            operation: "${self.?operation.orValue({'initiatedBy': {'automated': true}, 'sync': {'revision': revision, 'prune': prunes}})}"
            message: "${size(problems) == 0 ? 'successfully synced (all tasks run)' : 'one or more objects failed to apply, reason: ' + problems.join('; ')}"
          patch: { apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: { name: "${self.metadata.name}" }, operation: null }
        - if: size(problems) > 0 && automated
          condition: { type: SyncError, message: "Failed sync attempt to ${revision}: ${message}" }
          again: 30s
        - if: size(problems) > 0 && message == self.?status.operationState.message.orValue('')
          stop: true
        - status:
            reconciledAt: ${now}
            operationState:
              operation: ${operation}
              phase: "${size(problems) == 0 ? 'Succeeded' : 'Failed'}"
              message: ${message}
              startedAt: ${now}
              finishedAt: ${now}
              syncResult: { revision: "${revision}", source: "${self.spec.?source}" }
          event:
            type: "${size(problems) == 0 ? 'Normal' : 'Warning'}"
            reason: OperationCompleted
            message: "Sync operation to ${revision} ${size(problems) == 0 ? 'succeeded' : 'failed: ' + message}"
        - if: size(problems) == 0 && isNew
          let:
            entry: { id: "${last.?id.orValue(-1) + 1}", revision: "${revision}", deployedAt: "${now}", source: "${self.spec.?source}" }
          status:
            history: ${self.?status.history.orValue([]).filter(one, one.id > entry.id - 10) + [entry]}
