// Puts words of our own sentences and of Kubernetes into the names, paths and logs of manifests. They must change no
// verdict.
import { sampleRng } from '../slice.ts';

const WORDS = ['metrics', 'git', 'webhook', 'stand-in', 'quota', 'probe'];
const LOGS = [
  'the last request',
  'backoff limit of the controller',
  'the program fails at line 3 of the liveness probe or load balancer',
  'Insufficient seccomp provisioner',
  'kubelab does not simulate this yet',
];
/** No image gives these a meaning. */
const OWN_PATHS = /(?<![\w/.:-])\/(?:scripts?|config|files|work|cache|app)(?![\w-])/g;
const SCRIPT_START = /(\b(?:ba)?sh"?(?:, *|\n +- )"?-c"?(?:, *["']|\n +- (?:[|>]-?\n +|["']|(?=\w))))/g;

export interface Disguise {
  apply(text: string): string;
  /** Returns the lines with the earlier names, sorted. */
  undo(lines: readonly string[]): readonly string[];
}

export function disguiseOf(title: string, names: readonly string[]): Disguise {
  const rng = sampleRng(`chance words ${title}`);
  const [suffix, log] = [`-${WORDS[rng.below(WORDS.length)]}-x`, LOGS[rng.below(LOGS.length)]];
  // A word before `: ` is the name of a field.
  const named = new RegExp(
    `(?<![\\w-]|(?:image|apiVersion|group): \\S*|[\\s"'](?:/[\\w.-]+)*/)(?:${['main', ...names].join('|')})(?![\\w-]|:\\s|\\.yaml|\\.\\w+\\()`,
    'g',
  );
  return {
    apply: (text) =>
      text.replace(named, `$&${suffix}`).replace(OWN_PATHS, `$&${suffix}`).replace(SCRIPT_START, `$1echo ${log}; `),
    undo: (lines) => lines.map((line) => line.replaceAll(suffix, '')).sort(),
  };
}
