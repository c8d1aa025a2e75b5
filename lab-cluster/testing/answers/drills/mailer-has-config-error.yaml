right:
  - |
    kubectl patch cm mailer -p 'data: {SMTP_HOST: mail.example.com}'
wrong:
  - |
    kubectl patch deploy mailer -p 'spec: {template: {spec: {containers: [{name: mailer, envFrom: [{configMapRef: {name: mailer}}], env: [{name: SMTP_HOST, valueFrom: null, value: mail.example.com}]}]}}}'
