// Tests the methods with which the editor installs a chart.
import { expect, test } from 'vitest';
import { chartFiles } from '../../testing/fixtures/helm-charts.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';

const name = { name: 'web', namespace: 'shop' };
const files = { ...chartFiles('/'), '/two.yaml': 'replicas: 2\n' };
const shop = { ...name, chart: '/shop', valueFiles: [], files };
const changes = ({
  outcomes,
}: {
  readonly outcomes: readonly { readonly lines: readonly string[] }[];
}): readonly string[] => outcomes.flatMap(({ lines }) => lines);

test('compares, installs, upgrades and uninstalls a release, each as one episode that a rewind repeats', async () => {
  const lab = new HostedLab();
  await lab.call('start', { seed: 1, workers: 1 }, 1);
  expect(changes(await lab.ask('installRelease', { ...shop, dryRun: true }))).toEqual([
    'secret/web created',
    'deployment.apps/web created',
  ]);
  expect(await lab.ask('releases', null)).toEqual([]);

  const installed = await lab.ask('installRelease', shop);
  expect(installed).toMatchObject({ ok: true, revision: 1, notes: 'Revision 1 of web runs on 34.\n' });
  expect(changes(installed)).toEqual([
    'namespace/shop created',
    'job.batch/web-migrate created',
    'job.batch/web-migrate deleted',
    'secret/web created',
    'deployment.apps/web created',
  ]);

  const other = await lab.ask('installRelease', { ...shop, chart: '/note', dryRun: true });
  expect(changes(other)).toEqual(['configmap/web created', 'deployment.apps/web deleted']);

  const refused = await lab.ask('installRelease', { ...shop, set: ['replicas=-1'] });
  expect(refused.ok).toBe(false);
  expect(refused.outcomes.at(-1)).toMatchObject({
    ref: { plural: 'deployments' },
    status: { details: { causes: [{ field: 'spec.replicas' }] } },
  });

  await lab.ask('installRelease', { ...shop, valueFiles: ['/two.yaml'] });
  expect(await lab.ask('releases', null)).toMatchObject([
    { ...name, revision: 3, status: 'deployed', chart: 'shop', values: { replicas: 2 } },
  ]);
  await lab.platform.advance(1000);
  const { timeUs } = await lab.ask('pause', null);
  await lab.ask('resume', null);
  await lab.platform.advance(1000);
  expect(changes(await lab.ask('uninstallRelease', name))).toEqual(['deployment.apps/web deleted']);

  const titles = (await lab.ask('episodes', { limit: 10 }))
    .map(({ title }) => title)
    .filter((title) => !title.startsWith('dry-run'));
  expect(titles).toEqual(['helm uninstall web', 'helm upgrade web', 'helm upgrade web', 'helm install web']);

  await lab.ask('rewind', { timeUs });
  expect(await lab.ask('releases', null)).toMatchObject([{ revision: 3, status: 'deployed' }]);
});
