// The notes of problems: which of them get one, and what each may point at. A note is a short label in the view, and a
// balloon in a file.
import type { Problem } from '../diagram-types.ts';
import { bottomOf, grown, rightOf } from '../layout/boxes.ts';
import { FENCE, hasFence } from '../layout/card-sizes.ts';
import type { Box, Point } from '../layout-types.ts';
import { stateInk } from '../legend/tones.ts';
import type { Cross } from './crosses.ts';
import type { Paper } from './free-space.ts';
import {
  boxesAlong,
  distance,
  distanceTo,
  lengthOf,
  pair,
  type Path,
  pieceOf,
  rounded,
  segmentsOf,
  towards,
} from './geometry.ts';
import type { Ink } from './inks.ts';
import type { ShownLine } from './lines.ts';
import { createMemory } from './memory.ts';
import { type Anchor, DOWN, LEFT, loosePlace, type NotePlace, notePlace, placeBelow, RIGHT, UP } from './note-place.ts';
import { labelTexts, noteTexts, paintNoteText } from './note-text.ts';
import { Pen } from './pen.ts';
import type { Part } from './scene.ts';
import { problemState, type Situation } from './situation.ts';

/** More notes would hide the application. The other problems keep their crosses. */
const MAX_NOTES = 8;

const MAX_FAR_ANCHORS = 40;

interface Notes {
  readonly parts: readonly Part[];
  /** By the key of a call: the place at which a note points. The call is red from there. */
  readonly pointedAt: ReadonlyMap<string, Point>;
}

const remembered = createMemory<Notes>();

/** They take their room on the paper. */
export function notesOf(situation: Situation, paper: Paper, crosses: readonly Cross[]): Notes {
  const { problems, currentProblem, measure, isSaved } = situation;
  const { space, area, lines } = paper;
  const red = lines.filter(({ redFrom }) => redFrom !== undefined).map(({ line, redFrom }) => `${line.key} ${redFrom}`);
  const inputs = [currentProblem, measure, isSaved, area.x, area.y, area.width, area.height, ...problems, ...red];
  const notes = remembered(space.fixed, inputs, () => placedNotes(situation, paper, crosses));
  for (const { solids } of notes.parts) for (const box of solids) space.add(box);
  return notes;
}

function placedNotes(situation: Situation, paper: Paper, crosses: readonly Cross[]): Notes {
  const { isSaved } = situation;
  // A note would look as if it had happened. The card tells of a planned problem.
  const problems = situation.problems.filter(({ isPlanned }) => !isPlanned || isSaved);
  const crossOf = new Map(crosses.map((cross) => [cross.problem, cross]));
  const wanted = isSaved ? problems : problems.filter((problem) => crossOf.has(problem)).slice(0, MAX_NOTES);
  const pointedAt = new Map<string, Point>();
  const parts = wanted.flatMap((problem) => {
    const cross = crossOf.get(problem);
    const place = isSaved
      ? balloonPlace(situation, paper, problem, cross)
      : cross && labelPlace(situation, paper, cross);
    if (place === undefined) return [];
    const part = notePart(situation, problem, place);
    for (const box of part.solids) paper.space.add(box);
    if (place.call !== undefined && place.leader?.[0]) pointedAt.set(place.call, place.leader[0]);
    return [part];
  });
  return { parts, pointedAt };
}

/** Without room, a problem has only its cross. */
function labelPlace(situation: Situation, { space, area, lines }: Paper, cross: Cross): NotePlace | undefined {
  const isCurrent = cross.problem.key === situation.currentProblem;
  const anchors = anchorsOf(situation, cross, lines);
  const search = {
    space,
    texts: labelTexts(situation.measure, cross.problem, stateInk(problemState(situation, cross.problem))),
    preferred: area,
    within: grown(area, -2),
    mayUseCorner: true,
    bestLeader: 9,
  };
  const near = notePlace({ ...search, anchors, mayTurn: isCurrent, longestLeader: isCurrent ? 160 : 60 });
  if (near !== undefined || !isCurrent) return near;
  return notePlace({ ...search, anchors: farAnchorsOf(situation, cross, lines), mayTurn: false, longestLeader: 120 });
}

