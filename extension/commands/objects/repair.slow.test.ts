// Tests that the editor always shows a way on: the quick fixes that repair the cluster, stand-ins for a file, and a
// rejected Apply.
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { configMapText, deploymentText, serviceText, together } from '../../test/manifests.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';

const ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  rules: [{ http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] } }]
`;
const web = deploymentText('web', 1, 'nginx:1.27', '          envFrom: [{ configMapRef: { name: paint } }]\n');
const shop = together(configMapText('paint'), web, serviceText('web', 'ClusterIP'), ingress);
const settings = { 'kubelab.openClusterViewOnApply': false };
const PAINT = '/api/v1/namespaces/default/configmaps/paint';

async function problems(user: User): Promise<readonly string[]> {
  await user.call('skip', { ms: 70_000 });
  await user.waits(2);
  return [...user.app.verdicts.problems, ...user.app.verdicts.reminders].map(({ title }) => title);
}

/** The editor's own Apply would install one. */
async function appliesWithoutController(user: User): Promise<void> {
  await user.saves();
  await user.runs('openKubelabTerminal');
  await user.types('kubectl apply -f shop.yaml');
  await user.waits(1);
}

/** Takes the quick fix of an underline in the active editor. */
async function fixes(user: User, label: string): Promise<void> {
  const { languages } = user.window;
  const { document } = user.editor;
  const asked = languages.api
    .getDiagnostics(document.uri)
    .map(({ range }) => languages.ask<api.CodeAction[]>('provideCodeActions', document, range, { diagnostics: [] }));
  const fix = (await Promise.all(asked)).flat().find((each) => each?.title.startsWith(label));
  expect(fix?.command?.command, user.transcript).toBe('kubelab.repair');
  await user.runs('repair', ...(fix?.command?.arguments ?? []));
}

test('quick fixes roll a bad release back, install the ingress controller and restart a workload', () =>
  withUser({ files: { 'shop.yaml': shop }, settings }, async (user) => {
    await user.opens('shop.yaml');
    await appliesWithoutController(user);
    expect(await problems(user)).toEqual(['Ingress web']);
    await user.replaces('nginx:1.27', 'nginx:1.277');
    await appliesWithoutController(user);
    expect(await problems(user)).toEqual(['Deployment web', 'Ingress web']);
    await user.has(serviceText('lost', 'ClusterIP', undefined, 'none'));
    expect(await problems(user), 'the newest comes first').toEqual(['Service lost', 'Deployment web', 'Ingress web']);
    await user.call('api', { method: 'DELETE', path: '/api/v1/namespaces/default/services/lost' });
    await fixes(user, 'Roll back to revision 1');
    await fixes(user, 'Install Traefik');
    expect((await user.call('why', { object: 'ingresses/default/web' }))?.verdict, 'while the controller starts').toBe(
      'waiting',
    );
    expect(await problems(user)).toEqual([]);
    expect((await user.call('verdicts', null)).entrance?.object).toBe('ingresses/default/web');
    await user.has(configMapText('paint', 'blue'));
    expect(await problems(user)).toEqual(['Deployment web']);
    await fixes(user, 'Restart web');
    expect(await problems(user)).toEqual([]);

    await user.call('pause', null);
    await user.call('restore', { revision: user.app.lab.state?.revision ?? 0 });
    for (const ms of [1, 500, 2000, 3000]) {
      await user.call('skip', { ms });
      const { problems: rows } = await user.call('verdicts', null);
      expect(
        rows.filter(({ object }) => object.includes('/default/')),
        'restarting workloads are not broken',
      ).toEqual([]);
    }
  }));

test('a rollback that undoes two changes asks first', () =>
  withUser({ settings }, async (user) => {
    const stored = async () => JSON.stringify(await user.get('/apis/apps/v1/namespaces/default/deployments/web'));
    await user.has(deploymentText('web', 1), 30);
    await user.has(deploymentText('web', 1, 'nginx:1.277', '          env: [{ name: COLOUR, value: blue }]\n'));
    await problems(user);
    const { remedy } = (await user.call('why', { object: 'deployments/default/web' })) ?? {};
    await user.runs('repair', remedy);
    expect(user.transcript).toContain('This undoes the changes to the image of web and the env of web.');
    expect(await stored()).toContain('"image":"nginx:1.277"');
    await user.answers('Roll Back').runs('repair', remedy);
    expect(await stored()).toContain('"image":"nginx:1.27"');
  }));

test.each([
  ['nginx:1.27', true],
  ['nginx:1.276', false],
])('after a revision with %s, the lenses of a broken workload offer Roll Back: %s', (image, isOffered) => {
  const broken = deploymentText('web', 1, 'nginx:1.277');
  return withUser({ files: { 'web.yaml': broken }, settings }, async (user) => {
    await user.has(deploymentText('web', 1, image), 30);
    await user.has(broken);
    await user.opens('web.yaml');
    expect(await problems(user)).toEqual(['Deployment web']);
    const { languages } = user.window;
    const lenses = await languages.ask<api.CodeLens[]>('provideCodeLenses', user.editor.document);
    expect(JSON.stringify(lenses).includes('kubelab.undoRollout')).toBe(isOffered);
  });
});

test('on minikube, a request succeeds after the quick fix has installed the ingress controller', () =>
  withUser({ files: { 'shop.yaml': shop }, settings }, async (user) => {
    await user.has(configMapText('paint'));
    const local = {
      tool: 'minikube',
      name: 'minikube',
      runtime: 'containerd',
      controlPlanes: [{}],
      workers: [],
    } as const;
    await user.call('start', { local });
    await user.call('skip', { ms: 60_000 });
    await user.opens('shop.yaml');
    await appliesWithoutController(user);
    expect(await problems(user)).toEqual(['Ingress web']);
    await fixes(user, 'Install Traefik');
    expect(await problems(user)).toEqual([]);
    const { flow } = await user.call('packet', { entrance: 'ingresses/default/web' });
    expect(flow?.path?.calls[0]).toMatchObject({
      entry: { node: 'minikube', port: 80 },
      answer: { kind: 'answered', status: '200 OK' },
    });
  }));

test('repairs give an Ingress its class, resume a rollout, a Job and a CronJob, and uncordon a node', () =>
  withUser({ settings }, async (user) => {
    const job = 'template: { spec: { restartPolicy: Never, containers: [{ name: c, image: busybox }] } }';
    const others = [
      '{ apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: { name: edge }, spec: { controller: k8s.io/ingress-nginx } }\n',
      `{ apiVersion: batch/v1, kind: Job, metadata: { name: web }, spec: { suspend: true, ${job} } }\n`,
      `{ apiVersion: batch/v1, kind: CronJob, metadata: { name: web }, spec: { suspend: true, schedule: "@daily", jobTemplate: { spec: { ${job} } } } }\n`,
    ];
    await user.has(together(shop, ...others));
    await user.has(web.replace('1.27', '1.28').replace('replicas: 1', 'replicas: 1\n  paused: true'));
    await user.runs('cordon', 'node:node-1');
    await problems(user);
    for (const [group, plural, label, field, value] of [
      ['networking.k8s.io', 'ingresses', 'Use class edge', 'ingressClassName', 'edge'],
      ['apps', 'deployments', 'Resume the rollout', 'paused', undefined],
      ['batch', 'jobs', 'Resume the Job', 'suspend', false],
      ['batch', 'cronjobs', 'Resume the CronJob', 'suspend', false],
      ['', 'nodes', 'Uncordon node-1', 'unschedulable', undefined],
    ] as const) {
      const { remedy } = (await user.call('why', { object: group ? `${plural}/default/web` : 'nodes/node-1' })) ?? {};
      expect(remedy?.label).toBe(label);
      await user.runs('repair', remedy);
      const stored = await user.get(
        group ? `/apis/${group}/v1/namespaces/default/${plural}/web` : '/api/v1/nodes/node-1',
      );
      expect((stored as { spec: Record<string, unknown> }).spec[field], label).toBe(value);
    }
  }));

test('a repair lowers the request of one container, and keeps the others', () =>
  withUser({ settings }, async (user) => {
    const containers =
      '[{ name: logs, image: redis }, { name: app, image: nginx, resources: { requests: { cpu: 9, memory: 1Gi } } }]';
    const template = `{ metadata: { labels: { app: web } }, spec: { containers: ${containers} } }`;
    const spec = `{ selector: { matchLabels: { app: web } }, template: ${template} }`;
    await user.has(`{ apiVersion: apps/v1, kind: Deployment, metadata: { name: web }, spec: ${spec} }\n`);
    await problems(user);
    await user.runs('repair', (await user.call('why', { object: 'deployments/default/web' }))?.remedy);
    expect(await problems(user)).toEqual([]);
    const kept = [{ name: 'logs' }, { name: 'app', resources: { requests: { memory: '1Gi' } } }];
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({
      spec: { template: { spec: { containers: kept } } },
    });
  }));

test('a repair repeats the Apply of a closed file with its present text', () =>
  withUser({ files: { 'far.yaml': configMapText('paint\n  namespace: far') }, settings }, async (user) => {
    await user.opens('far.yaml');
    await user.runs('applyFile');
    await user.closesTab();
    await user.writes('far.yaml', user.read('far.yaml').replace('red', 'blue'));
    await user.runs('repair', user.app.clusterView.state.current.rejection?.remedy);
    expect(await user.get(PAINT.replace('default', 'far'))).toMatchObject({ data: { colour: 'blue' } });
  }));

test('a Namespace that comes too late in its file is not called missing', () => {
  const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: far }\n';
  const files = { 'far.yaml': together(configMapText('paint\n  namespace: far'), namespace) };
  return withUser({ files, settings }, async (user) => {
    await user.opens('far.yaml');
    await user.runs('applyFile');
    expect(user.transcript).not.toContain('Create it first');
    expect(user.app.clusterView.state.current.rejection).toMatchObject({
      line: expect.any(Number) as number,
      sentence: 'The Namespace `far` comes after an object that needs it. Move it up, or apply again.',
      remedy: undefined,
      acceptedCount: 1,
    });
  });
});

test('a file gets the stand-ins of its folder, and the real object replaces one', () => {
  const files = {
    'a/shop.yaml': together(web.replace('1.27', '${TAG}'), serviceText('web', 'ClusterIP'), ingress),
    'b/web.yaml': web,
    'b/paint.yaml': configMapText('paint'),
  };
  return withUser({ files, settings }, async (user) => {
    await user.runs('applyFile', user.uri('b/web.yaml'));
    expect(user.transcript).not.toContain('this cluster lacks');
    await user.opens('a/shop.yaml');
    await user.runs('applyFile');
    await user.clicks('Simulate It and Apply');
    expect(await problems(user), user.transcript).toEqual([]);
    expect((await user.call('verdicts', null)).entrance?.object).toBe('ingresses/default/web');
    await user.runs('applyFile');
    expect(user.transcript.match(/this cluster lacks/g)).toHaveLength(1);
    expect(JSON.stringify(await user.get(PAINT))).toContain('stand-in');
    await user.runs('applyFile', user.uri('b/paint.yaml'));
    expect(JSON.stringify(await user.get(PAINT))).not.toContain('stand-in');
  });
});

test('the view gets a rejection of a file, an overlay or a chart in plain words, until its cause is gone', () => {
  const files = {
    'far.yaml': configMapText('paint\n  namespace: far'),
    'dev/kustomization.yaml': 'namespace: dev\nresources: [paint.yaml]\n',
    'dev/paint.yaml': configMapText('paint'),
    'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'chart/templates/paint.yaml': configMapText('paint'),
  };
  return withUser({ files, settings }, async (user) => {
    const shown = () => user.app.clusterView.state.current.rejection;
    const outdated: string[] = [];
    user.app.rejections.onOutdated((text) => outdated.push(text));
    await user.opens('far.yaml');
    await user.runs('applyFile');
    expect(shown()).toMatchObject({
      sentence: 'The namespace `far` does not exist. Create it first.',
      after: user.app.lab.state?.newest,
    });
    await fixes(user, 'Create namespace far');
    expect([shown(), await user.get(PAINT.replace('default', 'far'))]).toMatchObject([
      undefined,
      { kind: 'ConfigMap' },
    ]);

    await user.replaces('kind: ConfigMap', 'kind: [ConfigMap');
    await user.waits(1);
    await user.runs('applyFile');
    await user.replaces('[ConfigMap', 'ConfigMap');
    expect([shown()?.isEdited, outdated.at(-1)]).toEqual([true, expect.stringMatching(/^Nothing was sent/)]);

    await user.runs('applyFile', user.uri('dev/kustomization.yaml'));
    expect([shown(), await user.get(PAINT.replace('default', 'dev'))]).toMatchObject([
      undefined,
      { kind: 'ConfigMap' },
    ]);

    await user.has(configMapText('paint'), 1);
    await user.runs('applySource', user.uri('chart'));
    expect(shown()?.sentence, user.transcript).toMatch(
      /^ConfigMap paint already exists, and is not part of this release/,
    );
    expect(shown()?.after).toBe(user.app.lab.state?.newest);
    await user.call('restore', { revision: user.app.lab.state?.revision ?? 0 });
    expect(shown()).toBeUndefined();
  });
});

test('an autoscaler that loses a write conflict on 1.37 is never blamed', () =>
  withUser({ settings: { 'kubelab.kubernetes': '1.37' } }, async (user) => {
    const scaler = `{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: web },
  spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, minReplicas: 2, maxReplicas: 4 } }`;
    await user.has(
      together(deploymentText('web', 1, 'nginx:1.27', '          resources: { requests: { cpu: 100m } }\n'), scaler),
      1,
    );
    const conflict =
      'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again';
    const conditions = [{ type: 'AbleToScale', status: 'False', reason: 'FailedUpdateScale', message: conflict }];
    const path = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/web/status';
    const headers = { 'content-type': 'application/merge-patch+json' };
    expect((await user.call('api', { method: 'PATCH', path, headers, body: { status: { conditions } } })).code).toBe(
      200,
    );
    expect((await user.call('why', { object: 'horizontalpodautoscalers/default/web' }))?.verdict).toBe('works');
  }));

test('a workload with a new selector is created again, if the text is valid and the user agrees', () =>
  withUser({ files: { 'web.yaml': deploymentText('web', 1) }, settings }, async (user) => {
    const stored = () => user.get('/apis/apps/v1/namespaces/default/deployments/web');
    await user.opens('web.yaml');
    await user.runs('applyFile');
    for (const isValid of [false, true]) {
      await user.replaces('app: web', 'app: shop');
      await user.runs('applyFile');
      expect(user.app.clusterView.state.current.rejection?.remedy !== undefined).toBe(isValid);
    }
    await fixes(user, 'Delete web and create it again');
    expect(user.transcript).toContain('All its pods stop');
    expect(await stored()).toMatchObject({ spec: { selector: { matchLabels: { app: 'web' } } } });
    await fixes(user.answers('Delete and Create'), 'Delete web and create it again');
    expect(await problems(user)).toEqual([]);
    expect(await stored()).toMatchObject({
      spec: { selector: { matchLabels: { app: 'shop' } } },
      status: { readyReplicas: 1 },
    });
  }));

test('the metrics API only waits while its server starts, and is broken without a server', () =>
  withUser({ settings }, async (user) => {
    await problems(user);
    await user.call('api', {
      method: 'DELETE',
      path: '/api/v1/namespaces/kube-system/pods',
      query: { labelSelector: 'k8s-app=metrics-server' },
    });
    await user.call('skip', { ms: 10_000 });
    expect((await user.call('verdicts', null)).problems).toEqual([]);
    await user.call('api', {
      method: 'DELETE',
      path: '/apis/apps/v1/namespaces/kube-system/deployments/metrics-server',
    });
    expect(await problems(user)).toEqual(['Service metrics-server']);
    expect((await user.call('why', { object: 'apiservices/v1beta1.metrics.k8s.io' }))?.verdict).toBe('broken');
  }));

test('repairs give a release the strategy Recreate and take a field back from kubectl, and a rejected value is underlined once', () => {
  const files = {
    'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'chart/values.yaml': 'type: RollingUpdate\n',
    'chart/templates/web.yaml': `${deploymentText('web', 1)}  strategy:\n    type: {{ .Values.type }}\n`,
  };
  return withUser({ files, settings }, async (user) => {
    await user.opens('chart/values.yaml');
    await user.runs('applyFile');
    await user.replaces('RollingUpdate', 'Recreate');
    await user.runs('applyFile');
    await user.runs('repair', user.app.clusterView.state.current.rejection?.remedy);
    expect(user.app.clusterView.state.current.rejection).toBeUndefined();
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({
      spec: { strategy: { type: 'Recreate' } },
    });
    await user.opens('chart/values.yaml');
    await user.replaces('Recreate', 'RollingUpdate');
    await user.runs('applyFile');
    expect
      .soft(user.app.clusterView.state.current.rejection?.sentence)
      .toContain('kubectl has changed `type` in the cluster');
    await fixes(user, 'Upgrade with --force-conflicts');
    expect(user.app.clusterView.state.current.rejection).toBeUndefined();
    expect(user.app.rejections.forcesConflicts).toBe(false);
    await user.replaces('RollingUpdate', 'recreate');
    await user.waits(1);
    await user.runs('applyFile');
    expect(user.window.languages.api.getDiagnostics(user.editor.document.uri)).toHaveLength(1);
  });
});

test('the undo of an edit in the terminal repairs a Service', () =>
  withUser(
    { files: { 'shop.yaml': together(deploymentText('web', 1), serviceText('web', 'ClusterIP')) }, settings },
    async (user) => {
      await user.opens('shop.yaml');
      await appliesWithoutController(user);
      expect(await problems(user)).toEqual([]);
      await user.types('kubectl set selector service web app=wbe');
      expect(await problems(user)).toEqual(['Service web']);
      const remedy = user.app.verdicts.problems[0]?.remedy;
      expect(remedy?.label).toBe('Undo the change');
      await user.runs('repair', remedy);
      expect(await problems(user)).toEqual([]);
    },
  ));

const breakFile = (user: User) => user.replaces('nginx:1.27', 'nginx:1.277').then(() => user.runs('applyFile'));
const breakCluster = (user: User) => user.types('kubectl set image deployment/web *=nginx:1.277');
const repair = (user: User) => user.runs('repair', user.app.verdicts.problems[0]?.remedy);
const rollBack = (user: User) => user.runs('undoRollout', { plural: 'deployments', namespace: 'default', name: 'web' });

test.each([
  ['the repair of a mistake in the file', breakFile, repair, true],
  ['the repair of a mistake in the terminal', breakCluster, repair, false],
  ['a rollback to the revision that worked', breakFile, rollBack, true],
])('%s says that it has worked, and whether the file still has the mistake', (_, breaks, repairs, isNamed) =>
  withUser({ files: { 'shop.yaml': deploymentText('web', 1, 'nginx:1.27') }, settings }, async (user) => {
    await user.opens('shop.yaml');
    await user.runs('applyFile');
    await user.runs('openKubelabTerminal');
    await problems(user);
    await breaks(user);
    await problems(user);
    await repairs(user);
    expect(user.app.clusterView.state.current.repaired?.text).toBe('The mistake is repaired.');
    expect(user.transcript.includes('shop.yaml still has the mistake'), user.transcript).toBe(isNamed);
  }),
);
