// Reads the objects of a YAML text, and the error of the first document that cannot be read. The editor and the command
// use it.
import { encodingProblem } from '../../base/text/file-text.ts';
import { isMap } from './values.ts';
import { isTemplate, readDocument } from './yaml-documents.ts';
import { isBinary, splitDocuments } from './yaml-text.ts';

export interface ReadObjects {
  readonly objects: readonly unknown[];
  /**
   * In kubectl's words. There is at most one error, because kubectl reads nothing after a document that it cannot read.
   */
  readonly errors: readonly string[];
}

/**
 * Returns the objects in order, up to the first document that cannot be read. `source` is the file's name in messages.
 */
export function readObjects(given: string, source = 'STDIN'): ReadObjects {
  const objects: unknown[] = [];
  if (isBinary(given)) return { objects, errors: [`error: error parsing ${source}: the file does not look like text`] };
  const invalid = encodingProblem(given);
  if (invalid !== undefined) return { objects, errors: [`error: error parsing ${source}: ${invalid.message}`] };
  const text = given.replace(/^\ufeff/, '');
  for (const segment of splitDocuments(text)) {
    const read = readDocument(segment.text);
    if (!read.ok) {
      const hint = isTemplate(segment.text, read) ? '. This is a Helm template: render it first (helm template)' : '';
      return {
        objects,
        errors: [`error: error parsing ${source}: ${read.problem}${placeOf(text, segment.start, read.line)}${hint}`],
      };
    }
    if (isMap(read.value)) objects.push(read.value);
    else if (read.value !== null) {
      const problem = `error validating ${JSON.stringify(source)}: error validating data: invalid object to validate`;
      return {
        objects,
        errors: [`error: ${problem}${placeOf(text, segment.start, 0)}: a manifest is a map of fields`],
      };
    }
  }
  return { objects, errors: [] };
}

/**
 * kubectl counts lines from the start of a document, editors from the start of the file. So the message also names the
 * line in the file.
 */
function placeOf(text: string, start: number, line = 0): string {
  return start === 0 ? '' : ` (line ${lineOf(text, start) + line} of the file)`;
}

function lineOf(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line += 1;
  return line;
}
