// Reads as much of a Dockerfile as a match needs, without loading the builder.
import { scanFlags } from '../../../base/text/flags.ts';

export interface Outline {
  readonly bases: readonly string[];
  /** The named stages that have a command of their own. */
  readonly targets: readonly string[];
  readonly ports: readonly number[];
  /** The paths of the context that it copies. They may have wildcards and variables. */
  readonly sources: readonly string[];
}

export function outlineOf(text: string): Outline {
  const outline = { bases: [] as string[], targets: [] as string[], ports: [] as number[], sources: [] as string[] };
  let stage: string | undefined;
  for (const line of text.replace(/\\[ \t]*\n/g, ' ').split('\n')) {
    const [first = '', ...words] = line.match(/[^\s"[\],]+/g) ?? [];
    const keyword = first.toUpperCase();
    const tokens = [...scanFlags(words, { style: 'words', find: (flag) => flag, valueKind: () => 'optional' })];
    const operands = tokens.flatMap((token) => (token.type === 'operand' ? [token.word] : []));
    if (keyword === 'FROM') {
      outline.bases.push(...operands.slice(0, 1));
      stage = operands[2]?.toLowerCase();
    }
    if (/^(?:CMD|ENTRYPOINT)$/.test(keyword) && stage !== undefined && !outline.targets.includes(stage))
      outline.targets.push(stage);
    if (keyword === 'EXPOSE') outline.ports.push(...operands.flatMap((word) => Number.parseInt(word, 10) || []));
    if (/^(?:COPY|ADD)$/.test(keyword) && !line.includes('--from=')) outline.sources.push(...operands.slice(0, -1));
  }
  return outline;
}
