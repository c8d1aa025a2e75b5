# CloudNativePG's operator: runs the pods, Services and credentials of each PostgreSQL Cluster.
image: ghcr.io/cloudnative-pg/cloudnative-pg
sizeMB: 35
healthPorts: [8080, 9443]
healthPaths:
  - { port: 8080, paths: [/metrics] }
  - { port: 9443, paths: [/readyz] }
startTime: 400ms
memory: 30Mi
contents: none
executables: [/manager]
user: "65532:65532"
operator:
  name: cloudnative-pg
  simulated: Each instance is a separate simulated PostgreSQL. There is no replication, failover or backup, so all Services lead to the first one.
  rules:
    - steps:
        - create:
            apiVersion: v1
            kind: Secret
            metadata: { name: cnpg-webhook-cert }
            data: ${pod.newServingCertificate(['cnpg-webhook-service.' + pod.getNamespace() + '.svc'], now)}
        - each: "['Mutating', 'Validating']"
          let:
            bundle: ${cluster.get('v1', 'Secret', pod.getNamespace(), 'cnpg-webhook-cert').data['ca.crt']}
            found: ${cluster.get('admissionregistration.k8s.io/v1', item + 'WebhookConfiguration', '', 'cnpg-' + item.lowerAscii() + '-webhook-configuration')}
          steps:
            - if: found != null
              patch: "${merge(found, {'webhooks': found.webhooks.map(one, merge(one, {'clientConfig': {'caBundle': bundle}}))})}"

    - for: postgresql.cnpg.io/v1/Cluster
      steps:
        - if: has(self.metadata.deletionTimestamp)
          stop: true
        - let:
            name: ${self.metadata.name}
            database: ${self.spec.?bootstrap.initdb.database.orValue('app')}
            user: ${self.spec.?bootstrap.initdb.owner.orValue(database)}
            secret: ${self.spec.?bootstrap.initdb.secret.name.orValue(name + '-app')}
            password: ${pod.random(32)}
            instances: ${range(self.spec.instances).map(index, name + '-' + string(index + 1))}
            pods: ${cluster.list('v1', 'Pod', self.metadata.namespace).filter(one, one.metadata.?labels[?'cnpg.io/cluster'].orValue('') == name)}
            ready: ${size(pods.filter(one, one.status.?conditions.orValue([]).exists(state, state.type == 'Ready' && state.status == 'True')))}
        - if: secret == name + '-app'
          create:
            apiVersion: v1
            kind: Secret
            metadata: { name: "${secret}", labels: { cnpg.io/cluster: "${name}" } }
            type: kubernetes.io/basic-auth
            stringData:
              username: ${user}
              user: ${user}
              password: ${password}
              dbname: ${database}
              host: ${name}-rw
              port: "5432"
              uri: postgresql://${user}:${password}@${name}-rw.${self.metadata.namespace}:5432/${database}
          owned: true
        - each: "['rw', 'ro', 'r']"
          create:
            apiVersion: v1
            kind: Service
            metadata: { name: "${name}-${item}", labels: { cnpg.io/cluster: "${name}" } }
            spec:
              selector: { cnpg.io/cluster: "${name}", cnpg.io/instanceRole: primary }
              ports: [{ name: postgres, port: 5432 }]
          owned: true
        - each: instances
          let:
            labels:
              {
                cnpg.io/cluster: "${name}",
                cnpg.io/instanceName: "${item}",
                cnpg.io/instanceRole: "${item == instances[0] ? 'primary' : 'replica'}",
              }
          create:
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: { name: "${item}", labels: "${labels}" }
            spec:
              accessModes: [ReadWriteOnce]
              storageClassName: ${self.spec.?storage.storageClass}
              resources: { requests: { storage: "${self.spec.?storage.size.orValue('1Gi')}" } }
          owned: true
          steps:
            - create:
                apiVersion: v1
                kind: Pod
                metadata: { name: "${item}", labels: "${labels}" }
                spec:
                  containers:
                    - name: postgres
                      image: postgres:17
                      resources: ${self.spec.?resources}
                      ports: [{ name: postgresql, containerPort: 5432 }]
                      env:
                        - { name: POSTGRES_DB, value: "${database}" }
                        - { name: POSTGRES_USER, value: "${user}" }
                        - { name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: "${secret}", key: password } } }
                        # The superuser connects only from the instance itself, so it gets a password that no Secret has.
                        - { name: POSTGRES_POSTGRES_PASSWORD, valueFrom: { fieldRef: { fieldPath: metadata.uid } } }
                        - { name: PGUSER, value: postgres }
                        - { name: PGDATA, value: /var/lib/postgresql/data/pgdata }
                      readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 5 }
                      volumeMounts: [{ name: pgdata, mountPath: /var/lib/postgresql/data }]
                  volumes: [{ name: pgdata, persistentVolumeClaim: { claimName: "${item}" } }]
              owned: true
        - each: pods.filter(one, !(one.metadata.name in instances))
          delete: ${item}
          steps:
            - delete: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: "${item.metadata.name}" } }
        - status:
            instances: ${size(pods)}
            readyInstances: ${ready}
            instanceNames: ${instances}
            currentPrimary: ${instances[0]}
            writeService: ${name}-rw
            readService: ${name}-r
            phase: "${ready >= size(instances) ? 'Cluster in healthy state' : 'Waiting for the instances to become active'}"
          condition:
            type: Ready
            status: ${ready >= size(instances)}
            reason: "${ready >= size(instances) ? 'ClusterIsReady' : 'ClusterIsNotReady'}"
            message: "${ready >= size(instances) ? 'Cluster is Ready' : 'Cluster Is Not Ready'}"
