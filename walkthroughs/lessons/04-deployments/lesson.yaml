title: Deployments
chapter: First steps
summary: Update a running application, ship a broken version, and roll it back.
problem: You want to release a new version while people are using the old one. If it turns out to be broken, you need a quick way back.
use: Use a Deployment for interchangeable pods that keep running. Work that ends needs a Job, and pods with their own identity and disk need a StatefulSet.
misuse: Taking an accepted change for a finished release. kubectl accepted the tag `1.288`, which never ran. Wait for `kubectl rollout status`.
docs:
  title: Deployments
  url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
minutes: 12
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f web.yaml
  kubectl expose deployment web --port=80 --type=LoadBalancer
  sleep 10
tasks:
  - title: Roll out a new version
    picture: cluster
    open: web.yaml
    reveal: "image:"
    text: |
      Release nginx 1.28: change `web.yaml`, and click **Apply**. In the picture, pods of the old version turn grey.

      It's over in a few seconds, so click **Play** below the picture afterwards. The replay shows the old and the new pods side by side, one step at a time.
    analogy: deployment-controller
    question:
      given: A Deployment runs four pods with nginx 1.27, and updates them gradually. You change the image's **tag**, the version after the colon.
      ask: How do the four pods get the new version?
      choices:
        - text: Each pod restarts with the new image, and keeps its name
          why: A Deployment never changes the image of a pod. It replaces the pod.
        - text: New pods with new names replace them
          right: true
          why: A rolling update replaces a few at a time, so some always serve users. The strategy Recreate stops all of them first.
        - text: nginx is upgraded inside each running container
          why: A container keeps the image that it started with.
    goals:
      - title: Four pods with nginx:1.28 are ready
        object: pods
        labels: app=web
        where: object.spec.containers[0].image.endsWith('nginx:1.28')
        wanted: the image nginx:1.28
        condition: Ready
        count: ">=4"
      - title: No old pod is left
        object: pods
        labels: app=web
        where: "!object.spec.containers[0].image.endsWith('nginx:1.28')"
        count: 0
        wanted: no pod with an image other than nginx:1.28
    hints:
      - when: { object: deployment/web, where: "!(object.spec.template.spec.containers[0].image in ['nginx:1.27', 'nginx:1.28'])" }
        say: The Deployment has another image now. Write exactly `nginx:1.28`, and apply the file again.
        mistake: sed 's/nginx:1.27/nginx:v1.28/' web.yaml | kubectl apply -f -
      - when: { printed: "web unchanged" }
        say: The file still has the old image. Change it and save it before you run kubectl.
        mistake: kubectl apply -f web.yaml
      - say: "The last line must be `image: nginx:1.28`. The update then takes about ten seconds."
    solution: |
      vi web.yaml <<'DIFF'
       - name: nginx
      -  image: nginx:1.27
      +  image: nginx:1.28
      DIFF
      kubectl apply -f web.yaml
    explanation: "Each change of the `template` starts a **rollout**. `maxSurge: 1` allowed one extra pod, and `maxUnavailable: 1` one missing pod. So at least three pods were always ready. `kubectl rollout status deployment/web` waits until a rollout is done."
    trace: { object: pods, labels: app=web }

  - title: Find the old version
    inside: deployment/web whole
    text: A Deployment has one ReplicaSet for each version of its template. Find out with kubectl how many pods each of them wants now.
    analogy: ReplicaSet
    goals:
      - title: You have listed the ReplicaSets
        requested: read
        resource: replicasets
        wanted: the list of ReplicaSets from kubectl
    hints:
      - when: { printed: 'READY\s+STATUS' }
        say: Those are the pods. Ask for `replicasets`, or `rs` for short.
        mistake: kubectl get pods
      - say: Run `kubectl get replicasets -o wide`. The option `-o wide` adds the images.
    solution: kubectl get replicasets -o wide
    explanation: The column `DESIRED` shows that the rollout scaled the new ReplicaSet up to 4, and the old one down to 0. The empty one stays as a **revision** that you can return to.
    exam: "`revisionHistoryLimit` says how many revisions are kept, by default 10. In a list, `--no-headers` leaves out the names of the columns."

  - title: Ship a broken version
    inside: deployment/web whole
    text: |
      Let visitors call the application. They come through a Service, which the lesson *Services* explains. The row **Requests** in the picture shows their requests:

      ```sh
      kubelab traffic start service/web
      ```

      Now make a typo on purpose. `set image` takes `CONTAINER=IMAGE`, and needs no file.  There is no tag `1.288`:

      ```sh
      kubectl set image deployment/web nginx=nginx:1.288
      ```

      Watch the old and the new pods, and whether requests keep failing.
    question:
      given: "You release an image tag that does not exist. The Deployment has four pods, and `maxUnavailable: 1`."
      ask: The new pods can never start. What happens to the application?
      choices:
        - text: It goes down, because all pods are replaced
          why: The rollout waits for new pods to become ready before it removes more old ones.
        - text: Kubernetes returns to the old version
          why: Kubernetes reports a stuck rollout, but it never undoes one by itself.
        - text: Three old pods keep running, and the rollout is stuck
          right: true
          why: Only one of the four pods may be unavailable, so the other three stay.
    goals:
      - title: A new pod cannot download its image
        object: pods
        labels: app=web
        where: object.status.containerStatuses.exists(c, c.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])
        wanted: a pod with the status ErrImagePull or ImagePullBackOff
    hints:
      - when: { printed: "unable to find container" }
        say: The word before `=` is the name of the container, which is `nginx`.
        mistake: kubectl set image deployment/web web=nginx:1.288
      - say: Run the second command, and wait until a node has tried to download the image.
    solution: kubectl set image deployment/web nginx=nginx:1.288
    explanation: The API server cannot know whether an image exists, so it accepted the change. The kubelet reports `ErrImagePull`, and then `ImagePullBackOff` between its tries. Three old pods still serve your users.
    exam: "`kubectl set env` changes an environment variable in the same way."
    trace: { object: pods, labels: app=web }

  - title: Roll back
    inside: deployment/web whole
    text: |
      List the revisions:

      ```sh
      kubectl rollout history deployment/web
      ```

      Return to the last one that worked. `kubectl rollout --help` shows how. Watch which ReplicaSet gets its pod back.
    goals:
      - title: The Deployment asks for nginx:1.28 again
        object: deployment/web
        where: object.spec.template.spec.containers[0].image.endsWith('nginx:1.28')
        wanted: the image nginx:1.28
      - title: All pods are ready
        object: pods
        labels: app=web
        together: "objects.size() >= 4 && objects.all(p, p.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))"
        wanted: at least 4 pods, all of them ready
    hints:
      - when: { object: deployment/web, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } } } }
        say: You went back too far, to 1.27. Set the image to `nginx:1.28` with `kubectl set image`.
        mistake: kubectl rollout undo deployment/web --to-revision=1
      - when: { requested: delete, resource: pods }
        say: Deleting pods does not help, because the template still has the wrong image. Undo the rollout.
        mistake: kubectl delete pods --field-selector status.phase=Pending
      - say: Run `kubectl rollout undo deployment/web` once. A second undo would return to the broken version.
    solution: kubectl rollout undo deployment/web
    explanation: "`undo` copied the template of the previous ReplicaSet into the Deployment. That ReplicaSet still had three pods, so it needed only one more. If a mistake came from a file, correct that file too."
    trace: { object: pods, labels: app=web }

  - title: Update without losing a pod
    inside: deployment/web whole
    open: web.yaml
    reveal: maxUnavailable
    text: |
      The broken rollout cost you one of four pods. Change the `strategy` in `web.yaml` so that no pod may be unavailable during an update.

      Also set the image to `nginx:1.29`, and click **Apply**. In the chart, the lower line rises to 4, so each new pod starts before an old one stops.
    goals:
      - title: The strategy allows no unavailable pod
        object: deployment/web
        where: string(object.spec.strategy.rollingUpdate.maxUnavailable) in ['0', '0%']
        wanted: a maxUnavailable of 0
      - title: All pods run nginx:1.29
        object: pods
        labels: app=web
        condition: Ready
        together: "objects.size() >= 4 && objects.all(p, p.spec.containers[0].image.endsWith('nginx:1.29'))"
        wanted: at least 4 ready pods, all with nginx:1.29
    hints:
      - when: { object: deployment/web, has: { spec: { strategy: { rollingUpdate: { maxSurge: 0 } } } } }
        say: "`maxSurge` limits the extra pods, and must stay 1. The missing pods are limited by `maxUnavailable`."
        mistake: "sed 's/maxSurge: 1/maxSurge: 0/' web.yaml | kubectl apply -f -"
      - when:
          {
            object: deployment/web,
            has:
              {
                spec: { strategy: { rollingUpdate: { maxUnavailable: 1 } }, template: { spec: { containers: [{ image: "nginx:1.29" }] } } },
              },
          }
        say: The image is right, but one pod may still be missing. Set `maxUnavailable` to 0.
        mistake: kubectl set image deployment/web nginx=nginx:1.29
      - when:
          {
            object: deployment/web,
            has:
              {
                spec: { strategy: { rollingUpdate: { maxUnavailable: 0 } }, template: { spec: { containers: [{ image: "nginx:1.28" }] } } },
              },
          }
        say: The strategy is right, but only a change of the template starts a rollout. Set the image to `nginx:1.29`.
        mistake: "sed 's/maxUnavailable: 1/maxUnavailable: 0/' web.yaml | kubectl apply -f -"
      - say: "Set `maxUnavailable: 0` and the new image. The rollout takes about 20 seconds. **Skip ahead** (▸▸) below the picture shortens the wait."
    solution: |
      vi web.yaml <<'DIFF'
           maxSurge: 1
      -    maxUnavailable: 1
      +    maxUnavailable: 0
       selector:
      @@
       - name: nginx
      -  image: nginx:1.28
      +  image: nginx:1.29
      DIFF
      kubectl apply -f web.yaml
    explanation: The controller added one pod, waited until it was available, and only then removed an old one. That is slower, but a version that cannot start now costs you no pod.
    exam: "This strategy has `type: RollingUpdate`, the default. To release several changes as one, make them between `kubectl rollout pause` and `kubectl rollout resume`."
    trace: { object: pods, labels: app=web }

  - title: Leave a note
    text: |
      Labels are for selecting objects. **Annotations** hold notes for people and tools, and no selector reads them.

      Record why you updated `web`, in its annotation `kubernetes.io/change-cause`. See `kubectl annotate --help`. Then find your note:

      ```sh
      kubectl rollout history deployment/web
      ```
    goals:
      - title: The Deployment web has the annotation
        object: deployment/web
        where: object.metadata.annotations['kubernetes.io/change-cause'] != ''
        wanted: the annotation kubernetes.io/change-cause
      - title: The history shows your note
        printed: ^\d+ +[^<\s]
        wanted: a revision with a CHANGE-CAUSE
    hints:
      - when: { object: deployments, labels: kubernetes.io/change-cause }
        say: That is a label. The history reads an annotation.
        mistake: kubectl label deployment web kubernetes.io/change-cause=fix
      - say: The form is `kubectl annotate KIND NAME KEY='TEXT'`.
    solution: |
      kubectl annotate deployment web kubernetes.io/change-cause='Security fixes'
      sleep 1
      kubectl rollout history deployment/web
    explanation: No pod was replaced, because the template stayed the same. An annotation may hold any text, while a label's value has at most 63 characters and no spaces.

  - title: Write your own Deployment
    open: api.yaml
    text: |
      Write a manifest, and apply it:

      - The Deployment `api` runs three pods of `httpd:2.4`.
      - An update replaces them one at a time, without creating an extra pod first.
      - Its pods cannot be mistaken for those of `web`.
    goals:
      - title: api has three ready pods of httpd:2.4
        object: deployment/api
        has: { spec: { replicas: 3, template: { spec: { containers: [{ image: "httpd:2.4" }] } } }, status: { readyReplicas: 3 } }
      - title: An update replaces one pod at a time, and adds none
        object: deployment/api
        where: >-
          string(object.spec.strategy.rollingUpdate.maxSurge) in ['0', '0%'] &&
          string(object.spec.strategy.rollingUpdate.maxUnavailable).matches('^(1|[1-5]?[0-9]%|6[0-6]%)$')
        wanted: a rolling update with no surge, and one unavailable pod
      - title: The selector of web does not match its pods
        object: deployment/api
        where: object.spec.template.metadata.labels.all(key, key != 'app' || object.spec.template.metadata.labels[key] != 'web')
        wanted: pods without the label app=web
    hints:
      - when: { object: deployment/api, has: { spec: { selector: { matchLabels: { app: web } } } } }
        say: With the label `app=web`, these pods get the visitors of `web`. A selector cannot change, so delete `api` first.
        mistake: "sed 's/name: web/name: api/' web.yaml | kubectl apply -f -"
      - say: "`web.yaml` shows the shape. In a strategy of `type: RollingUpdate`, think about `maxSurge`."
    solution: |
      vi api.yaml <<'DIFF'
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  name: api
      +spec:
      +  replicas: 3
      +  strategy:
      +    type: RollingUpdate
      +    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
      +  selector:
      +    matchLabels: { app: api }
      +  template:
      +    metadata:
      +      labels: { app: api }
      +    spec:
      +      containers:
      +        - name: httpd
      +          image: httpd:2.4
      DIFF
      kubectl apply -f api.yaml
      kubectl rollout status deployment/api
    explanation: This strategy suits a full cluster, but leaves you one pod short during each update.

  - title: Release two changes as one
    optional: true
    inside: deployment/api whole
    text: |
      Each change of the template starts a rollout, unless you make it between `kubectl rollout pause` and `kubectl rollout resume`.

      Give `api` the image `httpd:2.4.63` and, with `kubectl set env`, the variable `MODE=fast`. Release both together.
    goals:
      - title: Both changes have waited in the paused Deployment
        once:
          object: deployment/api
          has:
            { spec: { paused: true, template: { spec: { containers: [{ image: "httpd:2.4.63", env: [{ name: MODE, value: fast }] }] } } } }
      - title: Three pods run with both
        object: pods
        has: { spec: { containers: [{ image: "httpd:2.4.63", env: [{ name: MODE, value: fast }] }] } }
        condition: Ready
        count: ">=3"
    hints:
      - say: Pause `deployment/api`, run `kubectl set image` and `kubectl set env`, and resume it.
    solution: |
      kubectl rollout pause deployment/api
      kubectl set image deployment/api '*=httpd:2.4.63'
      kubectl set env deployment/api MODE=fast
      kubectl rollout resume deployment/api
    explanation: The history has one new revision. Remember to resume, because a paused Deployment still scales, but rolls out no change of its template.

  - title: Go further back
    optional: true
    inside: deployment/web whole
    text: |
      `kubectl rollout history` shows one template with `--revision`, and `undo` takes `--to-revision`. Return `web` to the revision with nginx 1.27.

      Then let it keep only two old revisions, with its field `revisionHistoryLimit`.
    goals:
      - title: web asks for nginx:1.27
        object: deployment/web
        has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } } }
      - title: It keeps two old revisions
        object: deployment/web
        has: { spec: { revisionHistoryLimit: 2 } }
    hints:
      - say: It is revision 1. Go back first, because the lower limit deletes it. Then use `kubectl edit`.
    solution: |
      kubectl rollout history deployment/web --revision=1
      kubectl rollout undo deployment/web --to-revision=1
      kubectl edit deployment web <<'DIFF'
      -revisionHistoryLimit: 10
      +revisionHistoryLimit: 2
      DIFF
    explanation: The old template got the next revision number. A revision is a ReplicaSet, so you cannot return to one that the limit has deleted.
review:
  - A change of the template starts a rollout, from an old ReplicaSet to a new one.
  - "`maxSurge` and `maxUnavailable` say how many pods may be extra or missing."
  - A rollout waits when new pods do not become ready. It never rolls back by itself.
  - "`kubectl rollout undo` returns to the previous revision."
earlier:
  0.21.0:
    tasks[8]: null
    tasks[7]: null
    tasks[6]: null
    tasks[5]: null
