right:
  - |
    kubectl patch deploy notes -p 'spec: {template: {spec: {containers: [{name: notes, volumeMounts: [{mountPath: /data, $patch: delete}, {name: disk, mountPath: /data/, subPath: notes}]}], volumes: [{name: disk, persistentVolumeClaim: {claimName: notes-data}}]}}}'
wrong:
  - replace: "claimName: notes-data"
    with: "claimName: notes-data\n+    readOnly: true"
