// The objects that `kubectl create` makes from flags, one function for each kind.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type CommandLine, flagList, flagOf, pairs } from '../command-line.ts';
import { kindNamed } from '../define-command.ts';
import type { Terminal } from '../terminal.ts';

type Fields = Readonly<Record<string, unknown>>;
/** Returns the fields of the new object besides its names. `metadata` replaces the default one. */
type Maker = (line: CommandLine, name: string, terminal: Terminal) => Fields;

export const MAKERS: Readonly<Record<string, Maker | undefined>> = {
  namespaces: () => ({}),
  serviceaccounts: () => ({}),
  configmaps: (line) => ({ data: pairs(line.flags.get('from-literal') ?? []) }),
  secrets: (line) => ({ type: 'Opaque', stringData: pairs(line.flags.get('from-literal') ?? []) }),
  resourcequotas: (line) => ({
    spec: {
      hard: pairs(flagList(line, 'hard')),
      ...(line.flags.has('scopes') && { scopes: flagList(line, 'scopes') }),
    },
  }),
  poddisruptionbudgets: (line) => ({
    spec: { selector: { matchLabels: pairs(flagList(line, 'selector')) }, ...budgetOf(line) },
  }),
  deployments: (line, name) => {
    const labels = { app: name };
    const containers = flagList(line, 'image').map((image) => ({ name: imageName(image), image, resources: {} }));
    const template = { metadata: { labels }, spec: { containers } };
    const replicas = Number(flagOf(line, 'replicas') ?? 1);
    return {
      metadata: { name, labels },
      spec: { replicas, selector: { matchLabels: labels }, strategy: {}, template },
    };
  },
  services: (line, name) => {
    const metadata = { name, labels: { app: name } };
    const [, kind = 'clusterip'] = line.words;
    if (kind === 'externalname')
      return { metadata, spec: { type: 'ExternalName', externalName: flagOf(line, 'external-name') } };
    const ports = flagList(line, 'tcp').map((pair) => {
      const [port, target = port] = pair.split(':').map(Number);
      return { name: pair.replace(':', '-'), port, targetPort: target, protocol: 'TCP' };
    });
    const type = { nodeport: 'NodePort', loadbalancer: 'LoadBalancer' }[kind] ?? 'ClusterIP';
    return { metadata, spec: { type, selector: { app: name }, ports } };
  },
  ingresses: (line) => ({
    spec: {
      ...(line.flags.has('class') && { ingressClassName: flagOf(line, 'class') }),
      rules: (line.flags.get('rule') ?? []).map(ingressRule),
    },
  }),
  priorityclasses: (line) => ({
    value: Number(flagOf(line, 'value') ?? 0),
    globalDefault: flagOf(line, 'global-default') === 'true',
    description: flagOf(line, 'description') ?? '',
    preemptionPolicy: flagOf(line, 'preemption-policy') ?? 'PreemptLowerPriority',
  }),
  roles: (line) => ({ rules: rulesOf(line) }),
  clusterroles: (line) => ({ rules: rulesOf(line) }),
  rolebindings: (line) => bindingOf(line),
  clusterrolebindings: (line) => bindingOf(line),
  jobs: (line, name, terminal) => {
    const from = flagOf(line, 'from');
    return from === undefined ? { spec: jobSpec(line, name, 'Never') } : jobFromCronJob(terminal, from, name);
  },
  cronjobs: (line, name) => ({
    spec: {
      schedule: flagOf(line, 'schedule'),
      jobTemplate: { metadata: { name }, spec: jobSpec(line, name, 'OnFailure') },
    },
  }),
};

function budgetOf(line: CommandLine): Fields {
  const [least, most] = [flagOf(line, 'min-available'), flagOf(line, 'max-unavailable')];
  return least === undefined ? { maxUnavailable: intOrString(most) } : { minAvailable: intOrString(least) };
}

/** `host/path*=service:port`. */
function ingressRule(text: string): Fields {
  const [, host = '', path = '', star, service = '', port = ''] =
    /^([^/]*)(\/[^*=]*)(\*?)=([^:]+):([^,]+)/.exec(text) ?? [];
  const number = intOrString(port);
  const backend = { service: { name: service, port: typeof number === 'number' ? { number } : { name: number } } };
  const paths = [{ path, pathType: star === '*' ? 'Prefix' : 'Exact', backend }];
  return { ...(host !== '' && { host }), http: { paths } };
}

export function intOrString(text = ''): string | number {
  return /^\d+$/.test(text) ? Number(text) : text;
}

/** `registry/nginx:1.27` names its container `nginx`. */
function imageName(image: string): string {
  return image.replace(/^.*\//, '').replace(/[:@].*$/, '');
}

function jobSpec(line: CommandLine, name: string, restartPolicy: string): Fields {
  const command = line.program.length > 0 ? { command: line.program } : {};
  return {
    template: {
      spec: { containers: [{ name, image: flagOf(line, 'image'), ...command, resources: {} }], restartPolicy },
    },
  };
}

function jobFromCronJob(terminal: Terminal, from: string, name: string): Fields {
  const kind = kindNamed('cronjob');
  const cronJob = terminal.get(kind, from.slice(from.indexOf('/') + 1)) as
    | (KubeObject & { readonly spec: { readonly jobTemplate: { readonly metadata?: Fields; readonly spec: Fields } } })
    | undefined;
  if (cronJob === undefined) throw new Error(`${from} not found`);
  const { jobTemplate } = cronJob.spec;
  const owner = {
    apiVersion: kind.apiVersion,
    kind: kind.kind,
    name: cronJob.metadata.name,
    uid: cronJob.metadata.uid,
    controller: true,
  };
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual' };
  return { metadata: { name, annotations, ownerReferences: [owner] }, spec: jobTemplate.spec };
}

/** One rule for each API group, like kubectl. */
function rulesOf(line: CommandLine): readonly Fields[] {
  const groups = new Map<string, string[]>();
  for (const resource of flagList(line, 'resource')) {
    const [word = '', subresource] = resource.split('/');
    const { group, plural } = kindNamed(word);
    groups.set(group, [...(groups.get(group) ?? []), subresource === undefined ? plural : `${plural}/${subresource}`]);
  }
  return [...groups].map(([group, resources]) => ({ verbs: flagList(line, 'verb'), apiGroups: [group], resources }));
}

function bindingOf(line: CommandLine): Fields {
  const role = flagOf(line, 'role');
  const apiGroup = 'rbac.authorization.k8s.io';
  const accounts = flagList(line, 'serviceaccount').map((account) => account.split(':'));
  return {
    roleRef: { apiGroup, kind: role === undefined ? 'ClusterRole' : 'Role', name: role ?? flagOf(line, 'clusterrole') },
    subjects: [
      ...flagList(line, 'user').map((name) => ({ kind: 'User', apiGroup, name })),
      ...flagList(line, 'group').map((name) => ({ kind: 'Group', apiGroup, name })),
      ...accounts.map(([namespace, name]) => ({ kind: 'ServiceAccount', namespace, name })),
    ],
  };
}
