right:
  - |
    kubectl set env deploy/web THEME=winter
    kubectl set image deploy/web web=nginx:1.27
wrong:
  - |
    kubectl rollout undo deploy web
    kubectl rollout undo deploy web
