// Where the machines and disks of the simulated provider are: one region with three zones.

export const REGION_NAME = 'lab-1';
export const ZONE_NAMES = ['lab-1a', 'lab-1b', 'lab-1c'] as const;

/** Machines take turns: node-1 is in lab-1a, node-2 in lab-1b, node-4 in lab-1a again. */
export function zoneOfMachine(name: string): string {
  const number = Number(name.slice(name.lastIndexOf('-') + 1));
  return ZONE_NAMES[(number - 1) % ZONE_NAMES.length] ?? ZONE_NAMES[0];
}
