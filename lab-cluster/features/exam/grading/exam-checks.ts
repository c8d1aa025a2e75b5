// The checks of exam tasks: those of lessons that need no history, and `file`, `run` and `unit`, which use the examiner's shell.
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import type { ScriptResult } from '../../computer/script-runner.ts';
import { type CheckKind, defineCheck, type World } from '../../course/check.ts';
import { stateChecks } from '../../course/checks/registry.ts';
import { isMatch, readPattern } from '../../course/pattern.ts';
import { quoted } from '../../course/submission.ts';

export interface ExamWorld extends World {
  /** Runs a script as the administrator, on a computer with a copy of the candidate's files. */
  readonly run: (script: string) => ScriptResult;
  /** A file of the candidate's computer. */
  readonly read: (path: string) => string | undefined;
}

interface Expected {
  readonly is: string | undefined;
  readonly sameAs: string | undefined;
  readonly isAnyOrder: boolean;
  readonly contains: readonly string[];
  readonly lacks: readonly string[];
  readonly matches: string | undefined;
}

export interface FileCheck {
  readonly path: string;
  /** Undefined: the candidate's computer. */
  readonly node: string | undefined;
  readonly expected: Expected;
}

const SHOWN_CHARACTERS = 80;

const file = defineCheck<FileCheck>({
  key: 'file',
  read(reader) {
    const path = reader.requiredText('file') ?? '/';
    if (!path.startsWith('/')) reader.addProblem('file', 'must be an absolute path');
    return { path, node: reader.text('node'), expected: readExpected(reader) };
  },
  test({ path, node, expected }, world) {
    const { read, run } = world as ExamWorld;
    const name = node === undefined ? path : `${path} on ${node}`;
    const remote = node === undefined ? undefined : run(`ssh -n ${quoted(node)} ${quoted(`sudo cat ${quoted(path)}`)}`);
    const content = remote === undefined ? read(path) : remote.exitCode === 0 ? remote.stdout : undefined;
    if (content === undefined) return { holds: false, text: `There is no file ${name}.` };
    const flaw = flawOf(content, expected, run);
    return { holds: flaw === undefined, text: `${name} ${flaw ?? 'has this content'}.` };
  },
});

const run = defineCheck({
  key: 'run',
  read: (reader) => ({ script: reader.requiredText('run') ?? '', expected: readExpected(reader) }),
  test({ script, expected }, world) {
    const { stdout, stderr, exitCode } = (world as ExamWorld).run(script);
    if (exitCode !== 0)
      return { holds: false, text: `The test command failed${stderr === '' ? '' : ` with ${shown(linesOf(stderr).slice(-1))}`}.` };
    const flaw = flawOf(stdout, expected, (world as ExamWorld).run);
    return {
      holds: flaw === undefined,
      text: flaw === undefined ? 'The test command succeeded.' : `The output of the test command ${flaw}.`,
    };
  },
});

const unit = defineCheck({
  key: 'unit',
  read(reader) {
    const [active, enabled] = [reader.flag('active'), reader.flag('enabled')];
    const name = reader.requiredText('unit') ?? '';
    return { name, node: reader.requiredText('node') ?? '', active: active ?? (enabled === undefined ? true : undefined), enabled };
  },
  test({ name, node, ...wanted }, world) {
    for (const state of ['active', 'enabled'] as const) {
      if (wanted[state] === undefined) continue;
      const found = (world as ExamWorld).run(`ssh -n ${quoted(node)} systemctl is-${state} ${quoted(name)}`).stdout.trim();
      if (found === '' || (found === state) !== wanted[state])
        return { holds: false, text: `${name} on ${node} is ${found || 'unknown'}.` };
    }
    return { holds: true, text: `${name} on ${node} is in this state.` };
  },
});

export const examChecks: readonly CheckKind[] = [...stateChecks, file, run, unit];

function readExpected(reader: FieldReader): Expected {
  // A drawn value may be a number.
  const texts = (field: string): readonly string[] => {
    const items: readonly unknown[] = [reader.value(field) ?? []].flat();
    const plain = items.filter((item) => typeof item === 'string' || typeof item === 'number' || typeof item === 'boolean');
    if (plain.length < items.length) reader.addProblem(field, 'must be a string, or a list of strings');
    return plain.map(String);
  };
  return {
    is: reader.has('is') ? texts('is').join('\n') : undefined,
    sameAs: reader.text('sameAs'),
    isAnyOrder: reader.flag('anyOrder') ?? false,
    contains: texts('contains'),
    lacks: texts('lacks'),
    matches: readPattern(reader, 'matches'),
  };
}

/** Continues a sentence about the text. */
function flawOf(text: string, { is, sameAs, isAnyOrder, contains, lacks, matches }: Expected, shell: ExamWorld['run']): string | undefined {
  const said = sameAs === undefined ? undefined : shell(sameAs);
  // Otherwise an empty file would equal the output of a command that finds nothing.
  if (said !== undefined && (said.exitCode !== 0 || said.stdout.trim() === ''))
    return 'cannot be right, because the cluster has no such answer';
  const comparable = (whole: string): string => (isAnyOrder ? linesOf(whole).toSorted() : linesOf(whole)).join('\n');
  const wanted = [is, said?.stdout].find((each) => each !== undefined && comparable(each) !== comparable(text));
  if (wanted !== undefined) return `has ${shown(linesOf(text))} instead of ${shown(linesOf(wanted))}`;
  const absent = contains.find((part) => !text.includes(part));
  if (absent !== undefined) return `does not contain ${shown([absent])}`;
  const present = lacks.find((part) => text.includes(part));
  if (present !== undefined) return `contains ${shown([present])}`;
  return matches === undefined || isMatch(matches, text) ? undefined : 'has different content';
}

/** Without empty lines, and with one space between words. */
function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim().replace(/\s+/g, ' ') || []);
}

function shown(lines: readonly string[]): string {
  const text = lines.join(', ');
  return text === '' ? 'nothing' : `"${text.slice(0, SHOWN_CHARACTERS)}${text.length > SHOWN_CHARACTERS ? '…' : ''}"`;
}
