// Takes all image registries away. Images on the disks of the nodes remain.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { beginOutage } from '../../../base/sim/outages.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { podNames } from '../forecast/nodes.ts';

export const stopRegistry = defineFault({
  name: 'stop-registry',
  title: 'Take down the registry',
  summary: 'Makes every image pull fail.',
  target: 'service',
  targets: () => ['registry'],
  plan: (world) => ({
    title: 'the image registry is down',
    badge: 'no registry',
    repair: 'Start the registry',
    action: ['stop', 'the registry'],
    reverse: ['start', 'the registry'],
    forecast: () => failingPulls(world, 'connection refused'),
    begin: () => beginOutage(world.kernel, 'registry'),
  }),
});

export function failingPulls({ store }: World, error: string): readonly Prediction[] {
  const images = new Set(
    store.listAt<KubeNode>('nodes').flatMap(({ status }) => (status.images ?? []).map(({ names }) => names?.at(-1))),
  );
  const always = podNames(
    store.listAt<Pod>('pods').filter(({ spec }) => spec.containers.some((each) => each.imagePullPolicy === 'Always')),
  );
  return [
    {
      text: `Pulls fail with "${error}". A pod whose image is not on its node gets ErrImagePull, then ImagePullBackOff.`,
      concerns: ['pulls'],
    },
    {
      text: `Running containers are not affected. The nodes have ${counted(images.size, 'image')} on their disks, which still start there.`,
    },
    ...(always.length === 0
      ? []
      : [{ text: `With imagePullPolicy Always, no container can restart: ${listed(always)}.` }]),
    { text: 'After the repair, a pod waits for its next attempt, up to 5 minutes.' },
  ];
}
