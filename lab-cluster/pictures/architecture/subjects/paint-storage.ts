// Paints a claim's way to its disk: claim → StorageClass → volume → disk in the band, and from there to the pod on its
// node.
import type { FlowStep } from '../../flow-types.ts';
import { fittedName } from '../../legend/short-names.ts';
import { ABSENT, paintHexagon } from '../../legend/shapes.ts';
import { type Path, pair, short } from '../../paint/geometry.ts';
import { type ArrowStyle, paintArrow } from '../../paint/marks.ts';
import type { Pen } from '../../paint/pen.ts';
import { type Run, widthOf } from '../../paint/words.ts';
import { type Area, areaAt, at, joined, walk } from '../area.ts';
import { JOB, STRONG } from '../component-box.ts';
import type { Sheet } from '../sheet.ts';
import { type Chain, type ChainLink, chainOf, useText } from './claim-chain.ts';
import { addClaimUser, entranceY } from './claim-user.ts';
import type { StorageSubject } from './storage-record.ts';
import type { SubjectPainter } from './subject-painter.ts';
import { addObject, type BandObject, glowing, PLAIN } from './subject-pieces.ts';

/** A lower band has no lane below the chain, so the driver stands at the chain's end. */
const MIN_HEIGHT_WITH_LANE = 76;
const NUMBER_PITCH = 20;

const ARROWS: Readonly<Record<ChainLink['state'], ArrowStyle>> = {
  done: { ink: 'store' },
  later: { ink: 'edge', line: 'dashed' },
  lit: { ink: 'lit', width: 2.4, head: 7 },
};

export const storagePainter: SubjectPainter<StorageSubject> = {
  room: () => ({ band: { least: 38, most: 112 }, body: { least: 26, most: 86 } }),
  openNodes: ({ user }) => (user?.node === undefined ? [] : [user.node]),
  noteOf({ user }, { name, pods }) {
    if (user?.node !== name) return undefined;
    const { length } = pods.filter(({ key, isHidden }) => !isHidden && key !== user.pod);
    return { tone: 'absent', status: length === 0 ? [] : [`${length} other ${length === 1 ? 'pod' : 'pods'}`] };
  },
  drawsActorOf: isDriverStep,
  paintBody(sheet, subject, machine, body) {
    if (subject.user?.node === machine.name) addClaimUser(sheet, subject, subject.user, body);
  },
  paintBand(sheet, subject, band) {
    const chain = chainOf(subject);
    const driverSteps = sheet.scene.flow?.steps.filter((step) => isDriverStep(subject, step)) ?? [];
    const places = placesIn(
      band,
      driverSteps.length > 0,
      sheet.scene.measure(driverWords(sheet, subject, driverSteps), 11, 'strong'),
    );
    const [claim, storageClass, volume, disk] = chain.boxes;
    for (const [index, shown] of [claim, storageClass, volume].entries())
      addObject(sheet, places.boxes[index] as Area, shown);
    if (disk.kind === 'Disk') addDisk(sheet, places.disk, disk);
    else addObject(sheet, places.disk, disk);
    addLinks(sheet, chain, places.boxes);
    addWayToNode(sheet, subject, places, band);
    if (places.driver) addDriver(sheet, subject, places.driver, driverSteps);
  },
  text: (subject) => [...chainOf(subject).boxes.map(({ label }) => label), useText(subject)].filter(Boolean),
};

function isDriverStep({ key }: StorageSubject, { subject, actors: [actor], isVerdict }: FlowStep): boolean {
  return subject?.kind === 'storage' && subject.key === key && actor.part === 'pod' && !isVerdict;
}

interface Places {
  readonly boxes: readonly Area[];
  readonly disk: Area;
  readonly driver: Area | undefined;
  /** The height of the line from the disk to the node. Undefined in a low band. */
  readonly laneY: number | undefined;
}

