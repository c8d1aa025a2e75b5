// Reads the right and wrong answers that are kept as tests. docs/internals/course.md describes their files.
import { FieldReader } from '../../api/shared/yaml/field-reader.ts';

export interface KeptAnswers {
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  /** By the name of a mutant: why it may keep full marks. */
  readonly harmless: Readonly<Record<string, string>>;
}

type Fields = Readonly<Record<string, unknown>>;

/** Throws an error that names the field. */
export function readAnswers(fields: unknown, solution: string): KeptAnswers {
  const problems: string[] = [];
  const reader = FieldReader.of((fields ?? {}) as Fields, problems);
  const scripts = (field: string): readonly string[] =>
    [reader.value(field) ?? []]
      .flat()
      .map((item) => (typeof item === 'string' ? item : varied(solution, FieldReader.of(item as Fields, problems))));
  const answers = { right: scripts('right'), wrong: scripts('wrong'), harmless: reader.textMap('harmless') };
  reader.rejectUnknownFields();
  if (problems.length > 0) throw new Error(problems.join('; '));
  return answers;
}

function varied(solution: string, reader: FieldReader): string {
  const [old, replacement = '', more = ''] = [reader.text('replace'), reader.text('with'), reader.text('append')];
  if (old !== undefined && !solution.includes(old))
    reader.addProblem('replace', `the solution does not contain "${old}"`);
  reader.rejectUnknownFields();
  return `${old === undefined ? solution : solution.replaceAll(old, () => replacement)}\n${more}`;
}
