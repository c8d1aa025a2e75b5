// The kubelet tracks a persistent volume under one name for each pod. Under a second name, it can wait for the mount
// forever.
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

const causes = defineWording({
  namedTwice: ({ claim, first, second }: { claim: string; first: string; second: string }) => ({
    state: 'can stay in ContainerCreating on a real cluster',
    because: `the volumes ${first} and ${second} both name the claim ${claim}, and a kubelet may mount only one of them`,
    repair: safe(`Remove the volume ${second}, and use ${first} in its mounts`),
  }),
});

// Simplified: the simulated kubelet mounts both.
export const claimTwice = defineRule<Finding>(
  forWorkloads(function* ({ spec: { volumes = [] }, containers, path }) {
    const mounted = new Set(
      containers.flatMap(({ container }) => (container.volumeMounts ?? []).map(({ name }) => name)),
    );
    const firstVolumes = new Map<string, string>();
    for (const [index, { name, persistentVolumeClaim }] of volumes.entries()) {
      const claim = persistentVolumeClaim?.claimName;
      if (claim === undefined || !mounted.has(name)) continue;
      const first = firstVolumes.get(claim);
      const at = [...path, 'spec', 'volumes', index, 'persistentVolumeClaim', 'claimName'];
      if (first === undefined) firstVolumes.set(claim, name);
      else
        yield {
          name: 'claim-in-two-volumes',
          outcome: 'may-fail',
          path: at,
          ...causes.namedTwice({ claim, first, second: name }),
        };
    }
  }),
);
