// Writes what a command printed as one text, and masks the parts that differ between two runs.
export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/**
 * What may differ between two clusters that got the same commands from two programs. An answer gets only the masks that
 * it needs.
 */
const MASKS: Readonly<Record<string, readonly [RegExp, string]>> = {
  uid: [/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, 'UID'],
  time: [/\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000/g, 'TIME'],
  version: [/(resourceVersion"?: ?"|Resource Version: +)\d+/g, '$1VERSION'],
  address: [/\b10\.\d+\.\d+\.\d+ */g, 'ADDRESS '],
  suffix: [/-[bcdfghjklmnpqrstvwxz24-9]{5}\b/g, '-SUFFIX'],
  eventName: [/\.[\da-f]{16}\b/g, '.EVENT'],
  nodePort: [/(?<=:|nodePort"?: ?)3[012]\d{3}\b/g, 'NODEPORT'],
  age: [/(?<= {2})(\d+[smhd]){1,2}( {2,}|$)/gm, 'AGE  '],
  logHeader: [/(?<=^. [IWE])\d{4} [\d:.]+ +\d+ [\w-]+\.go:\d+\]/gm, 'HEADER]'],
};

export function transcriptOf({ stdout, stderr, exitCode }: Printed): string {
  return [...marked('|', stdout), ...marked('!', stderr), ...(exitCode === 0 ? [] : [`? ${exitCode}`])].join('\n');
}

export function masked(transcript: string, masks: readonly string[]): string {
  return Object.entries(MASKS).reduce(
    (text, [name, [pattern, word]]) => (masks.includes(name) ? text.replace(pattern, word) : text),
    transcript,
  );
}

/** The masks without which more lines of the two transcripts would differ. */
export function neededMasks(one: string, other: string): readonly string[] {
  const count = (masks: readonly string[]): number => differentLines(masked(one, masks), masked(other, masks)).length;
  const all = Object.keys(MASKS);
  return all.filter((name) => count(all.filter((mask) => mask !== name)) > count(all));
}

/** The lines of `one` that `other` lacks. */
export function differentLines(one: string, other: string): readonly string[] {
  const others = new Set(other.split('\n'));
  return one.split('\n').filter((line) => !others.has(line));
}

function marked(mark: string, text: string): readonly string[] {
  if (text === '') return [];
  const lines = text.replace(/\n$/, '').split('\n');
  return [...lines.map((line) => (line === '' ? mark : `${mark} ${line}`)), ...(text.endsWith('\n') ? [] : ['\\'])];
}
