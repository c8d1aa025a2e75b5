kind: drill
title: The pipeline is forbidden
chapter: Cluster configuration and access
exams: [CKA, CKAD]
summary: A ServiceAccount has a role, and still gets 403.
minutes: 8
cluster: { kubernetes: latest }
picture: cluster
start: kubectl apply -f setup/
tasks:
  - title: The pipeline is forbidden
    text: |
      The ServiceAccount `deployer` of the namespace `ci` must patch Deployments in `shop`, and nothing more. It has a Role and a binding, but gets `Forbidden`.

      ```sh
      kubectl auth can-i patch deploy -n shop \
        --as system:serviceaccount:ci:deployer
      ```
    goals:
      - title: The account has a binding in shop
        points: 2
        object: rolebindings
        namespace: shop
        has: { subjects: [{ name: deployer, namespace: ci }] }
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
      # The binding names an account of the wrong namespace, and the rule the wrong group.
      kubectl patch rolebinding deployer -n shop --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"ci"}]'
      kubectl patch role deployer -n shop --type=json -p '[{"op":"replace","path":"/rules/0/apiGroups","value":["apps"]}]'
    explanation: The binding now names the real account, and the rule the group `apps`.
review:
  - The binding named `deployer` in `shop`, and the account is in `ci`.
  - The rule named Deployments in the core group, and they are in `apps`.
  - The API server checks neither when it stores them, so no rule matched the request.
