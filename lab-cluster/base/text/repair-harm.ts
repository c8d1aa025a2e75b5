// Each repair declares whether it can lose data or cause downtime. If it can, its text warns before the harmful step,
// so no screen can cut the warning off.
import type { Remedy } from './remedy.ts';

const WARNINGS = {
  'deletes-data': 'This can destroy data, so back it up first',
  'hides-data': 'If the volume already has data, back it up first: the program will start without it',
  downtime: 'This causes downtime',
} as const;

export type Harm = keyof typeof WARNINGS | 'none';

export const HARMS = Object.keys(WARNINGS) as readonly Harm[];

/** Only this file makes such a text, so the compiler rejects a harm without its warning. */
type Warned = string & { readonly hasWarning: true };

/** `text` says what the user does, as a sentence without an end: `Set targetPort to 80`. */
export type Advice = (
  | { readonly harm: 'none'; readonly text: string }
  | { readonly harm: Harm; readonly text: Warned }
) & {
  /** The command that `text` quotes. */
  readonly command?: string;
  /** Replaces `text` in a report whose cluster is gone. Empty if the advice needs the running cluster. */
  readonly forFiles?: string;
  /** Does what `text` says. */
  readonly remedy?: Remedy | undefined;
};

export const NO_ADVICE = safe('');

/** It keeps the files in all volumes, and stops nothing that works. A rolling update counts as safe. */
export function safe(text: string, command?: string): Advice {
  return command === undefined
    ? { harm: 'none', text }
    : { harm: 'none', text: text === '' ? command : `${text}: ${command}`, command };
}

/** Safe advice that is of use only while the cluster runs. */
export function inCluster(text: string, command?: string): Advice {
  return { ...safe(text, command), forFiles: '' };
}

export function harmful(harm: Harm, text: string, command?: string): Advice {
  const advice = safe(text, command);
  return harm === 'none' ? advice : { ...advice, harm, text: `${WARNINGS[harm]}. ${advice.text}` as Warned };
}

/** Adds words at the end, and keeps the harm and its warning. */
export function continued(advice: Advice, words: string): Advice {
  return { ...advice, text: `${advice.text}${words}` as Warned };
}

/** `text` is another form of its text, such as the one for files. */
export function reworded({ harm }: Advice, text: string): Advice {
  return { harm, text: text as Warned };
}

const COSTS = { 'deletes-data': 'can destroy data, so back it up first', downtime: 'causes downtime' } as const;

/** A safe way, and then a harmful one, whose `clause` begins in lower case. */
export function lastResort(safeWay: string, harm: keyof typeof COSTS, clause: string): Advice {
  return { harm, text: `${safeWay}. The alternative ${COSTS[harm]}: ${clause}` as Warned };
}

/** For a note, a tooltip or a message, which shows advice among other sentences. */
export function adviceSentence({ text, command }: Advice): string {
  return text === '' || command !== undefined ? text : `${text}.`;
}
