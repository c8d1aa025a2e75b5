title: Opening day
chapter: Ship your own application
summary: Five things go wrong. Ready?
problem: The flyers are out, and the queue goes round the block. Of all days, the admins have picked this one to upgrade the cluster's nodes.
docs:
  title: Disruptions
  url: https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
minutes: 20
project: cafe
continues: 78-cafe-environments
picture: application
cluster: { kubernetes: latest }
start: sh setup/prepare.sh; kubectl apply -k overlays/production; sleep 40
tasks:
  - title: The evening before
    text: |
      Before admins upgrade a node, they move its pods out of the way by evicting them. That's called **draining** the node. Tonight they're practising, and they're in a hurry, so they drain every node that runs your frontend at the same time.
    question:
      ask: Your frontend has several replicas. Will the drain leave one of them running?
      choices:
        - text: Not unless you've asked for that separately
          right: true
          why: A drain doesn't look at your replica count. It only holds back if a PodDisruptionBudget tells it to.
        - text: Yes, just like a rolling update
          why: A Deployment's strategy only applies to its own rollouts. A drain knows nothing about it.
      outcome: |
        cafe=$(kubectl get gateways -A -o jsonpath='{.items[0].status.addresses[0].value}')
        pods=$(kubectl get pods -n production -o 'custom-columns=N:.metadata.name,I:.spec.containers[*].image' | awk '$2 ~ /cafe-web/ { print $1 }')
        kubectl label pods -n production $pods drained=tonight >/dev/null
        nodes=$(kubectl get pods -n production $pods -o jsonpath='{.items[*].spec.nodeName}')
        for node in $nodes; do kubectl drain $node --pod-selector=drained=tonight --timeout=30s 2>&1 | grep evicting & done
        for guest in Ada Ben Cleo Dev Emma Femi; do
          curl -sS -m 4 -H 'Host: cafe.example' -d drink=Latte -o /dev/null -w '%{http_code}' "http://$cafe/order" 2>/dev/null | grep -q 303 && echo "$guest gets a coffee." || echo "$guest gets an error."
          sleep 2
        done
        wait
        kubectl uncordon $nodes >/dev/null
    explanation: All the old pods stopped while their replacements were still starting, so for a moment nobody was behind the counter. Tomorrow, the drain will have to wait for the new pods.

  - title: Get through the day
    open: k8s/budgets.yaml
    text: |
      It's opening day, and five things are about to go wrong in production. **Check your files once as they are**, and watch what breaks.

      With only one Redis, you can't take orders while it's down, and that's fine. But an order that you've confirmed has to be there when it comes back. By default, Redis only saves now and then, and when it shuts down properly. With the arguments `--appendonly` and `yes`, it saves every second.

      Remember to list any new file in `k8s/kustomization.yaml`.
    goals:
      - title: Every customer must be served in a rush of 10 orders a second.
        figures: The rush
        rehearse: [{ rush: 10 }]
      - title: Every customer must be served while we release version 2.
        figures: The release
        rehearse: [{ release: [web], tag: "2", lossless: true }, { visit: /, shows: [version 2] }]
      - title: A drain of all frontend and API pods must finish without turning a customer away.
        figures: The drain
        rehearse: [{ drain: [web, api], lossless: true }]
      - title: A drain must be able to evict the store too.
        figures: The eviction
        rehearse: [{ drain: [store] }]
      - title: A confirmed order must survive when the store's node loses power for a minute.
        figures: The power cut
        rehearse:
          - switchOff: [store]
            keeps: { visit: /order, form: drink=Espresso&name=Linus, shows: [Espresso for Linus] }
    hints:
      - say: A **PodDisruptionBudget** tells a drain how many of your pods may be down at once. Give the frontend and the API one each, so that their pods leave one at a time. Don't give the store a budget that keeps its only pod running, or the drain will wait for ever.
      - { say: "The lesson *Rehearse a release* shows how a budget slows a drain down.", lesson: rehearsals }
      - say: |
          This prints a draft. Change the selector to match your own pods' labels.

          ```sh
          kubectl create pdb web --selector=app=web --max-unavailable=1 --dry-run=client -o yaml
          ```
    explanation: |
      Your café is open!

      **What one store can't survive.** While your only store was down, customers couldn't order. That happens with our solution too. A power cut can still cost you the last second of orders, and a broken disk would take them all. Adding a replica wouldn't help, because you'd just get two different lists of orders. The next step would be a database with replication and failover, plus backups.
review:
  - A PodDisruptionBudget slows down planned evictions, such as a drain. It can't stop a node from failing.
  - A disk only keeps what the program has actually written to it.
  - When you take your folder along, it comes with the commands that run the café on kind or minikube.
earlier:
  0.32.0:
    tasks[0].question.ask: Your page has several replicas. Does a drain leave one of them running?
    tasks[0].question.choices:
      - text: Yes, as in a rolling update
        why: A Deployment's strategy applies only to its own rollouts.
      - text: Only if another object demands it
        right: true
        why: A drain respects PodDisruptionBudgets. It does not look at the number of replicas.
