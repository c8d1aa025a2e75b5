// The first releases installed fewer settings and programs on a node than today's components need. This adds the
// missing ones. Later releases saved those files again as they were, so the content decides what a file needs, and the
// format does not.
import type { SavedEntry, SavedFiles } from '../unix/files/saved-entries.ts';
import { programFile } from '../unix/system/executable.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const CHANGES: ReadonlyMap<string, (text: string) => string> = new Map([
  ['/var/lib/kubelet/config.yaml', withClientAuthority],
  [`${MANIFESTS}/kube-controller-manager.yaml`, withMountedKubeconfig],
]);

export function migrateNodeSettings(files: SavedFiles): SavedFiles {
  return files.map((entry): SavedEntry => {
    const [path, mode, uid, gid, modifiedAt, type, content] = entry;
    const change = type === 'file' ? CHANGES.get(path) : undefined;
    return change === undefined ? entry : [path, mode, uid, gid, modifiedAt, type, change(content)];
  });
}

/** Takes a whole disk. A control-plane node that was saved before etcdctl and etcdutl existed gets them. */
export function withEtcdTools(files: SavedFiles): SavedFiles {
  const paths = new Set(files.map(([path]) => path));
  if (!paths.has(`${MANIFESTS}/kube-apiserver.yaml`)) return files;
  const tools = ['etcdctl', 'etcdutl'].map(
    (name): SavedEntry => [`/usr/local/bin/${name}`, 0o755, 0, 0, 0, 'file', programFile(name)],
  );
  return [...files, ...tools.filter(([path]) => !paths.has(path))];
}

/** Without this section, a kubelet rejects the API server, so `kubectl logs` and `kubectl exec` fail. */
function withClientAuthority(configuration: string): string {
  if (!/^kind: KubeletConfiguration$/m.test(configuration) || /^["']?authentication\b/m.test(configuration))
    return configuration;
  return `${configuration.trimEnd()}\nauthentication:\n  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt\n`;
}

/** Those releases let the program read its kubeconfig from the node. Their manifest has neither of the two flags. */
function withMountedKubeconfig(manifest: string): string {
  const [, path] = /--kubeconfig=([\w./-]+)/.exec(manifest) ?? [];
  if (path === undefined || /--(?:authentication-kubeconfig|cluster-name)\b/.test(manifest)) return manifest;
  if (manifest.includes(`mountPath: ${path}`)) return manifest;
  const mounted = withFirstItem(
    manifest,
    'volumeMounts',
    `{ mountPath: ${path}, name: own-kubeconfig, readOnly: true }`,
  );
  return withFirstItem(mounted, 'volumes', `{ hostPath: { path: ${path}, type: FileOrCreate }, name: own-kubeconfig }`);
}

/** Edits the text, so that the user's comments and layout stay. */
function withFirstItem(manifest: string, list: string, item: string): string {
  return manifest.replace(
    new RegExp(`^ *${list}:\\n(?=( *)- )`, 'm'),
    (head, indent: string) => `${head}${indent}- ${item}\n`,
  );
}
