// A repair that can lose data or cause downtime declares that here, so that every screen shows the warning before the advice.

const WARNINGS = {
  'deletes-data': 'This can destroy data, so back it up first',
  'hides-data': 'If the volume already has data, back it up first: the program will start without it',
  downtime: 'This causes downtime',
} as const;

type Harm = keyof typeof WARNINGS;

export const HARMS = Object.keys(WARNINGS) as readonly Harm[];

export function withHarm(harm: Harm | undefined, advice: string): string {
  return harm === undefined ? advice : `${WARNINGS[harm]}. ${advice}`;
}
