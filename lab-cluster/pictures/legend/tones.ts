// The inks of each tone.
import type { Ink } from '../paint/inks.ts';
import type { Tone } from '../inside/lane-types.ts';
import { type ObjectState, STATES } from './states.ts';

interface Shades {
  readonly line: Ink;
  /** A fill that carries text in the ink `onRole`. */
  readonly solid: Ink;
  readonly text: Ink;
  readonly face: Ink;
  readonly soft: Ink;
  readonly rim: Ink;
  readonly dashes?: string;
}

export function shadesOf(tone: Tone): Shades {
  switch (tone) {
    case 'good':
      return { line: 'ok', solid: 'okText', text: 'okText', face: 'okSoft', soft: 'okSoft', rim: 'okRim' };
    case 'starting':
      return {
        line: 'starting',
        solid: 'starting',
        text: 'startingText',
        face: 'startingSoft',
        soft: 'startingSoft',
        rim: 'startingRim',
      };
    case 'warn':
      return { line: 'warn', solid: 'warnText', text: 'warnText', face: 'warnFace', soft: 'warnSoft', rim: 'warnRim' };
    case 'bad':
      return { line: 'bad', solid: 'bad', text: 'badText', face: 'badFace', soft: 'badLabel', rim: 'badRim' };
    case 'idle':
      return { line: 'edge', solid: 'muted', text: 'muted', face: 'frame', soft: 'frame', rim: 'quiet', dashes: '3 3' };
    case 'assumed':
      return { line: 'edge', solid: 'muted', text: 'muted', face: 'frame', soft: 'frame', rim: 'edge' };
    default:
      return {
        line: tone,
        solid: tone,
        text: `${tone}Text`,
        face: tone === 'run' ? 'onMachine' : `${tone}Face`,
        soft: `${tone}Soft`,
        rim: `${tone}Rim`,
      };
  }
}

export function isTrouble(tone: Tone | undefined): tone is 'warn' | 'bad' {
  return tone === 'warn' || tone === 'bad';
}

/** The ink of a state's word. */
export function stateInk(state: ObjectState): Ink {
  return shadesOf(STATES[state].tone).text;
}
