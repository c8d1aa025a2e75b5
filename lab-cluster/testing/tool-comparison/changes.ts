// The changes that go through the real kubectl, Helm 3 and Helm 4, and through our installer. Each is two versions of a
// chart.
import {
  boatDefinition,
  claim,
  claimSpec,
  manifest,
  password,
  podTemplate,
  settings,
  task,
  workload,
} from '../fixtures/delivery-objects.ts';

export const COMPARED_TOOLS = ['kubectl', 'helm3', 'helm4'] as const;
export type ComparedTool = (typeof COMPARED_TOOLS)[number];

type Both = readonly [before: string, after: string];

export interface Change {
  readonly name: string;
  readonly templates: Both;
  readonly crds?: Both;
  /** The text of `--set`, if any. */
  readonly set?: Both;
  /** Of both runs. */
  readonly flags?: Partial<Record<ComparedTool, string>>;
}

/** Each run replaces it, because CRDs have no namespace. */
const GROUP = 'group.example.com';
const KEEP = { 'helm.sh/resource-policy': 'keep' };
const FORCE = { kubectl: '--force', helm3: '--force', helm4: '--server-side=false --force-replace' };

const change = (name: string, before: string, after: string, more: Partial<Change> = {}): Change => ({
  name,
  templates: [before, after],
  ...more,
});
/** With an earlier and a later update, and a removal, which show what a rejection stops. */
const amongOthers = (name: string, before: string, after: string, more: Partial<Change> = {}): Change =>
  change(
    name,
    settings('early') + settings('gone') + before + nightly('1'),
    settings('early', 'b') + after + nightly('2'),
    more,
  );
const nightly = (hour: string): string => {
  const jobTemplate = { spec: { template: podTemplate({}, 'nightly', { restartPolicy: 'Never' }) } };
  return manifest('batch/v1', 'CronJob', 'late', { spec: { schedule: `0 ${hour} * * *`, suspend: true, jobTemplate } });
};
const service = (spec: object = {}): string =>
  manifest('v1', 'Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } });
const web = (container: object = {}, spec: object = {}): string => workload('web', { container, spec });
const database = (size: string, container: object = {}): string =>
  workload('db', {
    kind: 'StatefulSet',
    container,
    spec: { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec(size) }] },
  });
const hook = (events: string, policy?: string): Record<string, string> => ({
  'helm.sh/hook': events,
  ...(policy && { 'helm.sh/hook-delete-policy': policy }),
});
/** It completes without a node. */
const migration = (script: string, policy?: string): string =>
  task('migrate', script, hook('pre-install,pre-upgrade', policy), { completions: 0 });
const binding = (name: string): string =>
  manifest('rbac.authorization.k8s.io/v1', 'RoleBinding', 'reader', {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
  });
