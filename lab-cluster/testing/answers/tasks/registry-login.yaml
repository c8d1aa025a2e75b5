right:
  - |
    echo '{"auths":{"https://registry.example.com":{"auth":"'$(printf <person>:<token> | base64)'"}}}' > config.json
    kubectl -n <namespace> create secret docker-registry <colour>-registry --from-file=.dockerconfigjson=config.json
    kubectl -n <namespace> create serviceaccount <app>
    kubectl -n <namespace> patch serviceaccount <app> -p '{"imagePullSecrets":[{"name":"<colour>-registry"}]}'
    kubectl -n <namespace> set serviceaccount deployment/<app> <app>
