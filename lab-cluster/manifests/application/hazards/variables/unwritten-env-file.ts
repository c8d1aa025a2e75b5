// The kubelet reads the file of a `fileKeyRef` before it starts the container, so another container must have written
// it.
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { CANNOT_START } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import type { PlacedContainer } from '../../workload.ts';
import { forContainers } from '../reading/pod-rule.ts';

const causes = defineWording({
  noWriter: ({ name, path, volumeName }: { name: string; path: string; volumeName: string }) => ({
    because: `the variable ${name} comes from ${path} in volume ${volumeName}, and no earlier container can write to that volume`,
    repair: safe(`Mount ${volumeName} in an init container that writes the file`),
  }),
});

export const unwrittenEnvFile = defineRule<Finding>(
  forContainers(function* (placed, { containers }) {
    for (const [index, { name, valueFrom }] of (placed.container.env ?? []).entries()) {
      if (valueFrom?.fileKeyRef === undefined) continue;
      const { volumeName, path } = valueFrom.fileKeyRef;
      const writes = (other: PlacedContainer): boolean =>
        other !== placed &&
        (placed.role === 'main' || (other.role !== 'main' && containers.indexOf(other) < containers.indexOf(placed))) &&
        other.container.volumeMounts?.some((mount) => mount.name === volumeName && mount.readOnly !== true) === true;
      if (containers.some(writes)) continue;
      return yield {
        name: 'env-file-not-written',
        outcome: 'fails',
        ...CANNOT_START,
        path: [...placed.path, 'env', index, 'valueFrom', 'fileKeyRef'],
        ...causes.noWriter({ name, path, volumeName }),
      };
    }
  }),
);
