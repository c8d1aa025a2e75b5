right:
  - |
    kubectl patch deploy legacy -p 'spec: {template: {spec: {containers: [{name: legacy, livenessProbe: {initialDelaySeconds: 30}}]}}}'
wrong:
  - |
    kubectl patch deploy legacy -p 'spec: {template: {spec: {containers: [{name: legacy, livenessProbe: {initialDelaySeconds: 3600}}]}}}'
  - |
    kubectl patch deploy legacy -p 'spec: {template: {spec: {containers: [{name: legacy, readinessProbe: null}]}}}'
  - |
    kubectl patch deploy legacy -p 'spec: {template: {spec: {containers: [{name: legacy, livenessProbe: {initialDelaySeconds: 30, timeoutSeconds: 60}}]}}}'
  - |
    kubectl patch deploy legacy -p 'spec: {template: {spec: {containers: [{name: legacy, livenessProbe: {initialDelaySeconds: 50, httpGet: {port: 80}}}]}}}'
harmless:
  "kubectl edit: change httpGet.path": This program answers on every path.
  "kubectl edit: change startupProbe.periodSeconds": The program still gets more than its 20 s.
  "kubectl edit: change startupProbe.failureThreshold": The program still gets more than its 20 s.