const autoscaler = (version: string, maxReplicas: number): string =>
  manifest(`autoscaling/${version}`, 'HorizontalPodAutoscaler', 'web', {
    spec: { maxReplicas, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
  });
const budget = (version: string): string =>
  manifest(`policy/${version}`, 'PodDisruptionBudget', 'web', { spec: { minAvailable: 1 } });
const secret = (body: object): string => manifest('v1', 'Secret', 'login', body);
const boat = (spec: object): string => manifest(`${GROUP}/v1`, 'Boat', 'ferry', { spec });
const pod = (container: object): string =>
  manifest('v1', 'Pod', 'alone', { ...podTemplate(container), metadata: { name: 'alone' } });
const variable = (source: object): object => ({ env: [{ name: 'MODE', ...source }] });
const newImage = { image: 'nginx:1.28' };
const fromValues = web(variable({ value: 'mode-{{ .Values.mode }}' }));
const byRevision = web(variable({ value: 'r{{ .Release.Revision }}' })) + task('seed-{{ .Release.Revision }}', 'true');

export const CHANGES: readonly Change[] = [
  change(
    'image',
    web() + database('1Gi') + workload('agent', { kind: 'DaemonSet' }),
    web(newImage) + database('1Gi', newImage) + workload('agent', { kind: 'DaemonSet', container: newImage }),
  ),
  change(
    'only-settings',
    settings('web') + web({ envFrom: [{ configMapRef: { name: 'web' } }] }),
    settings('web', 'b') + web({ envFrom: [{ configMapRef: { name: 'web' } }] }),
  ),
  change('renamed', web() + service(), workload('shop') + service({ selector: { app: 'shop' } })),
  change('other-kind', workload('db'), database('1Gi')),
  change('removed-claims', claim('lost') + claim('kept', claimSpec(), KEEP) + web(), web()),
  change('removed-replicas', web({}, { replicas: 3 }), web()),
  change('default-written', web(), web({ imagePullPolicy: 'IfNotPresent' })),
  change('default-removed', web({ imagePullPolicy: 'IfNotPresent' }), web()),
  change(
    'value-from',
    web(variable({ value: 'a' })),
    web(variable({ valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } })),
  ),
  change(
    'probe-handler',
    web({ readinessProbe: { httpGet: { port: 80 } } }),
    web({ readinessProbe: { tcpSocket: { port: 80 } } }),
  ),
  change('recreate-strategy', web(), web({}, { strategy: { type: 'Recreate' } })),
  change('node-port-removed', service({ type: 'NodePort' }), service()),
  change(
    'second-protocol',
    service({ ports: [{ name: 'tcp', port: 53 }] }),
    service({
      ports: [
        { name: 'tcp', port: 53 },
        { name: 'udp', port: 53, protocol: 'UDP' },
      ],
    }),
  ),
  change(
    'duplicate-variable',
    web(variable({ value: 'a' })),
    web({
      env: [
        { name: 'MODE', value: 'a' },
        { name: 'MODE', value: 'b' },
      ],
    }),
  ),
  change(
    'duplicate-removed',
    web({
      env: [
        { name: 'MODE', value: 'a' },
        { name: 'MODE', value: 'a' },
      ],
    }),
    web(variable({ value: 'a' })),
    { flags: { helm4: '--server-side=false' } },
  ),
  change('removed-definition', boatDefinition(GROUP) + web(), web()),
  change('secret-key-removed', secret({ stringData: { user: 'a', old: 'b' } }), secret({ stringData: { user: 'a' } })),
  change('new-api-version', web() + autoscaler('v1', 3), web() + autoscaler('v2', 4)),
  amongOthers('selector', web(), workload('web', { app: 'shop' })),
  amongOthers('claim-template', database('1Gi'), database('2Gi')),
  amongOthers('storage-class', claim('data'), claim('data', claimSpec('1Gi', 'fast'))),
  amongOthers('job', task('seed', 'echo 1'), task('seed', 'echo 2')),
  amongOthers('headless', service(), service({ clusterIP: 'None' })),
  amongOthers(
    'role-and-secret-type',
    binding('view') + secret({}),
    binding('edit') + secret({ type: 'example.com/token' }),
  ),
  amongOthers(
    'immutable-settings',
    `${settings('fixed')}immutable: true\n`,
    `${settings('fixed', 'b')}immutable: true\n`,
  ),
  amongOthers('bare-pod', pod({}), pod(variable({ value: 'a' }))),
  amongOthers('invalid-creation', '', service({ ports: [{ port: 70_000 }] })),
  amongOthers('unknown-field', web(), web({ ...newImage, imagePolicy: 'Always' })),
  amongOthers('removed-api-version', budget('v1'), budget('v1beta1')),
  amongOthers('forced-selector', web(), workload('web', { app: 'shop' }), { flags: FORCE }),
  amongOthers('forced-invalid', web(), web({}, { replicas: -1 }), { flags: FORCE }),
  amongOthers('rollback', binding('view'), binding('edit') + settings('new'), {
    flags: { kubectl: '--server-side', helm3: '--atomic', helm4: '--rollback-on-failure' },
  }),
  amongOthers('hook-job', migration('echo 1'), migration('echo 2')),
  amongOthers('hook-that-stays', migration('echo 1', 'hook-failed'), migration('echo 2', 'hook-failed')),
  change(
    'hook-events',
    settings('first', 'a', hook('pre-install')) + settings('old', 'a', hook('post-install')) + web(),
    settings('first', 'b', hook('pre-install')) +
      settings('brief', 'a', hook('post-upgrade', 'hook-succeeded')) +
      web(),
  ),
  amongOthers('hook-becomes-object', settings('web', 'a', hook('pre-install')), settings('web')),
  amongOthers('object-becomes-hook', settings('web'), settings('web', 'a', hook('pre-upgrade'))),
  change('random-password', password(), password()),
  change('looked-up-password', password({ keeps: true }), password({ keeps: true })),
  change('revision', byRevision, byRevision),
  change('values-left-out', fromValues, fromValues, { set: ['mode=fast', ''] }),
  change('crds-folder', boat({ size: 1 }), boat({ size: 2, crew: 3 }), {
    crds: [boatDefinition(GROUP), boatDefinition(GROUP, ['size', 'crew'])],
  }),
];

export function chartOf({ templates, crds }: Change, side: 0 | 1, namespace: string): Readonly<Record<string, string>> {
  const own = (text: string): string => text.replaceAll(GROUP, `${namespace}.example.com`);
  return {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'values.yaml': 'mode: slow\n',
    'templates/all.yaml': own(templates[side]),
    ...(crds && { 'crds/all.yaml': own(crds[side]) }),
  };
}
