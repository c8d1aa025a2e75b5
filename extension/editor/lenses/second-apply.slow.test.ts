// Tests what the CodeLenses say about charts, overlays, Ingresses and large files that differ from the cluster.
import { expect, test, vi } from 'vitest';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { draftOf } from '../../test/stand-in/draft.ts';
import { configMapText, deploymentText, serviceText, together } from '../../test/manifests.ts';
import { clicksLens, lensRowsOf } from '../../test/stand-in/lenses.ts';
import { scenariosIn, withUser } from '../../test/stand-in/scenario.ts';
import { applies, edits, looks, OTHER_LINES, settings, titles } from '../../test/stand-in/lens-steps.ts';
import type { User } from '../../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname, OTHER_LINES);

const web = deploymentText('web', 3, 'nginx:1.27', '          envFrom: [{ configMapRef: { name: paint } }]\n');

const overlays = {
  'base/kustomization.yaml':
    'resources: [web.yaml]\nconfigMapGenerator:\n  - name: paint\n    literals:\n      - colour=red\n',
  'base/web.yaml': web,
  'dev/kustomization.yaml': 'resources: [../base, space.yaml]\nnamespace: dev\nnamePrefix: dev-\n',
  'dev/space.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: { name: dev }\n',
  'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-\n',
};

scenario('base', 'a base speaks for the overlay that was applied', { files: overlays, settings }, async (user) => {
  await user.opens('base/web.yaml');
  await looks(user);
  await user.opens('dev/kustomization.yaml');
  await looks(user);
  await applies(user);
  await user.opens('base/web.yaml');
  await looks(user);
  await edits(user, 'replicas: 3', 'replicas: 2');
  await applies(user);
  expect(await user.get('/apis/apps/v1/namespaces/default/deployments')).toMatchObject({ items: [] });
  await user.opens('base/kustomization.yaml');
  await edits(user, 'red', 'blue');
  await edits(user, 'web.yaml', 'web.ya');
  await edits(user, 'web.ya', '');
});

const many = {
  'many.yaml': together(...Array.from({ length: 201 }, (_, index) => configMapText(`c${index}`, `tone${index}.`))),
};

scenario(
  'large-file',
  'in a large file, an edit sends only its manifest to the cluster',
  { files: many, settings },
  async (user) => {
    await user.has(many['many.yaml'], 1);
    await user.opens('many.yaml');
    await looks(user, 2);
    const calls = vi.spyOn(user.app.lab, 'call');
    await edits(user, 'tone100.', 'blue');
    const asked = calls.mock.calls.flatMap(([method, params]) =>
      method === 'forecastTexts' ? (params as { texts: string[] }).texts : [],
    );
    expect(new Set(asked)).toEqual(new Set([configMapText('c100', 'blue')]));
  },
);

test('compares again in another timeline, where the same resourceVersion has other values', () =>
  withUser({ files: { 'paint.yaml': configMapText('paint', 'blue') }, settings }, async (user) => {
    const written = async (colour: string): Promise<unknown> => {
      const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'paint' }, data: { colour } };
      await user.call('resume', null);
      const created = await user.call('api', { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body });
      return valueAt(created.body, ['metadata', 'resourceVersion']);
    };
    const { timeUs } = await user.call('skip', { ms: 100 });
    await user.waits(0.01);
    const version = await written('pink');
    const { left } = await user.call('fork', { timeUs });
    expect(await written('blue')).toBe(version);
    await user.opens('paint.yaml');
    expect(await titles(user)).toContain('1 key');
    await user.call('goToBookmark', { id: left?.id ?? 0 });
    expect(await titles(user)).toContain('Apply: changes colour');
  }));

const oldIngress = `apiVersion: extensions/v1beta1
kind: Ingress
metadata: { name: web }
spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }
`;

scenario(
  'ingress',
  'a working Ingress shows its address, and offers its page',
  { files: { 'in.yaml': oldIngress } },
  async (user) => {
    await user.has(together(deploymentText('web', 1), serviceText('web', 'ClusterIP')));
    await user.quietly(() => user.runs('openClusterView'));
    await user.opens('in.yaml');
    await user.runs('applyFile');
    await user.replaces('extensions/v1beta1', 'networking.k8s.io/v1');
    await applies(user);
    await user.call('skip', { ms: 70_000 });
    await looks(user, 2);
    await clicksLens(user, 'Open My App');
  },
);

test('announces the rejection of a removed API version', () =>
  withUser({ files: { 'in.yaml': oldIngress }, settings }, async (user) => {
    await user.opens('in.yaml');
    expect(await titles(user)).toContain('Apply will be rejected: invalid apiVersion');
  }));

test('keeps an object that another overlay uses, and asks before a manifest deletes its whole overlay', () => {
  const files = Object.fromEntries(
    ['dev', 'prod', 'common'].flatMap((name) => [
      [
        `${name}/kustomization.yaml`,
        `namespace: default\nresources: [own.yaml${name === 'common' ? '' : ', ../common'}]\n`,
      ],
      [`${name}/own.yaml`, configMapText(name)],
    ]),
  );
  return withUser({ files, settings }, async (user) => {
    for (const name of ['dev', 'prod']) await user.runs('applyFile', user.uri(`${name}/kustomization.yaml`));
    await user.runs('deleteFile', user.uri('dev/own.yaml'));
    expect(user.transcript).toContain('Delete all objects of overlay dev?');
    for (const name of ['dev', 'prod']) {
      await user.opens(`${name}/kustomization.yaml`);
      await user.replaces(', ../common', '');
      expect((await titles(user)).includes('ConfigMap common is still in the cluster'), name).toBe(name === 'prod');
    }
  });
});

