// Plays a scenario in the simulation, and lists what the lanes of the pod's box show.
import type { ContainerHistory, PodHistory } from '../../pictures/inside/pod-history-types.ts';
import type { ClusterOptions } from '../../index.ts';
import { apply } from '../fixtures/flow-scenarios.ts';
import { PodBoxLab } from '../fixtures/pod-boxes.ts';

const LOOK_S = 25;

export interface Scenario {
  readonly spec: object;
  /** Both count from the pod's creation. */
  readonly forS: number;
  readonly deleteS?: number;
}

export type Step = readonly [at: number, lane: string, what: string];

/** As for the recording: the node has the image, and the commands take no time to start or stop. */
export function warmLab(options: ClusterOptions = {}): PodBoxLab {
  const lab = new PodBoxLab({
    workers: 1,
    timing: { startMs: 0, stopMs: 0, rulesLagMs: 0, balancerLagMs: 0 },
    ...options,
  });
  lab.run('kubectl run warm --image=busybox:1.36 -- sleep 99999; sleep 10');
  return lab;
}

/** The times are seconds since the pod's creation. */
export function play(lab: PodBoxLab, name: string, { spec, forS, deleteS = Infinity }: Scenario): readonly Step[] {
  lab.pod = name;
  lab.run(apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec })));
  // The lanes show only the latest incident.
  const histories: PodHistory[] = [];
  for (let nowS = 0; nowS < forS;) {
    const nextS = Math.min(nowS + LOOK_S, nowS < deleteS ? deleteS : forS, forS);
    lab.run(`sleep ${nextS - nowS}`);
    histories.push(lab.box().history);
    if (nextS === deleteS) lab.run('kubectl delete pod $POD --wait=false');
    nowS = nextS;
  }
  lab.run('kubectl delete pod $POD --wait=false --ignore-not-found');
  const steps = histories.flatMap(({ containers, ready, deletion, createdUs }) =>
    [
      ...step(deletion?.atUs, 'pod', 'delete'),
      ...containers.flatMap(containerSteps),
      ...ready.flatMap(({ fromUs, untilUs }) => [...step(fromUs, 'Ready', 'true'), ...step(untilUs, 'Ready', 'false')]),
    ].map(([atUs, lane, what]): Step => [(atUs - createdUs) / 1e6, lane, what]),
  );
  return [...new Map(steps.map((each) => [each.join(), each])).values()].sort(([a], [b]) => a - b);
}

function containerSteps({ name, pulls, runs, probes }: ContainerHistory): readonly Step[] {
  return [
    ...pulls.flatMap(({ fromUs }) => step(fromUs, name, 'pull')),
    ...runs.flatMap(({ fromUs, untilUs, phases, exit }) => [
      ...step(fromUs, name, 'start'),
      ...phases
        .filter(({ phase }) => !['starting', 'running', 'broken'].includes(phase))
        .flatMap((each) => step(each.fromUs, name, each.phase === 'SIGTERM ignored' ? 'SIGTERM' : each.phase)),
      // A program that ends at once leaves no phase.
      ...step(
        exit?.by === 'itself' || phases.at(-1)?.phase.startsWith('SIGTERM') ? undefined : untilUs,
        name,
        'SIGTERM',
      ),
      ...step(untilUs, name, exit?.code === 137 ? 'SIGKILL' : `exit-${exit?.code}`),
    ]),
    ...probes.flatMap(({ atUs, probe, result }) => step(atUs, `${name}/${probe}`, result)),
  ];
}

function step(atUs: number | undefined, lane: string, what: string): readonly Step[] {
  return atUs === undefined ? [] : [[atUs, lane, what]];
}
