// Finds the edits that only the real program can judge: its command line, and the paths of its probes. A placeholder
// accepts any.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { settingsOf } from '../../../../manifests/application/container-settings.ts';
import { nameKey, titleOf } from '../../../../manifests/application/object-names.ts';
import { commandsOf } from '../../../../manifests/application/server-commands.ts';
import type { PlacedContainer, Workload } from '../../../../manifests/application/workload.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, isWell, type Snapshot } from '../../watch/snapshot.ts';

interface UncheckedEdit {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  /** In the container. */
  readonly fields: readonly Path[];
  /** The same image must now run or serve something else. Other options, a first probe and a new image are routine. */
  readonly isQuestion: boolean;
}

const PROBES = ['startupProbe', 'readinessProbe', 'livenessProbe'] as const;
const PROBE_PATHS = PROBES.map((probe) => [probe, 'httpGet', 'path']);
const FIELDS: readonly Path[] = [['command'], ['args'], ...PROBE_PATHS];

export function uncheckedCode(observed: Observed): readonly Finding[] {
  return uncheckedEdits(observed)
    .filter(({ isQuestion }) => isQuestion)
    .map((edit) => ({
      kind: 'may-fail',
      reason: 'code-not-checked',
      object: edit.workload.object,
      fields: edit.fields.map((field) => [...edit.placed.path, ...field]),
      text: `${titleOf(edit.workload.object)} may fail: ${clauseOf(edit)}.`,
      advice: safe('Check the edit against the program in that image'),
    }));
}

/** A sentence for each such edit that is no question. */
export function uncheckedRoutineEdits(observed: Observed): readonly string[] {
  return uncheckedEdits(observed)
    .filter(({ isQuestion }) => !isQuestion)
    .map((edit) => `${titleOf(edit.workload.object)}: ${clauseOf(edit)}.`);
}

function clauseOf({ fields, placed }: UncheckedEdit): string {
  const names = listed(fields.map((field) => field.join('.')));
  return `kubelab couldn't check the new ${names} of container ${placed.container.name}, because it didn't run the code in that image`;
}

function uncheckedEdits({ successors, runs, before, after }: Observed): readonly UncheckedEdit[] {
  const notRun = new Set(
    runs.next.ledger.flatMap(({ type, objects }) => (type === 'code-not-run' ? objects.map(nameKey) : [])),
  );
  return [...successors].flatMap(([old, workload]) => {
    // If either version fails, the run has shown what the edit does.
    const areWell = isWell(before.rulings.get(idOf(old.object))) && isWell(after.rulings.get(idOf(workload.object)));
    if (!areWell || !notRun.has(idOf(workload.object))) return [];
    return workload.containers.flatMap((placed): readonly UncheckedEdit[] => {
      const { container } = placed;
      const first = old.containers.find((each) => each.container.name === container.name);
      if (first === undefined || !isPlaceholder(container, after)) return [];
      const fields = FIELDS.filter((field) => !deepEqual(valueAt(first.container, field), valueAt(container, field)))
        // A probe that is gone cannot fail.
        .filter((field) => field.length === 1 || valueAt(container, field) !== undefined);
      if (fields.length === 0) return [];
      const losesProgram = programsOf(old, first, before).some((each) => !isKept(each, workload, placed, after));
      const isSameImage = first.container.image === container.image;
      const isQuestion = isSameImage && (losesProgram || probesOtherPath(first.container, container));
      return [{ workload, placed, fields, isQuestion }];
    });
  });
}

/** Whether a probe that was there before asks for a path that none has asked for. */
function probesOtherPath(old: Container, next: Container): boolean {
  const pathOf = (container: Container, probe: (typeof PROBES)[number]): string | undefined => {
    const request = container[probe]?.httpGet;
    return request && (request.path ?? '').replace(/^\//, '');
  };
  const known = PROBES.map((probe) => pathOf(old, probe));
  return PROBES.some((probe) => {
    const path = pathOf(next, probe);
    return old[probe] !== undefined && path !== undefined && !known.includes(path);
  });
}

/** Whether the container still runs the program. Options may now stand between its words. */
function isKept(program: string, workload: Workload, placed: PlacedContainer, after: Snapshot): boolean {
  if (programsOf(workload, placed, after).includes(program)) return true;
  return commandsOf(settingsOf(workload, placed, after.model.around).words).some((words) => {
    const operands = words.map(({ text }) => text).filter((word) => !word.startsWith('-'));
    return `${operands.join(' ')} `.startsWith(`${program} `);
  });
}

function isPlaceholder(container: Container, { model }: Snapshot): boolean {
  const { definition, traits } = imageOf(container, model.around);
  return definition === undefined && traits?.project?.runs !== 'server';
}

/** Each command of the container up to its first option, such as `npm run migrate`. */
function programsOf(workload: Workload, placed: PlacedContainer, { model }: Snapshot): readonly string[] {
  const line = settingsOf(workload, placed, model.around).words;
  if (line[0]?.text.startsWith('-')) return [];
  return commandsOf(line).flatMap((command) => {
    const words = command.map(({ text }) => text);
    const end = words.findIndex((word) => word.startsWith('-'));
    const program = words.slice(0, end < 0 ? undefined : end).join(' ');
    return program === '' || /^(?:echo|printf|sleep)\b/.test(program) ? [] : program;
  });
}
