title: Give pods the login of a registry
items: [ckad/secrets, ckad/service-accounts]
lesson: images
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  person: person
  colour: colour
  token: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
text: |
  The Deployment `<app>` in the namespace `<namespace>` will soon use images of a private registry.

  1. Create the Secret `<colour>-registry` for the server `registry.example.com`, the user `<person>` and the password `<token>`.
  2. Create the ServiceAccount `<app>`. Every pod that uses it must get this Secret for pulling images.
  3. Run the Deployment with this ServiceAccount.
goals:
  - title: The Secret has the login
    points: 2
    all:
      - { object: secret/<colour>-registry, namespace: <namespace>, has: { type: kubernetes.io/dockerconfigjson } }
      - run: |
          kubectl -n <namespace> get secret <colour>-registry -o jsonpath='{.data.\.dockerconfigjson}' | base64 -d |
            jq -r '.auths | to_entries[] | .key + " " + (.value | if .auth then .auth | @base64d else .username + ":" + .password end)'
        about: the server, user and password in the Secret
        is: registry.example.com <person>:<token>
        ignore: ^https?://|/\S*
  - title: The ServiceAccount names the Secret
    points: 1
    object: serviceaccount/<app>
    namespace: <namespace>
    has: { imagePullSecrets: [{ name: <colour>-registry }] }
  - title: The pod has both
    points: 2
    object: pods
    namespace: <namespace>
    has: { spec: { serviceAccountName: <app>, imagePullSecrets: [{ name: <colour>-registry }] } }
    labels: app=<app>
    condition: Ready
solution: |
  kubectl -n <namespace> create secret docker-registry <colour>-registry \
    --docker-server=registry.example.com --docker-username=<person> --docker-password=<token>
  kubectl -n <namespace> create serviceaccount <app>
  kubectl -n <namespace> edit serviceaccount <app> <<'DIFF'
   kind: ServiceAccount
  +imagePullSecrets:
  +- name: <colour>-registry
  DIFF
  kubectl -n <namespace> set serviceaccount deployment/<app> <app>
explanation: |
  Admission copies the pull Secrets of a ServiceAccount into each new pod. Pods that exist already do not get them.