const demanding = {
  'notes/Chart.yaml': 'apiVersion: v2\nname: notes\nversion: 1.0.0\n',
  'notes/values.yaml': 'owner: ""\nreplicas: 1\n',
  'notes/templates/all.yaml': together(
    deploymentText('web', 1).replace('replicas: 1', 'replicas: {{ .Values.replicas }}'),
    configMapText('owner', '{{ required "set owner" .Values.owner }}'),
  ),
};

scenario(
  'made-up',
  'compares and upgrades a release with a made-up value',
  { files: demanding, settings },
  async (user) => {
    await user.quietly(() => user.runs('applySource', user.uri('notes')));
    await user.opens('notes/values.yaml');
    await looks(user, 10);
    await edits(user, 'replicas: 1', 'replicas: 2');
    await applies(user);
    await edits(user, '""', 'Kim');
  },
);

const outdated = {
  'k8s/note.yaml': configMapText('note'),
  'k8s/app/kustomization.yaml': 'resources: [paint.yaml]\npatches:\n  - blue.yaml\n',
  'k8s/app/paint.yaml': configMapText('paint'),
  'k8s/app/blue.yaml': configMapText('paint', 'blue'),
};

scenario(
  'old-patch',
  'a folder leads to the line of an outdated patch',
  { files: outdated, settings },
  async (user) => {
    await user.runs('applySource', user.uri('k8s'));
    await user.clicks('Open the Line');
    await looks(user);
  },
);

/** Makes each call of the method take a second, and counts them. */
function slowDown(worker: object, slow: string): { calls: number } {
  const client = worker as { call(method: string, ...rest: unknown[]): Promise<unknown> };
  const call = client.call.bind(client);
  const count = { calls: 0 };
  vi.spyOn(client, 'call').mockImplementation(async (method, ...rest) => {
    if (method === slow) {
      count.calls++;
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
    return call(method, ...rest);
  });
  return count;
}

/** The CodeLenses after the cluster has changed without a break. */
async function titlesWhileBusy(user: User, seconds: number): Promise<string> {
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: 'noise-' } };
  for (let step = 0; step < seconds * 4; step++) {
    await user.call('api', { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body });
    await user.waits(0.25);
  }
  return String([...lensRowsOf(user).values()].flat().map(({ title }) => title));
}

test('a slow overlay follows its edits while the cluster keeps changing', () =>
  withUser({ files: overlays, settings }, async (user) => {
    await user.runs('applyFile', user.uri('dev/kustomization.yaml'));
    await user.opens('base/web.yaml');
    await user.replaces('replicas: 3', 'replicas: -1');
    expect(await titles(user)).toMatch(/will (?:be rejected|fail)/);
    slowDown(user.app.reader, 'fieldsInSource');
    await user.replaces('replicas: -1', 'replicas: 5');
    expect(await titlesWhileBusy(user, 4)).toContain('adds 2 pods');
  }));

test('a slow chart leaves most of the time to the cluster, and an edit loses its mark before the answer', () =>
  withUser({ files: { ...demanding, 'notes/values.yaml': 'owner: Kim\nreplicas: 1\n' }, settings }, async (user) => {
    await user.runs('applySource', user.uri('notes'));
    await user.call('skip', { ms: 20_000 });
    await user.opens('notes/values.yaml');
    expect(await titles(user)).toMatch(/\$\((?:circle-filled|check)\)/);
    const count = slowDown(user.app.lab, 'forecastRelease');
    const start = performance.now();
    for (let replicas = 1; replicas < 9; replicas++) {
      await user.replaces(`replicas: ${replicas}`, `replicas: ${replicas + 1}`);
      expect(await titlesWhileBusy(user, 0.75)).not.toMatch(/\$\((?:circle-filled|check)\)/);
    }
    expect(await titlesWhileBusy(user, 6)).toContain('adds 8 pods');
    // The first two calls have no rest before them.
    expect(count.calls - 2).toBeLessThanOrEqual((performance.now() - start) / 3000);
  }));

test.each([
  ['nginx:1.277', 'new pods will not start: no such tag'],
  ['nginx:1.27\n          resources: { limits: { cpu: 100 } }', 'will not start: too much CPU'],
  ['nginx:1.27\n          envFrom: [{ secretRef: { name: login } }]', 'will fail: missing secret'],
  ['postgres:16', 'will fail'],
  ['nginx:1.28\n          resources: { limits: { cpu: 100m } }', 'replace the 2 pods'],
])('the forecast for the image %j says "%s", and the cluster agrees', (image, forecast) =>
  withUser({ files: { 'web.yaml': deploymentText('web', 2) }, settings }, async (user) => {
    await user.opens('web.yaml');
    await applies(user);
    await user.does('opens the view', () => user.app.clusterView.show(true));
    await user.replaces('nginx:1.27', image);
    expect((await draftOf(user))?.forecast?.sentence).toContain(forecast);
    await applies(user);
    await user.call('skip', { ms: 60_000 });
    expect((await user.call('why', { object: 'deployments/default/web' }))?.verdict).toBe(
      /will (?:not|fail)/.test(forecast) ? 'broken' : 'works',
    );
  }),
);