function balloonPlace(
  situation: Situation,
  { space, area, lines }: Paper,
  problem: Problem,
  cross: Cross | undefined,
): NotePlace | undefined {
  const { measure } = situation;
  const anchors = cross ? anchorsOf(situation, cross, lines) : [];
  const pointing = notePlace({
    space,
    texts: noteTexts(measure, problem),
    anchors,
    preferred: area,
    mayTurn: true,
    bestLeader: 21,
    longestLeader: 400,
  });
  if (pointing !== undefined) return pointing;
  const [named] = noteTexts(measure, problem, subjectOf(situation, problem));
  return named && (loosePlace(space, named, cross?.at ?? area, area) ?? placeBelow(space, named, area));
}

function subjectOf({ cards }: Situation, { object }: Problem): string {
  const card = cards.get(object);
  return card ? `${card.kind} ${card.name}` : object.replace(/\/.*\//, '/');
}

/** The cross is best. Next come the red line before it, the card at fault, and the red calls that lead to that card. */
function anchorsOf(
  situation: Situation,
  { problem, at, radius, line }: Cross,
  lines: readonly ShownLine[],
): readonly Anchor[] {
  const anchors: Anchor[] = [{ at, radius: radius + 2, cost: 0, directions: [DOWN, RIGHT, LEFT, UP] }];
  const broken = lines.find((shown) => shown.line.key === problem.line);
  if (line && broken) anchors.push(...anchorsAlong(pieceOf(line, broken.shared, distanceTo(line, at)), 20));
  const key = blamedKey(situation, problem);
  const [card, placed] = [situation.cards.get(key ?? ''), situation.placed.get(key ?? '')];
  if (card === undefined || placed === undefined) return anchors;
  const box = grown(placed, hasFence(card) ? FENCE : 0);
  for (const share of box.width > 40 ? [0.5, 0.2, 0.8] : [0.5]) {
    const x = Math.round(box.x + box.width * share);
    anchors.push(
      { at: { x, y: box.y + box.height }, radius: 0, cost: 30, directions: [DOWN] },
      { at: { x, y: box.y }, radius: 0, cost: 35, directions: [UP] },
    );
  }
  for (const share of box.height > 40 ? [0.5, 0.25, 0.75] : [0.5]) {
    const y = Math.round(box.y + box.height * share);
    anchors.push(
      { at: { x: box.x + box.width, y }, radius: 0, cost: 35, directions: [RIGHT] },
      { at: { x: box.x, y }, radius: 0, cost: 35, directions: [LEFT] },
    );
  }
  const callers = redCallsTo(key, lines);
  return [
    ...anchors,
    ...callers.flatMap(({ trunk, redFrom = 0 }) => anchorsAlong(pieceOf(trunk, redFrom, Infinity), 70).slice(0, 4)),
  ];
}

function blamedKey({ problemsOf }: Situation, problem: Problem): string | undefined {
  return [...problemsOf].find(([, problems]) => problems.includes(problem))?.[0] ?? problem.card;
}

function redCallsTo(key: string | undefined, lines: readonly ShownLine[]): readonly ShownLine[] {
  return lines.filter((shown) => shown.line.to === key && shown.redFrom !== undefined).slice(0, 3);
}

/**
 * All along the broken line, and along the calls that end at the fault, from where they turn red back to their callers.
 */
function farAnchorsOf(situation: Situation, { problem, at }: Cross, lines: readonly ShownLine[]): readonly Anchor[] {
  const broken = lines.filter(({ line }) => line.key === problem.line);
  return [
    ...broken.flatMap(({ trunk, shared }) => closeAnchorsAlong(pieceOf(trunk, shared, distanceTo(trunk, at) - 12), 40)),
    ...redCallsTo(blamedKey(situation, problem), lines).flatMap(({ line, trunk, redFrom = 0 }) =>
      closeAnchorsAlong(pieceOf(trunk, 0, redFrom), 100).map((anchor) => ({ ...anchor, call: line.key })),
    ),
  ];
}

/** From the end of the path backwards. Short segments get one too. */
function closeAnchorsAlong(path: Path, cost: number): readonly Anchor[] {
  return segmentsOf(path.toReversed())
    .flatMap(([end, start]) => {
      const [length, directions] = [distance(start, end), start.y === end.y ? [DOWN, UP] : [LEFT, RIGHT]];
      const count = length < 10 ? 0 : Math.ceil(length / 18);
      return Array.from({ length: count }, (_, step) => ({
        at: towards(end, start, Math.round((length * (step + 0.5)) / count)),
        directions,
      }));
    })
    .slice(0, MAX_FAR_ANCHORS)
    .map((anchor, index) => ({ ...anchor, radius: 0, cost: cost + 6 * index }));
}

/** From the end of the path backwards. */
function anchorsAlong(path: readonly Point[], cost: number): readonly Anchor[] {
  const anchors: Anchor[] = [];
  for (const [end, start] of segmentsOf([...path].reverse())) {
    for (let by = 16; by < distance(start, end) - 8 && anchors.length < 10; by += 28) {
      const directions = start.y === end.y ? [DOWN, UP] : [LEFT, RIGHT];
      anchors.push({ at: towards(end, start, by), radius: 0, cost: cost + 8 * anchors.length, directions });
    }
  }
  return anchors;
}

function notePart(situation: Situation, problem: Problem, { text, box, leader }: NotePlace): Part {
  const { measure, isSaved } = situation;
  const pen = new Pen(measure);
  const rows = [problem.wrong, problem.near].flatMap((row) => (row ? [`${row.label} ${row.value}`] : []));
  pen.solids.push(box, ...boxesAlong(leader ?? [], 1));
  pen.group(
    { hover: [problem.sentence, ...rows, problem.repair].join('\n').trim(), data: ['problem', problem.key] },
    () => {
      if (isSaved) paintBalloon(pen, box, leader);
      else paintLabelBack(pen, box, leader ?? [], stateInk(problemState(situation, problem)));
      paintNoteText(pen, text, box);
    },
  );
  // In the view, the cross is the stop for the keyboard.
  return pen.part({ key: `note ${problem.key}`, role: 'note', problem: problem.key });
}

/** A label right beside its cross needs no leader. */
function paintLabelBack(pen: Pen, box: Box, leader: Path, stroke: Ink): void {
  pen.rect(box, 4, { fill: 'paper' });
  if (lengthOf(leader) > 12) pen.path(rounded(leader, 6), { stroke });
}

function paintBalloon(pen: Pen, box: Box, leader: Path | undefined): void {
  pen.shadow(box, 8);
  pen.rect(box, 8, { fill: 'badFace', stroke: 'bad' });
  if (leader) paintPointer(pen, leader, box);
}

function paintPointer(pen: Pen, leader: Path, box: Box): void {
  const [start, end] = leader.slice(-2);
  if (start === undefined || end === undefined) return;
  const tip = towards(end, start, 6.5);
  const corner = (inwards: number, aside: number): string => {
    const { x, y } = towards(end, start, -inwards);
    return pair(start.x === end.x ? { x: x + aside, y } : { x, y: y + aside });
  };
  const [before, after] =
    start.x === end.x ? [end.x - box.x, rightOf(box) - end.x] : [end.y - box.y, bottomOf(box) - end.y];
  // At a corner of the note, one side of the pointer continues the border, and covers its rounding.
  const side = (room: number, sign: number, inwards: number): string =>
    room < 1 ? corner(9, 0) : corner(inwards, sign * (Math.min(before, after) < 1 ? 9 : 6.5 + inwards));
  pen.path(`M${side(before, -1, 1.5)}L${pair(tip)}L${side(after, 1, 1.5)}z`, { fill: 'badFace' });
  pen.path(
    `M${side(before, -1, 0.5)}L${pair(tip)}L${side(after, 1, 0.5)}${rounded([...leader.slice(0, -1), tip], 6)}`,
    { stroke: 'bad' },
  );
}
