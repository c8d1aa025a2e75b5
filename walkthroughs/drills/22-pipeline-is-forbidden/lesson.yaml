kind: drill
title: The pipeline is forbidden
chapter: Cluster configuration and access
exams: [CKA, CKAD]
summary: A ServiceAccount has a role, and still gets 403.
lesson: rbac
docs:
  title: Using RBAC Authorization
  url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
minutes: 8
cluster: { kubernetes: latest }
picture: cluster
start: kubectl apply -f setup/
tasks:
  - title: The pipeline is forbidden
    text: |
      The ServiceAccount `deployer` of the namespace `ci` must patch Deployments in `shop`. It has a Role and a binding, but gets `Forbidden`.

      Repair that. It may also read those Deployments, but nothing more, and no other account may gain rights.

      ```sh
      kubectl auth can-i patch deploy -n shop \
        --as system:serviceaccount:ci:deployer
      ```
    goals:
      - title: The account has a binding in shop
        points: 2
        object: rolebindings
        namespace: shop
        where: object.subjects.exists(s, s.name == 'deployer' && s['namespace'] == 'ci' || s.kind == 'User' && s.name == 'system:serviceaccount:ci:deployer')
        wanted: a RoleBinding in shop for the ServiceAccount deployer of the namespace ci
      - title: It may patch Deployments there
        points: 3
        can: patch
        resource: deployments
        as: system:serviceaccount:ci:deployer
        namespace: shop
      - title: It may not read Secrets, delete Deployments or work elsewhere
        points: 0
        not:
          any:
            - { can: get, resource: secrets, as: system:serviceaccount:ci:deployer, namespace: shop }
            - { can: delete, resource: deployments, as: system:serviceaccount:ci:deployer, namespace: shop }
            - { can: patch, resource: deployments, as: system:serviceaccount:ci:deployer }
      - title: It may do nothing more
        points: 0
        mayOnly: [get, list, watch, patch]
        resources: [deployments]
        as: system:serviceaccount:ci:deployer
        namespace: shop
      - title: No other account or API group is included
        points: 0
        all:
          - not: { can: patch, resource: deployments, as: system:serviceaccount:ci:default, namespace: shop }
          - not: { can: patch, resource: deployments, as: system:serviceaccount:shop:default, namespace: shop }
          - not: { can: patch, resource: deployments, as: system:serviceaccount:shop:deployer, namespace: shop }
            wanted: a binding whose subjects no longer include that account of shop
          - object: roles
            namespace: shop
            has: { rules: [{ apiGroups: ["*"] }] }
            count: 0
            wanted: a rule for the API group apps instead of *
    hints:
      - when: { can: patch, resource: deployments, as: system:serviceaccount:ci:deployer }
        say: Now the pipeline may change every namespace. Click **Undo**, and repair the Role and binding in `shop`.
        mistake: |
          kubectl create clusterrolebinding ci --clusterrole=cluster-admin --serviceaccount=ci:deployer
      - when:
          any:
            - { can: get, resource: secrets, as: system:serviceaccount:ci:deployer, namespace: shop }
            - { can: delete, resource: deployments, as: system:serviceaccount:ci:deployer, namespace: shop }
        say: That role allows much more than patching Deployments. Click **Undo**.
        mistake: kubectl create rolebinding ci -n shop --clusterrole=edit --serviceaccount=ci:deployer
      - when: { object: rolebindings, namespace: ci }
        say: A RoleBinding gives rights in its own namespace. It belongs in `shop`, and names the account from `ci`.
        mistake: kubectl create rolebinding deployer -n ci --role=deployer --serviceaccount=ci:deployer
      - when:
          all:
            - { object: rolebindings, namespace: shop, has: { subjects: [{ namespace: ci }] } }
            - not: { can: patch, resource: deployments, as: system:serviceaccount:ci:deployer, namespace: shop }
        say: "The binding is right now. The Role has a fault, too: to which API group do Deployments belong?"
        mistake: |
          kubectl patch rolebinding deployer -n shop --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"ci"}]'
      - when:
          all:
            - { object: role/deployer, namespace: shop, has: { rules: [{ apiGroups: [apps] }] } }
            - not: { can: patch, resource: deployments, as: system:serviceaccount:ci:deployer, namespace: shop }
        say: The Role is right now. Check which account the binding names.
        mistake: |
          kubectl patch role deployer -n shop --type=json -p '[{"op":"replace","path":"/rules/0/apiGroups","value":["apps"]}]'
      - say: Run `kubectl get role,rolebinding -n shop -o yaml`. There are two faults.
      - say: Check the namespace of the subject, and the API group of the rule.
    solution: |
      # The binding names an account in shop, but the pipeline's account is in ci.
      kubectl describe rolebinding deployer -n shop
      kubectl edit rolebinding deployer -n shop <<'DIFF'
       - kind: ServiceAccount
         name: deployer
      -  namespace: shop
      +  namespace: ci
      DIFF
      # The Role names the core group, "", but Deployments belong to apps.
      kubectl get role deployer -n shop -o yaml
      kubectl api-resources | grep deployments
      kubectl edit role deployer -n shop <<'DIFF'
       - apiGroups:
      -  - ""
      +  - apps
      DIFF
    explanation: The binding now names the real account, and the rule the group `apps`.
review:
  - The binding named `deployer` in `shop`, and the account is in `ci`.
  - The rule named Deployments in the core group, and they are in `apps`.
  - The API server checks neither when it stores them, so no rule matched the request.
earlier:
  0.7.0:
    tasks[0].goals[4].all[2]: null
