kind: drill
title: The database times out
chapter: Services and networking
exams: [CKA, CKAD]
summary: Since an application moved, it cannot connect.
lesson: network-policy
docs:
  title: Network Policies
  url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
minutes: 8
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The database times out
    text: |
      The pod `api` has moved to the namespace `shop`. Since then, its connections to the Service `db` in `data` time out.

      Let it in, whichever IP address it gets. No other pod may reach the database.
    goals:
      - title: api in shop reaches db, and the repair fits future pods
        points: 5
        holds:
          all:
            - { reach: service/db, namespace: data, port: 6379, from: { object: pod/api, namespace: shop } }
            - object: networkpolicies
              namespace: data
              has: { spec: { ingress: [{ from: [{ ipBlock: {} }] }] } }
              count: 0
              wanted: a rule with selectors instead of an ipBlock
            - object: networkpolicies
              namespace: data
              where: >-
                object.spec.ingress.exists(rule, rule.from.exists(peer,
                !has(peer.podSelector.matchLabels) && peer.podSelector.matchExpressions.all(e, e.operator == 'NotIn') ||
                !has(peer.namespaceSelector.matchLabels) && peer.namespaceSelector.matchExpressions.all(e, e.operator == 'NotIn')))
              count: 0
              wanted: selectors that name what is allowed, because NotIn also matches new pods and namespaces
        for: 1s
      - title: blog in shop does not
        points: 0
        all:
          - { object: pod/blog, namespace: shop }
          - not: { reach: service/db, namespace: data, from: { object: pod/blog, namespace: shop } }
      - title: api in test does not
        points: 0
        all:
          - { object: pod/api, namespace: test }
          - not: { reach: service/db, namespace: data, from: { object: pod/api, namespace: test } }
      - title: Pods in the other namespaces do not
        points: 0
        all:
          - not: { reach: service/db, namespace: data, from: { object: pod/report, namespace: data } }
          - not: { reach: service/db, namespace: data, from: { object: pod/api } }
    hints:
      - when: { object: networkpolicies, namespace: data, count: 0 }
        say: Without the policy, every pod reaches the database. Click **Undo**, and change it.
        mistake: kubectl delete networkpolicy db -n data
      - when:
          object: networkpolicy/db
          namespace: data
          where: size(object.spec.ingress[0].from) > 1 && object.spec.ingress[0].from.exists(f, !has(f.podSelector))
        say: Two items in `from` mean "or". Put `namespaceSelector` and `podSelector` into one item, with one dash.
        mistake: |
          kubectl patch networkpolicy db -n data -p '{"spec":{"ingress":[{"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}}},{"podSelector":{"matchLabels":{"app":"api"}}}],"ports":[{"port":6379}]}]}}'
      - when: { reach: service/db, namespace: data, from: { object: pod/blog, namespace: shop } }
        say: The whole namespace gets in now. The item needs a `podSelector`, too.
        mistake: |
          kubectl patch networkpolicy db -n data -p '{"spec":{"ingress":[{"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}}}],"ports":[{"port":6379}]}]}}'
      - when: { reach: service/db, namespace: data, from: { object: pod/api, namespace: test } }
        say: An empty `namespaceSelector` matches all namespaces. Name `shop`.
        mistake: |
          kubectl patch networkpolicy db -n data -p '{"spec":{"ingress":[{"from":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"app":"api"}}}],"ports":[{"port":6379}]}]}}'
      - when:
          all:
            - object: networkpolicy/db
              namespace: data
              has: { spec: { ingress: [{ from: [{ namespaceSelector: { matchLabels: { name: shop } } }] }] } }
            - { object: namespaces, labels: name=shop, count: 0 }
        say: The namespace has no label `name`. Every namespace has `kubernetes.io/metadata.name`.
        mistake: |
          kubectl patch networkpolicy db -n data -p '{"spec":{"ingress":[{"from":[{"namespaceSelector":{"matchLabels":{"name":"shop"}},"podSelector":{"matchLabels":{"app":"api"}}}],"ports":[{"port":6379}]}]}}'
      - say: A timeout often means that packets are dropped. Run `kubectl describe networkpolicy -n data`.
      - say: A `podSelector` alone matches only pods in the namespace of the policy.
    solution: |
      # A timeout suggests dropped packets. The policy has only a podSelector, which means pods in its own namespace.
      kubectl describe networkpolicy -n data
      # Add the namespace to the same item, without a dash. A client must then match both selectors.
      kubectl edit networkpolicy db -n data <<'DIFF'
       - podSelector:
           matchLabels:
             app: api
      +  namespaceSelector:
      +    matchLabels:
      +      kubernetes.io/metadata.name: shop
      DIFF
    explanation: Both selectors are in one item, so a client must match both.
    trace: { object: networkpolicy/db, namespace: data }
review:
  - The policy allowed `app=api` with a `podSelector` alone.
  - That means pods in its own namespace, `data`.
  - Packets from `shop` were dropped, so the client waited until it timed out.
earlier:
  0.7.0:
    tasks[0].goals[0].title: api in shop reaches db
    tasks[0].goals[0].holds.all[2]: null
