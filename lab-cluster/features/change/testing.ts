// Tries a change to files in memory, and writes the manifests for that, for tests.
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import type { ChangeEffect, ChangeReport, ChangeRequest, ChangeSide } from './change-types.ts';
import { tryChange } from './try-change.ts';

/** Path below the repository → its text. Undefined removes the file. */
export type Files = Readonly<Record<string, string | undefined>>;

interface Tried extends ChangeReport {
  readonly effects: readonly ChangeEffect[];
  /** For each effect: `KIND REASON NAME`, with `!` in front if it fails. */
  readonly lines: readonly string[];
}

export function sideOf(files: Files): ChangeSide {
  const texts = Object.entries({ '.git/HEAD': '', ...files }).flatMap(([path, text]) =>
    text === undefined ? [] : [[`/shop/${path}`, text] as const],
  );
  return { request: { paths: ['/shop'] }, files: filesInMemory(Object.fromEntries(texts)) };
}

export async function triedChange(old: Files, edits: Files, more: Partial<ChangeRequest> = {}): Promise<Tried> {
  const [previous, next] = [sideOf(old), sideOf({ ...old, ...edits })];
  const showPath = (path: string): string => path.replace('/shop/', '');
  const result = await tryChange({
    previous,
    next,
    cluster: { addons: false },
    accepted: [],
    showPath,
    progress: () => undefined,
    ...more,
  });
  if (result.type === 'refused') throw new Error(result.errors.join('\n'));
  const effects = result.report.environments.flatMap((each) => each.effects);
  const lines = effects.map(({ fails, kind, reason, object }) =>
    `${fails ? '!' : ''}${kind} ${reason} ${object?.name ?? ''}`.trim(),
  );
  return { ...result.report, effects, lines };
}

export const CHART = { 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' };

export function manifest(type: string, name: string, body = '', metadata = ''): string {
  const [apiVersion, kind] = type.split(' ');
  return `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, ${metadata}}\n${body}\n`;
}

export function flux(spec = 'targetNamespace: default'): Files {
  const body = `spec: {interval: 5m, path: ./app, prune: true, sourceRef: {kind: GitRepository, name: flux-system}, ${spec}}`;
  return {
    'cluster/sync.yaml': manifest(
      'kustomize.toolkit.fluxcd.io/v1 Kustomization',
      'shop',
      body,
      'namespace: flux-system',
    ),
  };
}

export function argo(): Files {
  const body = `spec:
  project: default
  source: {repoURL: "https://git.example.com/team/shop.git", path: app, targetRevision: HEAD}
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  syncPolicy: {automated: {prune: true}}`;
  return { 'cluster/sync.yaml': manifest('argoproj.io/v1alpha1 Application', 'shop', body, 'namespace: argocd') };
}

/** A Deployment, and the Service web. */
export function web({
  name = 'web',
  image = 'nginx:1.27',
  spec = 'replicas: 2',
  pod = '',
  container = '',
  metadata = '',
} = {}): string {
  const body = `spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}, tier: front}}
    spec:
      ${pod}
      containers:
        - name: web
          image: ${image}
          readinessProbe: {httpGet: {path: /, port: 80}}
          resources: {requests: {cpu: 100m}}
          ${container}`;
  return (
    manifest('apps/v1 Deployment', name, body, metadata) +
    manifest('v1 Service', 'web', 'spec: {selector: {tier: front}, ports: [{port: 80}]}')
  );
}

export function database({ image = 'postgres:16', size = '1Gi', password = 'value: example', spec = '' } = {}): string {
  const body = `spec:
  ${spec}
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: ${image}
          readinessProbe: {tcpSocket: {port: 5432}}
          env: [{name: PGDATA, value: /var/lib/postgresql/data/pg}, {name: POSTGRES_PASSWORD, ${password}}]
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}}`;
  return (
    manifest('apps/v1 StatefulSet', 'db', body) +
    manifest('v1 Service', 'db', 'spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}')
  );
}

export function claim(name: string, spec = ''): string {
  return manifest(
    'v1 PersistentVolumeClaim',
    name,
    `spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${spec}}`,
  );
}

export function jobSpec(container: string, pod = ''): string {
  return `spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", ${container}}], ${pod}}}}`;
}

/** The two versions of a text in which each `«old|new»` is an edit. */
export function sidesOf(text: string): readonly [string, string] {
  const edits = /«(.*?)\|(.*?)»/gs;
  return [text.replace(edits, '$1'), text.replace(edits, '$2')];
}
