// The containers of a pod share one address, so two servers cannot both take a port.
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { listeningOf, runningContainers } from '../../listening.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { PlacedContainer } from '../../workload.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

const causes = defineWording({
  samePort: ({
    other,
    placed,
    port,
  }: {
    other: PlacedContainer;
    placed: PlacedContainer;
    port: number | undefined;
  }) => ({
    state: 'has a container that cannot start',
    because: `containers ${other.container.name} and ${placed.container.name} both listen on port ${port}, and they share one address`,
    repair: safe('Configure one program for another port, or use two pods; containerPort does not change the port'),
  }),
});

export const sharedPort = defineRule<Finding>(
  forWorkloads(function* (workload, around) {
    const running = runningContainers(workload);
    if (running.length < 2) return;
    const owners = new Map<number, PlacedContainer>();
    for (const placed of running) {
      const { ports, isSure } = listeningOf(workload, placed, around);
      const port = isSure ? ports.find((one) => owners.has(one)) : undefined;
      const other = port === undefined ? undefined : owners.get(port);
      if (isSure) for (const one of ports) owners.set(one, placed);
      if (other === undefined) continue;
      yield {
        name: 'port-taken',
        outcome: 'fails',
        stopsPod: 'at-start',
        path: [...placed.path, 'image'],
        ...causes.samePort({ other, placed, port }),
      };
    }
  }),
);
