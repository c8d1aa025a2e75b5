# Creates volumes in a folder of the node for claims of the class local-path. The program is a script that asks the API server.
image: rancher/local-path-provisioner
sizeMB: 18
tags:
  newest: [v0.0.37]
tools: [http-echo]
files:
  /usr/bin/local-path-provisioner: |
    #!/bin/sh
    # Simplified: looks for new claims every 5 seconds, while the real program watches them.
    name=rancher.io/local-path
    account=/var/run/secrets/kubernetes.io/serviceaccount
    api=https://kubernetes.default.svc.cluster.local/api/v1
    home=${POD_NAMESPACE:-local-path-storage}
    while [ $# -gt 0 ]; do
      [ "$1" = --config ] && config=$2
      shift
    done

    ask() {
      curl -s --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" -H 'Content-Type: application/json' "$@"
    }

    send() { # what it reads, to a path
      cat > /tmp/body
      ask -X POST -d @/tmp/body "$1"
    }

    # Runs the script `setup` or `teardown` of the configuration in a pod on the node that has the folder.
    run_helper() { # script, volume, node, folder, bytes
      pod=helper-pod-$([ "$1" = setup ] && echo create || echo delete)-$2
      image=$(sed -n 's/^ *image: *//p' "$(dirname "$config")/helperPod.yaml" | head -n 1)
      jq -n --arg pod "$pod" --arg image "${image:-busybox}" --arg script "$1" --arg node "$3" --arg folder "$4" --arg bytes "$5" \
        --arg parent "$(dirname "$4")" '{apiVersion: "v1", kind: "Pod", metadata: {name: $pod}, spec: {
          nodeName: $node, restartPolicy: "Never",
          tolerations: [{operator: "Exists"}],
          containers: [{name: "helper-pod", image: $image, command: ["/bin/sh", ("/script/" + $script)],
            env: [{name: "VOL_DIR", value: $folder}, {name: "VOL_MODE", value: "Filesystem"}, {name: "VOL_SIZE_BYTES", value: $bytes}],
            volumeMounts: [{name: "script", mountPath: "/script"}, {name: "data", mountPath: $parent}]}],
          volumes: [{name: "script", configMap: {name: "local-path-config"}},
            {name: "data", hostPath: {path: $parent, type: "DirectoryOrCreate"}}]}}' |
        send "$api/namespaces/$home/pods" > /dev/null
      tries=0
      phase=
      while [ "$phase" != Succeeded ] && [ $tries -lt 60 ]; do
        sleep 1
        tries=$((tries + 1))
        phase=$(ask "$api/namespaces/$home/pods/$pod" | jq -r '.status.phase // "Unknown"')
      done
      ask -X DELETE "$api/namespaces/$home/pods/$pod" > /dev/null
      [ "$phase" = Succeeded ]
    }

    report() { # claim, reason, message
      echo "$1" | jq --arg reason "$2" --arg message "$3" --arg source "$name" --arg now "$(date -u +%Y-%m-%dT%H:%M:%SZ)" '{
        apiVersion: "v1", kind: "Event", metadata: {generateName: (.metadata.name + ".")}, type: "Normal", reason: $reason, message: $message,
        involvedObject: {apiVersion: "v1", kind: "PersistentVolumeClaim", namespace: .metadata.namespace, name: .metadata.name, uid: .metadata.uid},
        source: {component: $source}, firstTimestamp: $now, lastTimestamp: $now, count: 1}' |
        send "$api/namespaces/$(echo "$1" | jq -r .metadata.namespace)/events" > /dev/null
    }

    provision() { # claim
      volume=pvc-$(echo "$1" | jq -r .metadata.uid)
      node=$(echo "$1" | jq -r '.metadata.annotations["volume.kubernetes.io/selected-node"]')
      claim=$(echo "$1" | jq -r '.metadata.namespace + "/" + .metadata.name')
      base=$(jq -r --arg node "$node" '[.nodePathMap[] | select(.node == $node)] + [.nodePathMap[] | select(.node == "DEFAULT_PATH_FOR_NON_LISTED_NODES")] | .[0].paths[0]' "$config")
      folder=$base/${volume}_$(echo "$claim" | tr / _)
      echo "Creating volume $volume at $node:$folder"
      report "$1" Provisioning "External provisioner is provisioning volume for claim \"$claim\""
      run_helper setup "$volume" "$node" "$folder" 0 || return
      echo "$1" | jq --arg volume "$volume" --arg node "$node" --arg folder "$folder" --arg name "$name" '{
        apiVersion: "v1", kind: "PersistentVolume",
        metadata: {name: $volume, annotations: {"pv.kubernetes.io/provisioned-by": $name, "local.path.provisioner/selected-node": $node}},
        spec: {capacity: {storage: .spec.resources.requests.storage}, accessModes: .spec.accessModes, volumeMode: "Filesystem",
          storageClassName: .spec.storageClassName, persistentVolumeReclaimPolicy: "Delete",
          claimRef: {apiVersion: "v1", kind: "PersistentVolumeClaim", namespace: .metadata.namespace, name: .metadata.name, uid: .metadata.uid},
          hostPath: {path: $folder, type: "DirectoryOrCreate"},
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: "kubernetes.io/hostname", operator: "In", values: [$node]}]}]}}}}' |
        send "$api/persistentvolumes" > /dev/null
      report "$1" ProvisioningSucceeded "Successfully provisioned volume $volume"
    }

    http-echo -text=ok "-listen=:${HEALTH_PORT:-8080}" > /dev/null 2>&1 &
    echo "Provisioner started"
    while :; do
      ask "$api/persistentvolumeclaims" | jq -c --arg name "$name" '.items[]? | select((.spec.volumeName // "") == ""
        and .metadata.annotations["volume.kubernetes.io/storage-provisioner"] == $name
        and .metadata.annotations["volume.kubernetes.io/selected-node"] != null)' > /tmp/claims
      while read -r claim; do provision "$claim"; done < /tmp/claims
      ask "$api/persistentvolumes" | jq -r --arg name "$name" '.items[]? | select(.status.phase == "Released"
        and .spec.persistentVolumeReclaimPolicy == "Delete" and .metadata.annotations["pv.kubernetes.io/provisioned-by"] == $name)
        | .metadata.name + " " + .metadata.annotations["local.path.provisioner/selected-node"] + " " + .spec.hostPath.path' > /tmp/volumes
      while read -r volume node folder; do
        echo "Deleting volume $volume at $node:$folder"
        run_helper teardown "$volume" "$node" "$folder" 0 && ask -X DELETE "$api/persistentvolumes/$volume" > /dev/null
      done < /tmp/volumes
      sleep 5
    done
