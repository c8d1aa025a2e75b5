// How a part looks that a cluster under construction does not run yet: a dashed socket, which is amber for the first
// missing part.
import { ABSENT } from '../legend/shapes.ts';
import type { Ink } from '../paint/inks.ts';
import type { Style } from '../paint/pen.ts';
import type { Run } from '../paint/words.ts';
import { BUILD_WORDS } from './subjects/construction-story.ts';
import type { BuildPart, Construction, PartState } from './subjects/construction-types.ts';

interface SocketLook {
  readonly body: Style;
  /** Of the hexagon. */
  readonly ink: Ink;
  readonly name: Omit<Run, 'text'>;
  readonly words: readonly string[];
  readonly wordsLook: Omit<Run, 'text'>;
}

const STRONG = { ink: 'strong', face: 'strong' } as const;

/** `machine` is absent for a part that the cluster has only once. */
export function socketLook(
  construction: Construction,
  part: BuildPart,
  machine: string | undefined,
  state: PartState,
): SocketLook {
  if (state === 'starting') {
    const wordsLook = { ink: 'startingText', face: 'strong' } as const;
    return {
      body: { fill: 'paper', stroke: 'starting', width: 1.5 },
      ink: 'starting',
      name: STRONG,
      words: ['starting'],
      wordsLook,
    };
  }
  const { job } = BUILD_WORDS[part];
  const isFirst = part === construction.missing && (machine ?? construction.machine) === construction.machine;
  if (!isFirst)
    return {
      body: ABSENT,
      ink: 'edge',
      name: { ink: 'text' },
      words: [`would ${job}`, 'missing'],
      wordsLook: { ink: 'job' },
    };
  const body: Style = { ...ABSENT, fill: 'warnFace', stroke: 'warn', width: 2 };
  const words = [`missing: it would ${job}`, 'missing'];
  return { body, ink: 'warnText', name: STRONG, words, wordsLook: { ink: 'warnText', face: 'strong' } };
}
