right:
  - |
    kubectl patch deploy report -p 'spec: {template: {spec: {containers: [{name: report, resources: {requests: {cpu: null}, limits: {cpu: 0.5}}}]}}}'
wrong:
  - kubectl set resources deploy report --requests=cpu=1
