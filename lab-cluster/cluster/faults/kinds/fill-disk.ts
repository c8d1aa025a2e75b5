// Fills the disk of a machine with files that are not Kubernetes'.
import { recordChange } from '../../../base/sim/last-changes.ts';
import { memberName } from '../../wiring/machines.ts';
import { isDiskFilled, setFilled } from '../../../components/node/disk-use.ts';
import { setDiskCondition } from '../../../base/sim/disk.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { podNames, podsOn, readyNodes } from '../forecast/nodes.ts';
import { Reach } from '../forecast/reach.ts';
import { observeLog } from '../members.ts';
import { choice, shareOf } from '../parameters.ts';
import { machineNamed, machineNames } from '../targets.ts';

/** The kubelet looks at its disk every 10 s. */
const NOTICED_S = 10;
/** The kubelet never evicts pods with the priority of system-cluster-critical, or static pods. */
const CRITICAL = 2_000_000_000;
const NO_SPACE = 'no space left on device';

export const fillDisk = defineFault({
  name: 'fill-disk',
  title: 'Fill a disk',
  summary: 'Fills the disk on a node, so that its kubelet evicts pods and its etcd member exits.',
  target: 'machine',
  targets: machineNames,
  parameters: [choice('free', 'the space left; etcd can still write with 4%', ['0%', '4%'])],
  plan(world, name, { free = '' }) {
    const machine = machineNamed(world, name);
    if (isDiskFilled(machine)) return `${name} already has a full disk`;
    const member = shareOf(free) === 0 && world.machines.etcd.includes(machine) ? memberName(machine) : undefined;
    return {
      title: `the disk on ${name} is full`,
      badge: 'disk full',
      repair: `Free up disk space on ${name}`,
      action: ['fill the disk of', `nodes/${name}`],
      reverse: ['free the disk of', `nodes/${name}`],
      machines: [name],
      forecast() {
        const ofEtcd = member === undefined ? [] : memberLoss(world, member);
        const isRecorded = new Reach(world, { stops: member === undefined ? [] : [member] }).apiServers.length > 0;
        const isNode = world.machines.nodes.includes(machine);
        return [
          { text: `The disk on ${name} has ${free} left.` },
          ...ofEtcd,
          ...(isNode && isRecorded ? pressure(world, name) : []),
        ];
      },
      begin(ctx) {
        recordChange(world.kernel, 'changed disk', name, ctx.span);
        setFilled(machine, shareOf(free));
        setDiskCondition(machine, { isFull: shareOf(free) === 0 });
        return (repair) => {
          recordChange(world.kernel, 'changed disk', name, repair.span);
          setFilled(machine, undefined);
          setDiskCondition(machine, { isFull: false });
        };
      },
      observe: (window) => observeLog(world, machine, NO_SPACE, window),
    };
  },
});

function memberLoss(world: World, member: string): readonly Prediction[] {
  const text = `At its next write ${member} exits with "${NO_SPACE}", and it cannot start again.`;
  return [{ text, sign: 'logged', names: [member] }, ...consequences(world, { stops: [member] })];
}

function pressure(world: World, node: string): readonly Prediction[] {
  if (!readyNodes(world).includes(node)) return [{ text: 'No kubelet reports from there, so no pod is evicted.' }];
  const names = podNames(
    podsOn(world, [node]).filter(
      ({ spec, metadata }) =>
        (spec.priority ?? 0) < CRITICAL && metadata.annotations?.['kubernetes.io/config.mirror'] === undefined,
    ),
  );
  const text = `After about ${NOTICED_S} s, the node has DiskPressure and takes no new pods. That lasts until 5 minutes after the repair.`;
  return [
    { text, sign: 'diskPressure', names: [node], afterS: NOTICED_S, concerns: [`node/${node}`] },
    { text: 'Until the Node shows that, the scheduler still sends pods there, and the kubelet rejects them.' },
    names.length === 0
      ? { text: 'The kubelet removes unused images. It has no pods that it can evict.' }
      : {
          text: `The kubelet removes unused images, then evicts ${counted(names.length, 'pod')} one by one: ${listed(names)}.`,
          sign: 'evicted',
          names,
        },
  ];
}
