// A class with WaitForFirstConsumer makes a volume when the scheduler chooses a node. With nodeName, the scheduler
// never sees the pod.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { SELECTED_NODE } from '../../../../api/core/persistent-volume/binding.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { forWorkloads } from '../reading/pod-rule.ts';
import { classOf } from './claim-facts.ts';

const causes = defineWording({
  schedulerBypassed: ({ name, path, nodeName, at }: { name: string; path: Path; nodeName: string; at: Path }) => ({
    state: 'never gets its volume',
    because: `nodeName bypasses the scheduler, and the class of claim ${name} binds a volume only when the scheduler has chosen a node`,
    repair: {
      ...safe('Choose the node with a nodeSelector for kubernetes.io/hostname'),
      edits: [
        { op: 'set', path: [...path, 'spec', 'nodeSelector', 'kubernetes.io/hostname'], value: nodeName },
        { op: 'remove', path: at },
      ],
    },
  }),
});

export const bypassedScheduler = defineRule<Finding>(
  forWorkloads(function* ({ object, spec: { nodeName, volumes = [] }, path }, around) {
    if (!nodeName) return;
    for (const { persistentVolumeClaim } of volumes) {
      const name = persistentVolumeClaim?.claimName ?? '';
      const [claim] = around.named<PersistentVolumeClaim>({
        kind: 'PersistentVolumeClaim',
        namespace: object.metadata.namespace,
        name,
      });
      if (claim === undefined || claim.spec.volumeName || claim.metadata.annotations?.[SELECTED_NODE] !== undefined)
        continue;
      if (classOf(claim, around)?.volumeBindingMode !== 'WaitForFirstConsumer') continue;
      const at = [...path, 'spec', 'nodeName'];
      yield {
        name: 'claim-cannot-bind',
        outcome: 'may-fail',
        path: at,
        ...causes.schedulerBypassed({ name, path, nodeName, at }),
      };
      return;
    }
  }),
);
