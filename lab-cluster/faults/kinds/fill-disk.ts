// Fills the disk of a machine with files that are not Kubernetes'.
import { isDiskFilled } from '../../node/disk-use.ts';
import { counted, listed } from '../../view/why/words.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { podNames, podsOn, readyNodes } from '../forecast/nodes.ts';
import { machineNamed, machineNames } from '../targets.ts';

/** The kubelet looks at its disk every 10 s. */
const NOTICED_S = 10;
/** The kubelet never evicts pods with the priority of system-cluster-critical, or static pods. */
const CRITICAL = 2_000_000_000;

export const fillDisk = defineFault({
  name: 'fill-disk',
  title: 'Fill a disk',
  summary: 'Fills the disk of a machine, so that its kubelet evicts pods.',
  target: 'machine',
  targets: machineNames,
  plan(world, name) {
    const { switches } = world;
    if (isDiskFilled(machineNamed(world, name))) return `${name} has a full disk already`;
    return {
      title: `the disk of ${name} is full`,
      badge: 'disk full',
      repair: `Free the disk of ${name}`,
      action: ['fill the disk of', `nodes/${name}`],
      reverse: ['free the disk of', `nodes/${name}`],
      machines: [name],
      forecast: () => [{ text: `The disk of ${name} has 4% left.` }, ...pressure(world, name)],
      begin(ctx) {
        switches.changeMachine('fillDisk', name, ctx);
        return (end) => void switches.changeMachine('freeDisk', name, end);
      },
    };
  },
});

function pressure(world: World, node: string): readonly Prediction[] {
  if (!readyNodes(world).includes(node)) return [{ text: 'No kubelet reports from there, so no pod is evicted.' }];
  const names = podNames(
    podsOn(world, [node]).filter(
      ({ spec, metadata }) => (spec.priority ?? 0) < CRITICAL && metadata.annotations?.['kubernetes.io/config.mirror'] === undefined,
    ),
  );
  const text = `After about ${NOTICED_S} s the node has DiskPressure and takes no new pods. That lasts until 5 minutes after the repair.`;
  return [
    { text, sign: 'diskPressure', names: [node], afterS: NOTICED_S, concerns: [`node/${node}`] },
    { text: 'Until the Node shows that, the scheduler still sends pods there, and the kubelet rejects each.' },
    names.length === 0
      ? { text: 'The kubelet removes unused images. It has no pod that it may evict.' }
      : {
          text: `The kubelet removes unused images, then evicts ${counted(names.length, 'pod')} one by one: ${listed(names)}.`,
          sign: 'evicted',
          names,
        },
  ];
}
