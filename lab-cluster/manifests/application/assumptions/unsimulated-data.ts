// Some known databases store nothing here, so the user cannot see that their data would be lost with the pod.
import { imageOf } from '../hazards/reading/image-facts.ts';
import { mountsOf } from '../hazards/reading/mounts.ts';
import { usualDataFolder } from '../hazards/storage/database-folder.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { programAssumptions } from './wording/programs.ts';

export const unsimulatedData = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    const workload = workloadOf(object);
    if (workload === undefined) return;
    for (const placed of workload.containers) {
      const { name, definition } = imageOf(placed.container, around);
      const folder = usualDataFolder(name);
      if (folder === undefined || definition === undefined || definition.data !== undefined) continue;
      if (placed.role !== 'main' || placed.container.command !== undefined) continue;
      if (
        mountsOf(placed, workload).some(
          ({ volume, isProjected }) => !isProjected && (volume?.emptyDir ?? volume?.image) === undefined,
        )
      )
        continue;
      const words = programAssumptions.unsimulatedData({ image: name, folder });
      yield { name: 'unsimulated-data', about: 'setting', object, path: placed.path, ...words };
    }
  },
});
