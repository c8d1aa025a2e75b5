// Opens the box of every registered controller.
import { expect, test } from 'vitest';
import { auditBox } from '../../pictures/inside/kit/testing.ts';
import { paintLoop } from '../../pictures/inside/loop/paint-loop.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { controllers, controllersOffByDefault } from '../../components/controllers/registry.ts';
import { MachineLab } from '../../testing/fixtures/machine-boxes.ts';
import { jobManifest, workloadManifest } from '../../testing/fixtures/manifests.ts';

test('each controller of the registry has a box, which shows a pass if the trace has one', () => {
  const lab = new MachineLab('controller', '', { preset: 'kubeadm' });
  lab.post('/apis/batch/v1/namespaces/default/jobs', jobManifest('once', 'true'));
  lab.post('/apis/apps/v1/namespaces/default/statefulsets', workloadManifest('StatefulSet', 'db'));
  lab.post('/apis/apps/v1/namespaces/default/daemonsets', workloadManifest('DaemonSet', 'agent'));
  lab.delete('/apis/apps/v1/namespaces/default/deployments/web');
  const { cluster } = lab.after(20);
  const names = [...controllers, ...controllersOffByDefault]
    .filter(({ needs }) => needs === undefined || cluster.parts.store.release.has(needs))
    .map(({ name }) => name);
  expect(lab.loop().choices?.map(({ address }) => address.name)).toEqual(names);
  const passes = [false, true]
    .flatMap((ring) => [...cluster.eachSpan(0, cluster.nowUs, ring)])
    .filter(({ kind }) => kind === 'reconcile');
  for (const name of names) {
    lab.address = { kind: 'controller', name };
    const box = lab.loop();
    const objects = passes.filter(({ component }) => component === name).map(({ object }) => object);
    expect(box.standing, name).toBe('working');
    expect(objects.length > 0 ? objects : [undefined], name).toContain(box.follows);
    expect(box.compare.rows.length > 0, name).toBe(objects.length > 0);
    expect(auditBox(paintLoop(box, { width: 500, height: 190, measure: tableMeasure })), name).toEqual([]);
  }
  lab.address = { kind: 'controller', name: 'no-such-controller' };
  expect(lab.loop()).toBeUndefined();
});
