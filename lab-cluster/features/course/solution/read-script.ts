// Reads a field of a lesson or an exam task that holds a script, and checks the form of its diffs.
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { diffProblem } from './solution-parts.ts';

export function readScript(reader: FieldReader, field: string, { isRequired = false } = {}): string | undefined {
  const script = isRequired ? reader.requiredText(field) : reader.text(field);
  const problem = diffProblem(script ?? '');
  if (problem !== undefined) reader.addProblem(field, problem);
  return script;
}
