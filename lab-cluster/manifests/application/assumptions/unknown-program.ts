// A known image can start a program that the simulation does not have, such as a JAR file. A placeholder then runs
// instead.
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { definitionOf } from './known-image.ts';
import { programAssumptions } from './wording/programs.ts';

/**
 * Simplified: only these are known without a run. `why` also finds the other placeholders, on the machine of the pod.
 */
const TOOLCHAINS = /^(?:java|mvn|gradle|go|ruby|bundle|rails|dotnet)$/;

export const unknownProgram = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    for (const { container, path } of workloadOf(object)?.containers ?? []) {
      const image = definitionOf(container, around);
      const [first = ''] = container.command ?? (image?.args === 'command' ? container.args : undefined) ?? [];
      const program = first.replace(/^.*\//, '');
      if (image?.contents !== 'any' || image.isUnlisted === true || !TOOLCHAINS.test(program)) continue;
      if ([...image.executables, ...image.tools].some((own) => own === first || own === program)) continue;
      const words = programAssumptions.unknownProgram({ image: container.image, container: container.name });
      yield { name: 'unknown-program', about: 'image', object, path: [...path, 'image'], ...words };
    }
  },
});
