// What the painters of scheduling, access and storage share: an object in the band, and the pod that a subject is
// about.
import type { Box } from '../../layout-types.ts';
import { grown } from '../../layout/boxes.ts';
import { paintObject, type ShownObject } from '../../legend/paint-object.ts';
import type { Pen, Style } from '../../paint/pen.ts';
import type { Architecture, ShownPod } from '../architecture-types.ts';
import { paintGlow, paintSelection } from '../component-box.ts';
import type { Sheet } from '../sheet.ts';

/** `lit`: the step works on it. `waiting` and `failing`: it is what holds things up. */
export type Emphasis = 'lit' | 'waiting' | 'failing';

export const PLAIN = { fill: 'raised', stroke: 'edge' } as const satisfies Style;

export const EMPHASES = {
  lit: { style: { fill: 'litFace', stroke: 'litActive', width: 2 }, halo: 'litHalo', text: 'litText' },
  waiting: { style: { fill: 'warnFace', stroke: 'warn', width: 2 }, halo: undefined, text: 'warnText' },
  failing: { style: { fill: 'badFace', stroke: 'bad', width: 2 }, halo: 'badHalo', text: 'badText' },
} as const;

export interface BandObject extends ShownObject {
  /** The key of its part. */
  readonly key: string;
  readonly label: string;
  /** `plural/namespace/name`, if the user can select it. */
  readonly object?: string | undefined;
  readonly emphasis?: Emphasis | undefined;
}

export function addObject(sheet: Sheet, box: Box, { key, label, object, emphasis, ...shown }: BandObject): void {
  const selectable = shown.isAbsent ? undefined : object;
  sheet.add('bodies', { key, role: selectable ? 'card' : 'note', box, label, object: selectable }, (pen) => {
    pen.solids.push(box);
    paintObject(pen, box, { ...shown, style: glowing(pen, box, emphasis) });
    if (selectable !== undefined && selectable === sheet.scene.selected) paintSelection(pen, box, 7);
  });
}

/** Paints the halo of an emphasis, and returns the style of its body. */
export function glowing(pen: Pen, box: Box, emphasis: Emphasis | undefined): Style | undefined {
  if (emphasis === undefined) return undefined;
  const { style, halo } = EMPHASES[emphasis];
  if (halo) paintGlow(pen, (by, opacity) => pen.rect(grown(box, by * 0.7), 7 + by, { fill: halo, opacity }));
  return style;
}

export function findPod({ waiting, workers, planes }: Architecture, key: string): ShownPod | undefined {
  for (const pods of [waiting, ...[...workers, ...planes].map((machine) => machine.pods)]) {
    const pod = pods.find((each) => each.key === key);
    if (pod) return pod;
  }
  return undefined;
}

/** The last part of `plural/namespace/name`. */
export function nameIn(object: string): string {
  return object.slice(object.lastIndexOf('/') + 1);
}
