right:
  - |
    kubectl patch deploy thumbs -p 'spec: {template: {spec: {containers: [{name: thumbs, volumeMounts: [{name: scratch, mountPath: /tmp/}]}], volumes: [{name: scratch, emptyDir: {medium: Memory, sizeLimit: 8Mi}}]}}}'
wrong:
  - |
    kubectl patch deploy thumbs -p 'spec: {template: {spec: {containers: [{name: thumbs, securityContext: {privileged: true}, volumeMounts: [{name: scratch, mountPath: /tmp}]}], volumes: [{name: scratch, emptyDir: {medium: Memory, sizeLimit: 8Mi}}]}}}'
  - replace: "mountPath: /tmp"
    with: "mountPath: /tmp\n+    readOnly: true"
