// Says what is still assumed about an image that a Dockerfile of the user's project builds.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { AssumedWords, Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { definitionOf } from './known-image.ts';
import { programAssumptions } from './wording/programs.ts';

export const projectImage = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    for (const { container, path } of workloadOf(object)?.containers ?? []) {
      const image = definitionOf(container, around);
      const assumed = image && assumedOf(image, container);
      if (assumed !== undefined)
        yield { name: 'built-image', about: 'image', object, path: [...path, 'image'], ...assumed };
    }
  },
});

function assumedOf({ project, built }: ImageDefinition, container: Container): AssumedWords | undefined {
  if (project === undefined) return undefined;
  const { dockerfile, runs, command, ports } = project;
  const source = { image: container.image, dockerfile };
  if (runs === 'unbuilt') return programAssumptions.unbuilt(source);
  if (runs !== 'placeholder') {
    const skipped = built?.unknowns.steps ?? [];
    if (skipped.length > 0) return programAssumptions.skippedSteps({ ...source, skipped });
    return project.isNameGuessed && programAssumptions.guessedName(source);
  }
  const isUsual = container.command === undefined && container.args === undefined;
  // Later words may be passwords.
  const [program] =
    /^[\w./-]+(?: (?:-jar |-m |run )?[\w./][\w./:-]*(?= |$))?/.exec(
      command.join(' ').replace(/^\S*sh -c (?:exec )?/, ''),
    ) ?? [];
  return programAssumptions.ownCode(isUsual ? { ...source, program, ports: ports.slice(0, 2) } : source);
}
