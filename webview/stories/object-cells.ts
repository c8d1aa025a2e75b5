// The few facts that the card shows about a selected pod, node, workload or Service.
import type { Cell } from '../store/caption.ts';
import { count, percent } from '../store/format.ts';
import { loopObject } from '../store/loops.ts';
import type { Picture } from '../store/picture.ts';
import { podObject, podWords } from '../store/pods.ts';

export function objectCells(picture: Picture, object: string): readonly Cell[] {
  return Object.entries(factsOf(picture, object)).flatMap(([title, value]) =>
    value === '' ? [] : [{ title, value: [value] }],
  );
}

function factsOf({ pods, nodes, loops, services }: Picture, object: string): Readonly<Record<string, string>> {
  const pod = object.startsWith('pods/') ? [...pods.values()].find((row) => podObject(row) === object) : undefined;
  if (pod !== undefined)
    return { Status: podWords(pod), Node: pod.node || 'none yet', Address: pod.ip, Restarts: count(pod.restarts) };
  const node = nodes.find(({ name }) => object === `nodes/${name}`);
  if (node !== undefined) {
    const share = ({ requested, allocatable }: typeof node.cpuMilli) => `${percent(requested, allocatable)}% requested`;
    return { Address: node.address, CPU: share(node.cpuMilli), Memory: share(node.memoryBytes) };
  }
  const loop = loops.find((row) => loopObject(row) === object && row.kind !== 'CronJob');
  if (loop !== undefined) return { Wants: count(loop.desired), Has: count(loop.actual), Reason: loop.reason };
  const service = services.find(({ namespace, name }) => object === `services/${namespace}/${name}`);
  return service === undefined
    ? {}
    : {
        'Cluster IP': service.clusterIp,
        'External IP': service.externalIp,
        'Ready endpoints': count(service.readyEndpoints),
      };
}
