title: Name a pod
items: [cka/logs]
lesson: labels
cluster: { preset: managed, workers: 1 }
start: kubectl create deployment web --image=nginx:1.27
text: Write the name of the pod of `web` to `/opt/answers/name`, as `pod/NAME`.
goals:
  - { title: The name is there, file: /opt/answers/name, sameAs: kubectl get pods -l app=web -o name }
solution: kubectl get pods -l app=web -o name > /opt/answers/name
explanation: The shell writes the file.
