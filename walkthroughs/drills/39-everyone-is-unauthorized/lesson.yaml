kind: drill
title: All logins fail
chapter: Troubleshooting
exams: [CKA]
summary: kubectl is Unauthorized, with a kubeconfig that worked an hour ago.
lesson: users-and-certificates
docs:
  title: Troubleshooting kubectl
  url: https://kubernetes.io/docs/tasks/debug/debug-cluster/troubleshoot-kubectl/
minutes: 6
picture: cluster
cluster: { kubernetes: latest, preset: kubeadm, workers: 1 }
start: |
  kubectl create deployment shop --image=nginx:1.27
  kubectl rollout status deployment shop
  kubelab fault apply shift-clock control-plane --by 400d
tasks:
  - title: All logins fail
    text: |
      For an hour, every administrator has got `Unauthorized`. No kubeconfig has changed, and the certificates were renewed last week.

      Find the cause. `ssh NODE` opens a shell on `control-plane` or `node-1`.

      Then order its repair with `kubelab fault repair FAULT TARGET`, and list the nodes. `kubelab fault list` has the names of all faults.
    goals:
      - title: The cause is repaired
        points: 3
        fault: shift-clock
        target: control-plane
        is: repaired
      - title: You can list the nodes
        points: 1
        any:
          - { requested: list, resource: nodes }
          - { printed: "^node-1 +(Not)?Ready|^node/node-1$", wanted: the list of the nodes }
      - title: The control plane works
        points: 1
        all: [{ not: { fault: any } }, { running: kube-scheduler }, { running: kube-controller-manager }]
    hints:
      - when: { printed: "found no fault expire-certificate" }
        say: The certificates are valid. But a server compares their dates with something of its own.
        mistake: kubelab fault repair expire-certificate admin
      - when: { printed: "found no fault shift-clock" }
        say: Name the machine that checks the certificates. Compare `date` on each machine.
        mistake: kubelab fault repair shift-clock node-1
      - when: { printed: "cannot set date" }
        say: You have found the cause. These machines do not let you set the date, so use `kubelab fault repair shift-clock MACHINE`.
        mistake: ssh control-plane sudo date -s 2026-01-01
      - when: { fault: kill, is: repaired }
        say: A restart changes nothing. The API server rejects a valid certificate, so ask what it compares it with.
        mistake: kubelab component kubelet/node-1 stop; kubelab component kubelet/node-1 start
      - when: { printed: "^A drill hides its faults" }
        say: A drill lists no active fault, and repairs only the one that you name with its target. Look around on the machines first.
        mistake: kubelab fault repair all
      - say: 401 means that the login failed, so RBAC is not the cause. When is a certificate not valid?
      - say: Compare `date` with `ssh control-plane date`.
    solution: |
      # The API server checks certificates against its own clock, and that clock is 400 days ahead.
      date
      ssh control-plane date
      kubelab fault repair shift-clock control-plane
      # A component that was restarted with the wrong date needs a moment to return.
      until kubectl get nodes; do sleep 5; done
    explanation: With the right date, the same certificates are valid again. On real machines, a time service such as chrony keeps the clocks right.
review:
  - The clock of `control-plane` was 400 days ahead.
  - Certificates last one year, so the API server treated all of them as expired.
  - It answered kubectl, the kubelets and the controllers with 401, which names no reason.
earlier:
  0.7.0:
    tasks[0].goals[1]: { title: You can list the nodes, points: 1, requested: list, resource: nodes }