function placesIn(band: Area, hasDriver: boolean, nameWidth: number): Places {
  const hasLane = band.height >= MIN_HEIGHT_WITH_LANE;
  const endWidth = hasDriver && !hasLane ? 82 : 0;
  const gap = Math.max(hasLane ? 19 : 12, Math.min(104, (band.width - endWidth - 560) / 3));
  const width = (band.width - endWidth - 3 * gap) / 4;
  // The words of narrow links stand above the chain.
  const top = band.y + (band.height >= 97 ? 12 : 0);
  const height = hasLane ? Math.min(56, band.bottom - top - 36) : Math.min(52, band.height - 3);
  const boxes = [0, 1, 2, 3].map((index) => areaAt(band.x + index * (width + gap), top, width, height));
  const disk = boxes[3] as Area;
  if (!hasLane)
    return {
      boxes,
      disk,
      laneY: undefined,
      driver: hasDriver ? areaAt(disk.right + 12, top, endWidth - 12, height) : undefined,
    };
  const laneY = band.bottom - 10;
  const driverWidth = nameWidth + 34 + 2 * NUMBER_PITCH;
  const x = disk.right - 34 - driverWidth;
  return { boxes, disk, laneY, driver: hasDriver ? areaAt(x, laneY - 12, driverWidth, 24) : undefined };
}

function addDisk(sheet: Sheet, box: Area, { label, name, isAbsent, emphasis }: BandObject): void {
  sheet.add('bodies', { key: 'disk', role: 'note', box, label }, (pen) => {
    const isHigh = box.height >= 44;
    const lid = isHigh ? 5 : 2.5;
    const style = { ...(isAbsent ? ABSENT : PLAIN), ...glowing(pen, box, emphasis) };
    const [width, side] = [short(box.width - 2), short(box.height - 2 * lid)];
    const arc = (sweep: number, by: number): string => `a${short(width / 2)} ${lid} 0 0 ${sweep} ${by} 0`;
    const start = `M${pair(at(box.x + 1, box.y + lid))}`;
    pen.solids.push(box);
    pen.path(`${start}${arc(1, width)}v${side}${arc(1, -width)}z`, style);
    pen.path(`${start}${arc(0, width)}`, { ...style, fill: undefined });
    const y = box.midY + lid - (isHigh ? 1 : 2);
    const run: Run = isAbsent ? { text: name, ink: 'muted' } : { text: name, ...STRONG };
    pen.text([{ text: 'Disk', size: 11, ...JOB }], box.midX, y - 6, 'middle');
    pen.text(fittedName(pen.measure, run, box.width - 14), box.midX, y + 7.5, 'middle');
  });
}

function addLinks(sheet: Sheet, { links }: Chain, boxes: readonly Area[]): void {
  sheet.add('arrows', { key: 'links', role: 'line' }, (pen) => {
    for (const [index, { words, state }] of links.entries()) {
      const [from, to] = [boxes[index] as Area, boxes[index + 1] as Area];
      // The link starts in the notch of the claim's ticket.
      paintArrow(pen, walk(from.right - (index === 0 ? 4 : 0), from.midY, { x: to.x }), ARROWS[state]);
      const gap = to.x - from.right;
      const isAbove = gap < 64;
      if (isAbove && from.y - (sheet.plan.band?.y ?? 0) < 8) continue;
      paintCaption(
        pen,
        [{ text: words, size: 11, ...JOB }],
        from.right + gap / 2,
        isAbove ? from.y - 8 : from.midY - 13,
      );
    }
  });
}

function paintCaption(pen: Pen, runs: readonly Run[], x: number, y: number): void {
  const width = widthOf(pen.measure, runs);
  pen.solids.push(areaAt(x - width / 2, y - 6, width, 12));
  pen.text(runs, x, y, 'middle');
}

/**
 * The line enters the node from its side, so it crosses neither its heading nor its strip. It passes behind the driver.
 */
