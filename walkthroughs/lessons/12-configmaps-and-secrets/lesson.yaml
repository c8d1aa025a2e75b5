title: ConfigMaps and Secrets
chapter: Configuration and health
summary: Keep settings and passwords out of the image, and see when a change reaches a pod.
problem: If settings are part of the image, each change needs a new build. And anyone who can download the image can read your passwords.
docs:
  title: ConfigMaps
  url: https://kubernetes.io/docs/concepts/configuration/configmap/
minutes: 9
cluster: { kubernetes: latest }
picture: application
tasks:
  - title: Start without the settings
    inside: deployment/app
    open: app.yaml
    text: |
      The same image should run in tests and in production, with different settings. A **ConfigMap** stores settings as keys and values.

      This pod reads the ConfigMap `settings` twice: as environment variables, and as files in a **volume**, a folder that appears at `/config`. That ConfigMap does not exist yet. Click **Apply** anyway, and watch the pod.
    analogy: ConfigMap
    question:
      ask: What happens to a pod whose ConfigMap is missing?
      choices:
        - text: The API server rejects the manifest
          why: The API server does not check such references, so you can create objects in any order.
        - text: It starts with empty settings
          why: That happens only if you mark the reference as `optional`.
        - text: It gets a node, and waits there
          right: true
          why: The kubelet needs the ConfigMap to set up the container, and keeps trying.
    goals:
      - title: The pod of app has a node
        object: pods
        labels: app=app
        where: object.status.containerStatuses.size() > 0
    hints:
      - say: Click **Apply** above the manifest, or run `kubectl apply -f app.yaml`.
    solution: kubectl apply -f app.yaml
    explanation: The pod stays in `ContainerCreating`. In its events, the kubelet reports `FailedMount`, with the name of the missing ConfigMap.
    trace: { object: pods, labels: app=app }

  - title: Create the ConfigMap
    inside: deployment/app
    open: settings.yaml
    text: |
      Click **Apply** to create the ConfigMap. The kubelet pauses between its tries, so click **Skip ahead** (▸▸) in the cluster view until the pod runs.

      The program prints what it sees every five seconds. Read its newest line:

      ```sh
      kubectl logs deployment/app --tail=1
      ```
    goals:
      - title: The program sees the colour blue
        logs: pods
        labels: app=app
        contains: file=blue
      - title: You have read its log
        printed: file=blue
        wanted: the log of the pod
    hints:
      - when:
          { all: [{ object: configmaps, where: "object.metadata.name != 'kube-root-ca.crt'" }, { object: configmap/settings, count: 0 }] }
        say: The pod finds its ConfigMap by name, and that name must be `settings`.
        mistake: kubectl create configmap config --from-literal=COLOR=blue
      - when: { object: configmap/settings, where: "!has(object.data.COLOR) || object.data.COLOR != 'blue'" }
        say: The program reads the key `COLOR`, in capitals, and this task needs the value `blue`.
        mistake: kubectl create configmap settings --from-literal=color=blue
      - say: Apply `settings.yaml`. The longer the pod has waited, the longer the kubelet pauses between tries, up to two minutes.
    solution: |
      kubectl apply -f settings.yaml
      kubectl rollout status deployment/app
      sleep 2
      kubectl logs deployment/app --tail=1
    explanation: |
      The key `COLOR` became the variable `COLOR` and the file `/config/COLOR`. You did not have to create the pod again.

      `kubectl create configmap NAME` makes one without a manifest, with `--from-literal=KEY=VALUE` or `--from-file=FILE`.
    trace: { object: pods, labels: app=app }

  - title: Change a setting
    inside: deployment/app
    open: settings.yaml
    text: |
      Change the colour to `green`, and click **Apply**. Leave the pod alone.

      The kubelet looks for changes about once a minute. Click **Skip ahead** (▸▸) in the cluster view until the log changes:

      ```sh
      kubectl logs deployment/app --tail=1
      ```
    question:
      ask: What will the running program see after the change?
      choices:
        - text: A new file, but the old variable
          right: true
          why: The kubelet can replace a file. A process gets its variables only once, at its start.
        - text: A new file and a new variable
          why: Nothing can change the variables of a running process from outside.
        - text: Nothing, because the pod is replaced
          why: Only a change of the Deployment's template starts a rollout. The ConfigMap is another object.
    goals:
      - title: The program sees green in the file
        logs: pods
        labels: app=app
        contains: "file=green "
    hints:
      - when: { object: configmap/settings, has: { data: { COLOR: green } } }
        say: The ConfigMap is right. The kubelet needs up to 90 seconds, so click **Skip ahead** (▸▸) a few more times.
      - when: { printed: "already exists" }
        say: "`create` cannot change a ConfigMap that exists. Edit `settings.yaml`, and apply it."
        mistake: kubectl create configmap settings --from-literal=COLOR=green
      - when: { printed: "Read-only file system" }
        say: The files of a ConfigMap are read-only in the pod. Change the ConfigMap itself.
        mistake: kubectl exec deployment/app -- sh -c 'echo green > /config/COLOR'
      - say: "The last line must be `COLOR: green`."
    solution: |
      vi settings.yaml <<'DIFF'
       data:
      -  COLOR: blue
      +  COLOR: green
      DIFF
      kubectl apply -f settings.yaml
    explanation: The log now says `variable=blue file=green`. The kubelet replaced only the file. Even a file helps only if the program reads it again, and many programs do not.
    trace: { object: configmap/settings }

  - title: Restart for the variable
    inside: deployment/app
    text: |
      A new variable needs a new container. This command replaces all pods of a Deployment with a rolling update:

      ```sh
      kubectl rollout restart deployment/app
      ```
    goals:
      - title: The program sees green in the variable
        logs: pods
        labels: app=app
        contains: variable=green
    hints:
      - when: { printed: "app unchanged" }
        say: The template is the same as before, so applying it starts no rollout. Use `rollout restart`.
        mistake: kubectl apply -f app.yaml
      - say: Click **Run**, and wait for the new pod.
    solution: kubectl rollout restart deployment/app
    explanation: |
      The command wrote the current time into the template. That change started a rollout, and the new container logs `variable=green`.

      `kubectl set env deployment/app KEY=VALUE` changes the template, too. With `--from=configmap/NAME` it adds a variable for each key, and `--prefix` goes before their names.
    trace: { object: pods, labels: app=app }

  - title: Add a password
    inside: deployment/app
    open: app.yaml
    reveal: envFrom
    text: |
      Passwords belong in a **Secret**, which pods use like a ConfigMap. Create one:

      ```sh
      kubectl create secret generic login --from-literal=PASSWORD=tulip42
      ```

      In `app.yaml`, add a second item to `envFrom`. It looks like the first, with `secretRef` and the name `login`. Click **Apply**.
    analogy: Secret
    goals:
      - title: The Deployment refers to the Secret login
        any:
          - {
              object: deployment/app,
              has: { spec: { template: { spec: { containers: [{ envFrom: [{ secretRef: { name: login } }] }] } } } },
            }
          - {
              object: deployment/app,
              has: { spec: { template: { spec: { containers: [{ env: [{ valueFrom: { secretKeyRef: { name: login } } }] }] } } } },
            }
      - title: The Secret login has the password
        object: secret/login
        has: { data: { PASSWORD: dHVsaXA0Mg== } }
        wanted: the password tulip42 in the key PASSWORD
      - title: The program has its colour and the password
        logs: pods
        labels: app=app
        matches: 'variable=\w+ .*password=set'
        wanted: a line with a colour and password=set
    hints:
      - when:
          {
            object: deployment/app,
            has: { spec: { template: { spec: { containers: [{ envFrom: [{ configMapRef: { name: login } }] }] } } } },
          }
        say: "`login` is a Secret, so the new item must be a `secretRef`."
        mistake: 'sed ''s/^          envFrom:/&\n            - configMapRef:\n                name: login/'' app.yaml | kubectl apply -f -'
      - when:
          {
            all:
              [
                { object: secret/login, count: 0 },
                { object: pods, has: { status: { containerStatuses: [{ state: { waiting: { reason: CreateContainerConfigError } } }] } } },
              ],
          }
        say: The new pod waits with `CreateContainerConfigError`, because the Secret is missing. Run the command.
        mistake: 'sed ''s/^          envFrom:/&\n            - secretRef:\n                name: login/'' app.yaml | kubectl apply -f -'
      - when:
          { object: deployment/app, where: "object.spec.template.spec.containers[0].env.exists(e, e.name == 'PASSWORD' && has(e.value))" }
        say: Now everyone who reads the Deployment sees the password. Refer to the Secret instead.
        mistake: kubectl set env deployment/app PASSWORD=tulip42
      - when: { logs: pods, labels: app=app, contains: "variable= " }
        say: The colour is gone. Keep the `configMapRef`, and add the `secretRef` as a second item.
      - say: "Add the line `- secretRef:` in the column of `- configMapRef:`. Below it, write `name: login` in the column of `name: settings`."
    solution: |
      kubectl create secret generic login --from-literal=PASSWORD=tulip42
      vi app.yaml <<'DIFF'
       envFrom:
      +  - secretRef:
      +      name: login
         - configMapRef:
      DIFF
      kubectl apply -f app.yaml
    explanation: |
      The manifest has only the Secret's name, so you can share the file. This time the template changed, and the rollout began by itself.

      To set single variables, use `env`. For a ConfigMap, write `configMapKeyRef` in place of `secretKeyRef`:

      ```yaml
      env:
        - name: USER
          value: shop
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef: { name: login, key: PASSWORD }
      ```
    trace: { object: pods, labels: app=app }

  - title: See how secret it is
    text: |
      Look at the stored Secret:

      ```sh
      kubectl get secret login -o yaml
      ```

      The value is written in **base64**, a way to write any bytes as letters. Try `echo VALUE | base64 -d` with it.
    question:
      ask: What do you need to read the password in a Secret?
      choices:
        - text: The cluster's encryption key
          why: A cluster can encrypt Secrets in etcd, but the API server still returns them readable.
        - text: Only the permission to get the Secret
          right: true
          why: base64 has no key. Anyone can decode it.
        - text: You cannot, because only pods can read it
          why: A Secret is an object like any other, and kubectl can read it.
    goals:
      - title: You have read the Secret
        requested: read
        resource: secrets
        wanted: the Secret login from kubectl
      - title: You have decoded the password
        printed: tulip42
        wanted: the password as plain text
    hints:
      - when: { printed: 'PASSWORD:\s+\d+ bytes' }
        say: "`describe` hides the values. Use `get` with `-o yaml`."
        mistake: kubectl describe secret login
      - when: { printed: "ZEhWc2FYQTBNZz09" }
        say: You encoded the value once more. Add `-d` to decode it.
        mistake: echo dHVsaXA0Mg== | base64
      - say: Put the text after `PASSWORD:` in place of `VALUE`.
    solution: kubectl get secret login -o jsonpath='{.data.PASSWORD}' | base64 -d
    explanation: A Secret is protected by permissions, which you can grant separately from those for ConfigMaps. A file has no such protection, so never commit the manifest of a Secret to Git.
review:
  - ConfigMaps and Secrets reach a container as variables or as files.
  - A pod waits until the ones that it needs exist.
  - Files follow a change after a while. Variables need a new container.
  - base64 is not encryption. Permissions protect a Secret.
