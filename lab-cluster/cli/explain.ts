// `kubelab explain`: prints a manifest file with a note on each line that matters.
import { expectedMessage } from '../base/text/internal-error.ts';
import { type ExplainArguments, missingFileText } from '../features/cluster-commands/explain.ts';
import { errorCode, reasonOf } from '../host/node/disk/error-code.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { CommentedFile } from '../manifests/fields/commented-file.ts';
import { loadFields } from '../manifests/fields/load-fields.ts';
import { readSource } from '../manifests/validation/manifest-file.node.ts';

/** Returns the exit code. */
export function explain({ file }: ExplainArguments, output: Output): number {
  const result = commented(file);
  if ('text' in result) {
    output.out(result.text.replace(/\r?\n$/, ''));
    return 0;
  }
  for (const error of result.errors) output.err(`error: ${error}`);
  return 1;
}

function commented(file: string): CommentedFile {
  const name = file === '-' ? 'standard input' : file;
  let text: string;
  try {
    text = readSource(file);
  } catch (error) {
    const code = errorCode(error);
    if (code === 'ENOENT') return { errors: [missingFileText(name)] };
    if (code === 'EISDIR') return { errors: [`${name} is a folder. Name one of its files`] };
    return { errors: [`${name} cannot be read: ${code === undefined ? expectedMessage(error) : reasonOf(error)}`] };
  }
  return loadFields().commentedFile(name, text);
}
