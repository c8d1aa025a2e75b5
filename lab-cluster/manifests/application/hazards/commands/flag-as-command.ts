// `command` replaces the image's entry point, so it cannot begin with an option. Nor can `args` of an image without an
// entry point.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { CANNOT_START } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import { type ImageFacts, imageOf, isBaseSystem } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

const causes = defineWording({
  optionAsCommand: ({ container, path }: { container: Container; path: Path }) => {
    const edits =
      container.args === undefined ? [{ op: 'rename', path: [...path, 'command'], key: 'args' } as const] : [];
    return {
      because: 'command replaces the entry point of the image, and its first item is an option instead of a program',
      repair: { ...safe('Move the options to args'), ...(edits.length > 0 && { edits }) },
    };
  },
  noEntryPoint: ({ image, container, path }: { image: ImageFacts; container: Container; path: Path }) => ({
    because: `the image ${image.name} has no entry point, so the first item of args must be a program instead of an option`,
    repair:
      container.args?.[0] === '-c'
        ? { ...safe('Add command: [sh]'), edits: [{ op: 'set', path: [...path, 'command'], value: ['sh'] }] }
        : safe('Name the program in command'),
  }),
  replacedCommand: ({ dockerfile }: { dockerfile: string }) => ({
    because: `${dockerfile} has no ENTRYPOINT, so args replace its whole CMD, and their first item is an option instead of a program`,
    repair: safe('Name the program in command, or change CMD to ENTRYPOINT in the Dockerfile'),
  }),
});

export const flagAsCommand = defineRule<Finding>(
  forContainers(function* ({ container, path }, _, around) {
    const effect = { name: 'flag-as-command', outcome: 'fails', ...CANNOT_START } as const;
    const [program] = container.command ?? [];
    if (program?.startsWith('-') === true) {
      yield { ...effect, path: [...path, 'command', 0], ...causes.optionAsCommand({ container, path }) };
    }
    if (program !== undefined || container.args?.[0]?.startsWith('-') !== true) return;
    const image = imageOf(container, around);
    const project = image.traits?.project;
    if (project?.lacksEntrypoint === true) {
      // The real image may come from another Dockerfile.
      const outcome = project.isNameGuessed ? 'may-fail' : 'fails';
      yield { ...effect, outcome, path: [...path, 'args', 0], ...causes.replacedCommand(project) };
      return;
    }
    if (!isBaseSystem(image) || image.definition?.tools.includes('docker-entrypoint.sh') === true) return;
    yield { ...effect, path: [...path, 'args', 0], ...causes.noEntryPoint({ image, container, path }) };
  }),
);
