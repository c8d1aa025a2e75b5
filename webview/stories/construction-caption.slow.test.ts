// Tests the card of a cluster under construction, with bare machines behind it.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../lab-cluster/features/computer/script-runner.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { viewOf } from '../dev/cluster-state.ts';
import { captionOf } from '../store/subject.ts';

test('bare machines offer their first part, except beside a lesson', () => {
  const view = viewOf(bootedCluster({ preset: 'bare' }));
  const offer = { label: 'Add etcd', do: 'addPart', part: 'etcd' };
  expect(captionOf(view)).toMatchObject({
    text: 'This cluster still needs **etcd**.',
    note: '0 of 8 parts added',
    offer,
  });
  expect(captionOf({ ...view, lesson: { place: '', title: '', hidesCauses: false } }).offer).toBeUndefined();
});

test('a control plane that cannot start is never called ready', () => {
  const cluster = bootedCluster({ preset: 'bare' });
  new ScriptRunner(cluster).run(`${cluster.picture().construction?.commands.join('\n')}
    ssh control-plane "sed -i s/--data-dir/--data-dri/ /etc/kubernetes/manifests/etcd.yaml"; sleep 90`);
  expect(captionOf(viewOf(cluster))).toMatchObject({ tone: 'bad', text: expect.stringContaining('etcd') });
});
