title: Repair the pull of a private image
items: [cka/configuration, ckad/secrets]
lesson: images
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  person: person
  token: token
start: |
  echo <token> | docker login registry.lab.example -u <person> --password-stdin
  docker pull -q nginx:1.27
  docker tag nginx:1.27 registry.lab.example/<person>/<app>:1.4
  docker push -q registry.lab.example/<person>/<app>:1.4
  docker logout registry.lab.example
  kubectl create namespace <namespace>
  kubectl -n <namespace> create secret docker-registry registry-login \
    --docker-server=registry.lab.example --docker-username=<person> --docker-password=expired
  kubectl -n <namespace> create deployment <app> --image=registry.lab.example/<person>/<app>:1.4 --replicas=2
text: |
  The pods of the Deployment `<app>` in the namespace `<namespace>` cannot pull their image. The registry has given the user `<person>` the new password `<token>`.

  Make both pods run with that image. They must get their login from the Secret `registry-login`.
goals:
  - title: The image is unchanged
    points: 0
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ image: registry.lab.example/<person>/<app>:1.4 }] } } } }
  - title: The Secret has the new password
    points: 2
    run: |
      kubectl -n <namespace> get secret registry-login -o jsonpath='{.data.\.dockerconfigjson}' | base64 -d |
        jq -r '.auths | to_entries[] | .key + " " + (.value | if .auth then .auth | @base64d else .username + ":" + .password end)'
    about: the server, user and password in the Secret registry-login
    is: registry.lab.example <person>:<token>
    ignore: ^https?://|/\S*
  - title: Both pods run, with the Secret
    points: 3
    object: pods
    namespace: <namespace>
    labels: app=<app>
    has: { spec: { imagePullSecrets: [{ name: registry-login }] } }
    condition: Ready
    count: 2
solution: |
  # The events say that the pull had no login. The pods do not name the Secret, and its password is old.
  kubectl -n <namespace> events --types=Warning
  kubectl -n <namespace> delete secret registry-login
  kubectl -n <namespace> create secret docker-registry registry-login \
    --docker-server=registry.lab.example --docker-username=<person> --docker-password=<token>
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   dnsPolicy: ClusterFirst
  +imagePullSecrets:
  +- name: registry-login
  DIFF
explanation: |
  There are two faults: the Secret has an old password, and the pods do not name it. "no basic auth credentials" means that the kubelet had no login for this registry. "401 Unauthorized" means that the registry rejected the login.
