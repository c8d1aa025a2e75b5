# An init container that puts a label of the chapter's namespace into the settings of the to-do list, if it may read it.
image: kiamol/ch17-todo-list-configurator
describedTags: [latest]
sizeMB: 20
contents: busybox
args: command
command: [/start.sh]
tools: [kubectl]
files:
  /start.sh: |
    #!/bin/sh
    banner=$(kubectl get namespace kiamol-ch17 -o 'jsonpath={.metadata.labels.kiamol}')
    echo "{ \"BannerMessage\": \"$banner\" }" | tee /config-out/config.json
