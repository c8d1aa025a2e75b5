right:
  - |
    kubectl patch deploy worker -p 'spec: {template: {spec: {containers: [{name: worker, resources: {requests: null, limits: {memory: 0.5Gi}}}]}}}'
wrong:
  - kubectl set resources deploy worker --limits=memory=513Mi
  - |
    kubectl patch deploy worker -p 'spec: {template: {spec: {containers: [{name: worker, args: [--vm-bytes, 10M], resources: {limits: {memory: 300Mi}}}]}}}'
harmless:
  "kubectl set resources: change --requests": The text names no request.
  "kubectl set resources: change --limits": Every limit up to 512Mi that lets the program run is right.
