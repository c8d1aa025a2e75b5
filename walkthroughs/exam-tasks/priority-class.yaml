title: Give a Deployment a priority just below the highest
items: [cka/scheduling]
lesson: priorities
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  shade: colour
  top: [{ value: 50000, below: 49999 }, { value: 800000, below: 799999 }, { value: 120000, below: 119999 }]
start: |
  kubectl create namespace <namespace>
  kubectl create priorityclass <colour> --value=<top.value>
  kubectl create priorityclass <shade> --value=9000
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
text: |
  1. Create the PriorityClass `<app>-priority`. Its value is one less than the highest value among the classes that users have created.
  2. Pods of this class must never preempt other pods.
  3. Run the Deployment `<app>` in the namespace `<namespace>` with this class.
goals:
  - title: The class has the value and the policy
    points: 2
    all:
      - { object: priorityclass/<app>-priority, has: { value: <top.below>, preemptionPolicy: Never, globalDefault: false } }
      - { unchanged: priorityclass/<colour> }
  - title: Both pods run with it
    points: 2
    object: pods
    namespace: <namespace>
    has: { spec: { priorityClassName: <app>-priority } }
    labels: app=<app>
    condition: Ready
    count: 2
solution: |
  # The highest class without the prefix system- has <top.value>.
  kubectl get priorityclasses --sort-by=.value
  kubectl create priorityclass <app>-priority --value=<top.below> --preemption-policy=Never
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   dnsPolicy: ClusterFirst
  +priorityClassName: <app>-priority
  DIFF
explanation: |
  The two classes whose names begin with `system-` come with the cluster. A pod gets its priority when it is created.
