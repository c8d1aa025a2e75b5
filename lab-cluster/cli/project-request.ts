// Gives the reader of projects the arguments of a command, and the files of this computer.
import { statSync } from 'node:fs';
import path from 'node:path';
import { readSource } from '../manifests/validation/manifest-file.node.ts';
import type { ProjectRequest } from '../manifests/project/project-types.ts';
import { isBelow } from '../clients/rendering/is-below.ts';
import type { SourceFiles } from '../clients/rendering/rendering.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import { askGit } from '../manifests/sources/git/working-tree.node.ts';
import { cached } from '../manifests/project/files/listing.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import { errorCode } from '../host/node/disk/error-code.ts';
import { choiceIn, USUAL_CHOICE } from '../index.ts';

export interface NamedRequest {
  readonly request: ProjectRequest;
  readonly files: SourceFiles;
  /** A path in the style of the argument that led to it. */
  readonly shown: (key: string) => string;
}

/** The absolute path, with `/` between its parts. Standard input stays `-`. */
export function keyOf(file: string): string {
  return file === '-' ? file : path.resolve(file).split(path.sep).join('/').replace(/\/$/, '');
}

/** `others` are further arguments that the same files must serve, such as those of `--from`. */
export function requestOf(
  { files: words, chart, namespace, tool, ...flags }: SourceArguments,
  others: readonly string[] = [],
): NamedRequest {
  const typed = new Map([...words, ...others, ...(chart?.valueFiles ?? [])].map((word) => [keyOf(word), word]));
  const shown = (key: string): string => {
    const named = typed.get(key);
    if (named !== undefined) return named;
    const [, word = words[0] ?? ''] = [...typed].find(([folder]) => isBelow(key, folder)) ?? [];
    return path.isAbsolute(word) ? path.resolve(key) : path.relative('', key) || '.';
  };
  // What the user names may be a pipe, which can be read only once.
  const results = new Map<string, unknown>();
  const read = (key: string): unknown => {
    try {
      if (!results.has(key)) results.set(key, readSource(shown(key)));
    } catch (error) {
      results.set(key, error);
    }
    return results.get(key);
  };
  const whyUnreadable = (key: string): string | undefined => {
    const error = typed.has(key) || !isSpecial(key) ? read(key) : undefined;
    if (!(error instanceof Error)) return undefined;
    return errorCode(error) === 'ENOENT' ? 'does not exist' : `cannot be read: ${error.message}`;
  };
  const disk = diskFiles();
  const text = (key: string): string | undefined => {
    const found = typed.has(key) ? read(key) : disk.text(key);
    return typeof found === 'string' ? found : undefined;
  };
  const request = {
    paths: words.map(keyOf),
    chart: chart && { ...chart, valueFiles: chart.valueFiles.map(keyOf) },
    namespace,
    tool,
    ...choiceIn(flags),
    usual: USUAL_CHOICE,
    workingFolder: keyOf('.'),
    askGit: cached(askGit),
    commandLine: { nameOf: shown, whyUnreadable },
  };
  return { request, files: { ...disk, text }, shown };
}

/** Reading a pipe or a device may never end. */
function isSpecial(file: string): boolean {
  try {
    return !statSync(file).isFile();
  } catch {
    return false;
  }
}
