right:
  - kubectl set env deployment/db --from=secret/db-login --prefix=POSTGRES_
  - |
    kubectl patch deploy db -p 'spec: {template: {spec: {containers: [{name: db, envFrom: [{secretRef: {name: db-login}}], env: [{name: POSTGRES_PASSWORD, value: $(password)}]}]}}}'
  - |
    kubectl patch deploy db -p 'spec: {template: {spec: {containers: [{name: db, env: [{name: POSTGRES_PASSWORD_FILE, value: /login/password}], volumeMounts: [{name: login, mountPath: /login}]}], volumes: [{name: login, secret: {secretName: db-login}}]}}}'
wrong:
  - replace: "+  env:"
    with: "+  env:\n+  - { name: POSTGRES_HOST_AUTH_METHOD, value: trust }"
