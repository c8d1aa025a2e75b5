// The help and the arguments of `kubelab init`.
import { readCommandLine } from '../features/cluster-commands/command-line.ts';
import { expandPath } from './user-paths.ts';

export interface InitArguments {
  readonly command: 'init';
  readonly folder: string;
  readonly composeFiles: readonly string[];
  readonly profiles: readonly string[];
}

export const INIT_USAGE = `kubelab init [FOLDER] [--file FILE]… [--profile NAME]…

Writes one file for each service of your Compose file into FOLDER/k8s, and then tries the result. With only a Dockerfile,
it writes a Deployment and a Service. A setting that Kubernetes doesn't have gets a comment, which says what to do instead.
It never replaces a file. Values from .env go into k8s/secrets.yaml, which Git ignores.

  FOLDER          the folder with the Compose file or the Dockerfile (default: the working folder)
  --file FILE     a Compose file to read instead of compose.yaml and its override. Later files override earlier ones
  --profile NAME  also convert the services of this profile

Exits with 0 if it has written the files, whatever the try finds. Otherwise it writes nothing, and exits with 1.`;

/** A text says what is wrong. */
export function parseInit(words: readonly string[]): InitArguments | string {
  const line = readCommandLine(words, new Set(['--file', '--profile']));
  if (typeof line === 'string') return line;
  const [folder = '.', other] = line.words;
  if (other !== undefined) return `name one folder, not also "${other}"`;
  const all = (wanted: string): readonly string[] =>
    line.given.flatMap(([flag, value]) => (flag === wanted ? value : []));
  return {
    command: 'init',
    folder: expandPath(folder),
    composeFiles: all('--file').map((file) => expandPath(file)),
    profiles: all('--profile'),
  };
}
