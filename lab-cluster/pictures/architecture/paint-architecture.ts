// Paints the architecture diagram. Pure: the view and Save Picture get the same parts.
import type { FlowStep } from '../flow-types.ts';
import type { Path } from '../paint/geometry.ts';
import { HUES } from '../paint/inks.ts';
import { tileGradients } from '../legend/pod-tile.ts';
import type { Part } from '../paint/scene.ts';
import type { ArchitectureScene } from './architecture-types.ts';
import { addArrows, arrowsOfStep, shownArrows } from './arrows.ts';
import { addControlPlane } from './control-plane.ts';
import { addCountdown } from './countdown.ts';
import type { FloorPlan } from './floor-plan.ts';
import { addCaptions } from './free-captions.ts';
import { HATCH } from './machine-frame.ts';
import { GRADIENTS } from './node-pods.ts';
import { addNodes } from './nodes.ts';
import { addGuest, addTraffic, addUser } from './outsiders.ts';
import { routeOf } from './routes.ts';
import { Sheet } from './sheet.ts';
import { addNumbers } from './step-numbers.ts';
import { type ShownSubject, shownSubject } from './subjects/shown-subject.ts';
import { addWires } from './wires.ts';

export interface PaintedArchitecture {
  readonly plan: FloorPlan;
  /** From back to front. */
  readonly parts: readonly Part[];
  /** What the keys reach, in the order of a request. */
  readonly stops: readonly Part[];
  /** The ways of a step's messages, in the order of time. */
  readonly pathsOf: (step: FlowStep) => readonly Path[];
  /** Empty for a node that is not open. */
  readonly heartbeatPath: (node: string) => Path;
}

export function paintArchitecture(scene: ArchitectureScene): PaintedArchitecture {
  const shown = shownSubject(scene);
  const sheet = new Sheet(scene, shown?.layout);
  sheet.add('frames', { key: 'definitions', role: 'decoration' }, (pen) =>
    pen.raw(tileGradients(HUES, GRADIENTS) + HATCH),
  );
  addUser(sheet);
  addControlPlane(sheet);
  addCountdown(sheet);
  addNodes(sheet, shown);
  if (shown) addBand(sheet, shown);
  addGuest(sheet);
  addTraffic(sheet);
  const arrows = shownArrows(sheet);
  addWires(sheet, arrows);
  addArrows(sheet, arrows);
  addNumbers(sheet);
  addCaptions(sheet, arrows);
  return {
    plan: sheet.plan,
    parts: sheet.parts,
    stops: sheet.stops,
    pathsOf: (step) =>
      (step.number === sheet.current?.number
        ? arrows.filter(({ isCurrent }) => isCurrent)
        : arrowsOfStep(sheet, step)
      ).map(({ path }) => path),
    heartbeatPath: (machine) =>
      sheet.nodeOf(machine) ? routeOf(sheet, { part: 'kubelet', machine }, { part: 'api' }) : [],
  };
}

function addBand(sheet: Sheet, { subject, painter }: ShownSubject): void {
  const { band } = sheet.plan;
  if (band === undefined) return;
  const label = painter.text(subject, sheet.cluster).join(' ');
  sheet.add('frames', { key: 'subject', role: 'frame', box: band, label, hover: '' }, (pen) => pen.hitArea(band));
  painter.paintBand(sheet, subject, band);
}
