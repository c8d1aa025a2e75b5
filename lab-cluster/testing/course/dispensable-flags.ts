// The flags that solutions of drills and exam tasks use, and that no lesson's task practises. Each has a way without
// it, which a task does.

const OTHER_WAYS: Readonly<Record<string, string>> = {
  'kubectl --show-events': 'describe one pod by its name',
  'kubectl --no-headers': 'leave out the first line with tail',
  'kubectl --from-file': 'write the ConfigMap as a manifest',
  'kubectl --cluster-ip': 'write clusterIP in the manifest',
  'kubectl --class': 'write ingressClassName in the manifest',
  'kubectl --overrides': 'write the pod as a manifest',
  'kubectl --kubeconfig': 'copy the file to ~/.kube/config',
  'etcdutl --bump-revision': 'restore without it, and restart the components that cache objects',
  'etcdutl --mark-compacted': 'it only goes with --bump-revision',
};

export const DISPENSABLE: ReadonlySet<string> = new Set(Object.keys(OTHER_WAYS));
