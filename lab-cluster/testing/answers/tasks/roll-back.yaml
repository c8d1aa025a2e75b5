right:
  - |
    echo nginx:1.82-alpin > /opt/answers/image.txt
    kubectl -n <namespace> set image deployment/<app> nginx=<good>
    kubectl -n <namespace> patch deployment <app> -p 'metadata: { annotations: { kubernetes.io/change-cause: back to stable } }'
