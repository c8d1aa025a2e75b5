// Finds the command after which a wrong value was in the cluster for good.
import { commandsOf, type Work } from '../../hand-in/work.ts';
import type { Copy } from '../copies.ts';
import type { Repair } from '../review-types.ts';
import type { Change } from './candidates.ts';
import { fieldAt, type FieldEdit } from './field-edits.ts';
import { manifestOf } from './manifest-of.ts';

const MAX_VALUE = 24;

/**
 * A value that the task began with has no origin. Nor has one from before a reload, because the cluster's past begins
 * there.
 */
export function originsOf(change: Change, work: Work, { cluster, isExact }: Copy): Repair['origins'] {
  const commands = commandsOf(work);
  if (change.type === 'file') {
    const writes = (line: string): boolean =>
      /(?:>|\b(?:tee|vim?|nano|sed -i.*) )\s*$/.test(line.slice(0, Math.max(0, line.lastIndexOf(change.path))));
    const command = commands.findLastIndex(({ line }) => writes(line));
    return command < 0 ? [] : [{ command, text: 'You wrote the file here' }];
  }
  const run = work.runs.at(-1);
  if (change.type !== 'object' || run === undefined || !isExact) return [];
  const instants = [run.from[1], ...run.entries.flatMap(([, atUs, { type }]) => (type === 'command' ? [atUs] : []))];
  return change.edits.flatMap((edit) => {
    const isNewItem = edit.path.at(-1) === -1;
    const path = isNewItem ? edit.path.slice(0, -1) : edit.path;
    const isWrong = (atUs: number): boolean => {
      const object = cluster.objectAt(change.key, atUs);
      if (object === undefined) return change.before === undefined;
      return JSON.stringify(fieldAt(manifestOf(object), path)) === JSON.stringify(fieldAt(change.before, path));
    };
    const command = instants.findLastIndex((atUs) => !isWrong(atUs));
    if (command < 0 || command === instants.length - 1) return [];
    const index = commands.length - (instants.length - 1) + command;
    // A change from the editor has no command, and must not be blamed on the next one.
    const canWrite =
      !/^(?:ls|cat|cd|curl|sleep|clear)\b[^|;&\n]*$|^(?:k|kubectl) (?:-n \S+ )?(?:get|describe|logs)\b[^|;&\n]*$/.test(
        commands[index]?.line ?? '',
      );
    return canWrite ? [{ command: index, text: originText(edit) }] : [];
  });
}

/** Undefined for a map, a list and a long text. */
export function shortValue(value: unknown, most = MAX_VALUE): string | undefined {
  const text = typeof value === 'string' ? value : typeof value === 'object' ? '' : (JSON.stringify(value) ?? '');
  return text.length <= most && /^[^`\n]+$/.test(text) ? text : undefined;
}

function originText({ path, from, to }: FieldEdit): string {
  const field = path.findLast((key) => typeof key === 'string');
  if (field === undefined) return 'It was deleted here';
  if (from !== undefined) return `${shortValue(from) ?? field} came in here`;
  return `${path.at(-1) === -1 ? (shortValue(to) ?? `An item of ${field}`) : field} is missing here`;
}