function addWayToNode(sheet: Sheet, subject: StorageSubject, { disk, driver, laneY }: Places, band: Area): void {
  const { user, volume, stage, isStuck } = subject;
  const node = sheet.nodeOf(user?.node);
  const holds = volume?.disk.needsAttachment ? user?.isAttached : user?.isMounted;
  const isNow = stage === (volume?.disk.needsAttachment ? 'attach' : 'mount') && !isStuck;
  const state = holds ? 'done' : 'later';
  const style = ARROWS[holds && isNow ? 'lit' : state];
  const y = laneY ?? band.bottom + 3;
  const exit = laneY === undefined && driver ? driver : disk;
  const start = walk(laneY === undefined ? exit.midX : disk.right - 14, exit.bottom, { y });
  sheet.add('arrows', { key: 'way to the node', role: 'line' }, (pen) => {
    if (driver) paintCreation(pen, subject, { disk, driver, laneY });
    if (driver && laneY === undefined && stage !== 'provision')
      paintArrow(pen, walk(disk.right, disk.midY, { x: driver.x }), style);
    if (node === undefined)
      return laneY === undefined ? undefined : paintOpenEnd(pen, subject, start, driver?.x ?? disk.x);
    const { frame, pods } = node;
    const [x, end] = frame.right > band.right - 40 ? [frame.x - 4, pods.x] : [frame.right + 4, pods.right];
    paintArrow(pen, joined(start, walk(x, y, { y: entranceY(subject, pods) }, { x: end })), style);
  });
}

function paintCreation(
  pen: Pen,
  { stage, isStuck }: StorageSubject,
  { disk, driver, laneY }: Omit<Places, 'boxes'> & { driver: Area },
): void {
  if (stage !== 'provision') return;
  const style = ARROWS[isStuck ? 'later' : 'lit'];
  if (laneY === undefined) return paintArrow(pen, walk(driver.x, driver.midY, { x: disk.right }), style);
  paintArrow(pen, walk(driver.right - 20, driver.y, { y: disk.bottom }), style);
}

function paintOpenEnd(pen: Pen, { user }: StorageSubject, start: Path, left: number): void {
  const y = start.at(-1)?.y ?? 0;
  const runs: readonly Run[] = [
    { text: user ? 'the pod has no node yet' : 'no pod uses the claim yet', size: 11, ...JOB },
  ];
  const width = widthOf(pen.measure, runs) + 20;
  const box = areaAt(left - 24 - width, y - 11, width, 22);
  paintArrow(pen, joined(start, [at(box.right, y)]), ARROWS.later);
  pen.solids.push(box);
  pen.rect(box, 7, ABSENT);
  pen.text(runs, box.midX, y, 'middle');
}

function driverWords({ current }: Sheet, { stage, isStuck }: StorageSubject, steps: readonly FlowStep[]): string {
  if (isStuck || !steps.some(({ number }) => number === current?.number)) return 'Disk driver';
  return `Disk driver ${stage === 'provision' ? 'creates' : 'attaches'} it`;
}

/** Its steps have their numbers inside it: one place for the creation of the disk, and one for the attachment. */
function addDriver(sheet: Sheet, subject: StorageSubject, box: Area, steps: readonly FlowStep[]): void {
  const acts = steps.some(({ number }) => number === sheet.current?.number);
  const done = steps.filter(({ number }) => number <= sheet.steps.length);
  const isPill = box.height <= 24;
  for (const { number, subject: own } of done) {
    const isEarlier = own?.kind === 'storage' && own.stage === 'provision' && done.at(-1)?.number !== number;
    const place = isPill ? at(box.right - 13 - (isEarlier ? NUMBER_PITCH : 0), box.midY) : at(box.right - 11, box.midY);
    sheet.numberPlaces.set(number, place);
  }
  const label = `Disk driver: creates disks and attaches them to nodes${acts ? '; acts now' : ''}`;
  sheet.add('marks', { key: 'driver', role: 'note', box, label }, (pen) => {
    const emphasis = subject.isStuck ? 'failing' : 'lit';
    pen.solids.push(box);
    pen.rect(box, 7, glowing(pen, box, acts ? emphasis : undefined) ?? { fill: 'raised', stroke: 'runRim' });
    if (!isPill) {
      for (const [index, text] of ['Disk', 'driver'].entries())
        pen.text([{ text, size: 11, ...STRONG }], box.x + 6, box.midY - 6.5 + index * 13);
      return;
    }
    paintHexagon(pen, 'plug', at(box.x + 14, box.midY), 'run', {
      size: 16,
      strength: done.length > 0 ? 'normal' : 'calm',
    });
    pen.text([{ text: driverWords(sheet, subject, steps), size: 11, ...STRONG }], box.x + 27, box.midY);
  });
}
