// The effects of mistakes that many rules share, each with the time at which a pod shows it.

export const CANNOT_START = { state: 'cannot start', stopsPod: 'at-start' } as const;
export const NEVER_READY = { state: 'never becomes ready', stopsPod: 'at-start' } as const;
export const KEEPS_RESTARTING = { state: 'keeps restarting', stopsPod: 'later' } as const;

/** What follows if a probe or a postStart hook always fails. */
export function failingProbe(probe: string): typeof NEVER_READY | typeof KEEPS_RESTARTING {
  return probe === 'readinessProbe' ? NEVER_READY : KEEPS_RESTARTING;
}
