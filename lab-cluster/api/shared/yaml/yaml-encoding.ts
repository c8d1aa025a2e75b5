// Rejects YAML with invalid bytes in the words of goyaml's readerc.go, and adds the likely cause.
import { type EncodingProblem, encodingProblem } from '../../../base/text/file-text.ts';

/** The message continues "yaml: ". */
export function yamlEncodingProblem(text: string): EncodingProblem | undefined {
  const problem = encodingProblem(text);
  if (problem === undefined || problem.isUtf16) return problem;
  const byte = text.charCodeAt(problem.offset) & 0xff;
  // Simplified: goyaml has other words for a sequence that is too long, or that the end of the file cuts off.
  return {
    ...problem,
    message: `invalid ${byte >= 0xc0 && byte < 0xf8 ? 'trailing' : 'leading'} UTF-8 octet: ${problem.message}`,
  };
}
