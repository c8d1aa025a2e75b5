// Makes the mutants of a solution: scripts in which one command, flag or field is dropped or changed.
import { type Edit, fieldEdits, otherValue } from './field-edits.ts';
import { commandsOf, isReadOnly, nameOf, type ScriptCommand } from './script-commands.ts';

export interface Mutant {
  /** `kubectl expose: change --port`. Later mutants of the same name end in ` (2)`, ` (3)`. */
  readonly name: string;
  readonly script: string;
}

/** Without these the command fails, or only waits differently. */
const FIXED_FLAGS = new Set(
  'namespace type patch output dry-run local timeout wait now ignore-daemonsets overwrite cacert cert key endpoints role clusterrole print-join-command'.split(
    ' ',
  ),
);
const ARGUMENT =
  /(?<= )(?:--([a-z][\w-]*)(?:=('[^']*'|"[^"]*"|[^\s'";)]+))?|-[cl] [\w=,./-]+|([\w./-]+)=([^\s'";)]+))/g;
/** Every goal notices that the object or the answer is missing. */
const CREATING = /^kubectl (?:create|run|expose)|^(?:mkdir|for|done|if|fi)$/;

export function mutantsOf(script: string, taskText: string): readonly Mutant[] {
  const commands = commandsOf(script).filter((command) => !isReadOnly(command));
  const counts = new Map<string, number>();
  return commands.flatMap((command) => {
    const { start, end, line, document } = command;
    const isNeeded =
      commands.length === 1 || CREATING.test(nameOf(command)) || line.includes('> ') || document?.isDiff === false;
    const edits = [
      ...(isNeeded ? [] : [{ name: 'drop', start, end, text: 'true' }]),
      ...shifted(lineEdits(line, taskText), start),
      ...(document === undefined ? [] : shifted(documentEdits(document, taskText), document.start)),
    ];
    return edits.flatMap((edit) => {
      const mutated = script.slice(0, edit.start) + edit.text + script.slice(edit.end);
      if (mutated === script) return [];
      const name = `${nameOf(command)}: ${edit.name}`;
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return [{ name: count === 1 ? name : `${name} (${count})`, script: mutated }];
    });
  });
}

function lineEdits(line: string, taskText: string): readonly Edit[] {
  const patch = /(?<= (?:-p|--patch)[ =]')[^']*/.exec(line);
  if (patch !== null) return shifted(fieldEdits(patch[0], taskText), patch.index);
  return [...line.matchAll(ARGUMENT)].flatMap(
    ({ 0: whole, 1: flag, 2: flagValue, 3: key, 4: keyValue, index }): readonly Edit[] => {
      if (FIXED_FLAGS.has(flag ?? '') || /(?:-o|sh|bash) $/.test(line.slice(0, index))) return [];
      const name = flag === undefined ? (key ?? whole.slice(0, 2)) : `--${flag}`;
      const written = flagValue ?? keyValue ?? '';
      const value = written.replace(/^['"]|['"]$/g, '');
      const other = otherValue(value);
      const end = index + whole.length;
      if (other === undefined) return [{ name: `drop ${name}`, start: index, end, text: '' }];
      return [{ name: `change ${name}`, start: end - written.length, end, text: written.replace(value, () => other) }];
    },
  );
}

function documentEdits({ text, isDiff }: NonNullable<ScriptCommand['document']>, taskText: string): readonly Edit[] {
  if (!isDiff) return fieldEdits(text, taskText);
  return [...text.matchAll(/^(?=[-+])((?:-.*\n)*)((?:\+.*\n)*)/gm)].flatMap(
    ({ 0: whole, 1: removed = '', 2: added = '', index }) => {
      const yaml = added.replace(/^\+/gm, ' ');
      const together = fieldEdits(yaml, taskText);
      // Added lines that begin in one map and end in another are not a YAML document.
      const fields =
        together.length > 0
          ? together
          : [...yaml.matchAll(/.+/g)].flatMap((each) => shifted(fieldEdits(each[0], taskText), each.index));
      if (fields.length > 0) return shifted(fields, index + removed.length);
      const name = `undo ${/[a-zA-Z][\w-]*/.exec(whole)?.[0] ?? 'line'}`;
      return [{ name, start: index, end: index + whole.length, text: removed.replace(/^-/gm, ' ') }];
    },
  );
}

function shifted(edits: readonly Edit[], offset: number): readonly Edit[] {
  return edits.map((edit) => ({ ...edit, start: edit.start + offset, end: edit.end + offset }));
}
