// Reads the file of a path, or lists its problems. docs/teach/teachers.md describes the format.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { parseFields } from '../course/read-lesson.ts';
import { nameOf, STEP_KINDS } from './course-index.ts';
import type { PathFile, Stage, StepKind } from './course-types.ts';

/** A problem names its field: `stages[0].rows[2].lesson: …`. */
export type ReadPath = { readonly path: PathFile } | { readonly problems: readonly string[] };

const LIMITS = { characters: 100_000, stages: 30, rows: 50 };
const NOUNS: Readonly<Record<StepKind, string>> = { lesson: 'lesson', drill: 'drill', task: 'exam task' };

/** `fileName`: `cka.yaml` or `week-1.path.yaml`. `steps`: the ids of the steps that the path may name. */
export function readPath(fileName: string, text: string, steps: readonly string[]): ReadPath {
  if (text.length > LIMITS.characters) return { problems: ['a path may have at most 100 KB'] };
  const fields = parseFields(text);
  if (typeof fields === 'string') return { problems: [fields] };
  const name = fileName.replace(/(?:\.path)?\.yaml$/, '');
  const problems = /^[\w-]+$/.test(name)
    ? []
    : ['the file’s name becomes part of an address, so use only a to z, digits, - and _'];
  const file = FieldReader.of(fields, problems);
  const used = new Set<string>();
  const exam = file.is('exam', 'CKA') ? 'cka' : file.is('exam', 'CKAD') ? 'ckad' : file.choice('exam', ['cka', 'ckad']);
  const path: PathFile = {
    name,
    title: titleOf(file),
    label: file.text('label'),
    summary: file.text('summary'),
    note: file.text('note'),
    exam,
    stages: file.items('stages', (stage) => {
      const rows = stage.items('rows', (row) => rowOf(row, steps, used));
      if (rows.length === 0 || rows.length > LIMITS.rows)
        stage.addProblem('rows', `must have 1 to ${LIMITS.rows} rows`);
      return { title: titleOf(stage), rows };
    }),
  };
  if (path.stages.length === 0 || path.stages.length > LIMITS.stages)
    file.addProblem('stages', `must have 1 to ${LIMITS.stages} stages`);
  file.rejectUnknownFields();
  return problems.length === 0 ? { path } : { problems };
}

function titleOf(reader: FieldReader): string {
  const title = reader.requiredText('title');
  if (title?.trim() === '') reader.addProblem('title', 'must not be empty');
  return title ?? '';
}

function rowOf(row: FieldReader, steps: readonly string[], used: Set<string>): Stage['rows'][number] {
  if (!STEP_KINDS.some((kind) => row.has(kind))) row.addProblem('lesson', 'a row needs a lesson, a drill or a task');
  const named = STEP_KINDS.flatMap((kind) => {
    const name = row.text(kind);
    if (name === undefined) return [];
    const problem = used.has(`${kind}/${name}`) ? `"${name}" is already in this path` : unknownStep(kind, name, steps);
    if (problem !== undefined) row.addProblem(kind, problem);
    used.add(`${kind}/${name}`);
    return [[kind, name] as const];
  });
  return Object.fromEntries(named);
}

function unknownStep(kind: StepKind, name: string, steps: readonly string[]): string | undefined {
  const namesOf = (wanted: StepKind): string[] => steps.filter((id) => id.startsWith(`${wanted}/`)).map(nameOf);
  const names = namesOf(kind);
  if (names.includes(name)) return undefined;
  const other = STEP_KINDS.find((each) => namesOf(each).includes(name));
  const near =
    other === undefined
      ? names.includes(nameOf(name))
        ? nameOf(name)
        : nearestName(name, names)
      : `${other}: ${name}`;
  const rule =
    kind === 'task' ? 'use the name of its file, without .yaml' : 'use the name of its folder, without the number';
  return `there is no ${NOUNS[kind]} "${name}"; ${near === undefined ? rule : `did you mean "${near}"?`}`;
}
