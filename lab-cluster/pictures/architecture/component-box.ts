// The box of a component, with its hexagon, name and job, in each strength and state.
import type { PartKind } from '../flow-types.ts';
import { grown } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import { paintHexagon, type Strength } from '../legend/shapes.ts';
import type { Icon } from '../paint/icons.ts';
import type { Ink, Role } from '../paint/inks.ts';
import { longestThatFits } from '../paint/marks.ts';
import type { Pen, Style } from '../paint/pen.ts';
import { firstThatFits, type Run, shortened } from '../paint/words.ts';
import { PARTS } from '../part-table.ts';
import type { Process, Version } from './architecture-types.ts';
import { type Area, at } from './area.ts';
import { isOnNode } from './seating.ts';
import type { Sheet } from './sheet.ts';
import { socketLook } from './socket-look.ts';
import { BUILD_PARTS } from './subjects/construction-types.ts';
import { type Anchor, paintVersion } from './version-tag.ts';

export type TextLook = Omit<Run, 'text'>;

export interface BoxWish {
  readonly kind: PartKind;
  readonly process: Process;
  readonly box: Area;
  /** Absent if the box stands for all instances. */
  readonly machine?: string | undefined;
  readonly names?: readonly string[];
  readonly jobs?: readonly string[];
  /** Replaces the job, in the colour of the role. */
  readonly news?: readonly string[];
  readonly role?: Role;
  readonly strength?: Strength;
  /** Stays free at the right of the name. */
  readonly besideName?: number;
  /** Stays free at the right of the job, if that has its own row. */
  readonly reserved?: number;
}

/** How a component looks now. */
export interface Appearance {
  readonly role: Role;
  readonly strength: Strength;
  readonly body: Style;
  readonly halo: Ink | undefined;
  readonly name: TextLook;
  readonly words: readonly string[];
  readonly wordsLook: TextLook;
  /** Replaces the words where it has room. */
  readonly version: Version | undefined;
  readonly paintIcon: (centre: Point, size: number) => void;
}

export const JOB: TextLook = { ink: 'job' };
export const STRONG: TextLook = { ink: 'strong', face: 'strong' };
export const BAD: TextLook = { ink: 'badText', face: 'strong' };
export const WARNING: TextLook = { ink: 'warnText', face: 'strong' };

/** Adds a part that the user can select. `draw` paints its inside. */
export function addComponent(sheet: Sheet, wish: BoxWish, draw: (pen: Pen, look: Appearance) => void): void {
  const { kind, process, box, machine, names = PARTS[kind].names, news = [], jobs = [] } = wish;
  const state =
    process.trouble ||
    { up: '', down: 'down', absent: kind === 'balancer' || kind === 'client' ? '' : 'not running' }[process.state];
  const facts = [
    PARTS[kind].jobs[0],
    jobs[0],
    news[0],
    process.version?.names[0],
    state,
    process.detail,
    sheet.actingAs(kind, machine) && 'acts now',
  ];
  const label = `${names[0]}${machine ? ` on ${machine}` : ''}: ${[...new Set(facts.slice(wish.role ? 1 : 0).filter(Boolean))].join('; ')}`;
  const key = `${wish.role ? process.key : kind} ${machine ?? ''}`.trim();
  sheet.add('bodies', { key, role: 'card', box, label, component: process.key }, (pen) => {
    pen.solids.push(box);
    draw(pen, socketAppearance(sheet, pen, wish) ?? appearanceOf(sheet, pen, wish));
    if (process.key === sheet.scene.selected)
      paintSelection(pen, box, kind === 'client' || kind === 'balancer' ? box.height / 2 : 8);
  });
}

export function addBox(sheet: Sheet, wish: BoxWish): void {
  const { kind, box, names = PARTS[kind].names, reserved = 0, besideName = 0 } = wish;
  addComponent(sheet, wish, (pen, look) => {
    const isPill = kind === 'client' || kind === 'balancer';
    const isSmall = box.width < (kind === 'proxy' ? 96 : 84);
    const hasJobRow = !isPill && box.height >= 40;
    const isStacked =
      !hasJobRow &&
      (!isSmall || look.version !== undefined) &&
      (box.width < (isPill ? 150 : 130) || PARTS[kind].role === 'decide') &&
      box.height >= 32;
    const size = isSmall ? 15 : Math.min(isStacked && isPill ? 24 : 21, box.height - 5);
    const icon = at(
      box.x + (isSmall ? 10 + 3 * Number(isPill) : hasJobRow || isPill ? 17 : 14),
      box.midY - (hasJobRow ? 8 : 0),
    );
    const [afterIcon, end] = [icon.x + size / 2 + (isSmall ? 1.5 : 4), box.right - (isSmall ? 1 : 2) - besideName];
    // With a wide font, the name first loses its weight, and then its hexagon.
    const hasIcon = longestThatFits(pen.measure, names, end - afterIcon).length > 0;
    const x = hasIcon ? afterIcon : box.x + 6;
    const room = end - x;
    paintBody(pen, box, isPill ? box.height / 2 : hasJobRow ? 9 : 7, look);
    if (hasIcon) look.paintIcon(icon, size);
    const mayBeLarge = !isSmall && (hasJobRow || isPill || box.width > 150 || PARTS[kind].role === 'decide');
    // In one line, a trouble or a version matters more than the long name.
    const choices =
      (wish.process.trouble !== '' || look.version) && !hasJobRow && !isStacked
        ? names.slice(kind === 'proxy' ? 0 : -1)
        : names;
    const forTag = look.version && !hasJobRow && !isStacked && box.width >= 130 ? 47 : 0;
    const large = mayBeLarge
      ? longestThatFits(pen.measure, choices.slice(0, 1), room - forTag, { ...look.name, size: 12 })
      : [];
    const words = (width: number): readonly Run[] => longestThatFits(pen.measure, look.words, width, look.wordsLook);
    const hasBelow = isStacked && (look.version !== undefined || words(room - (isPill ? 4 : 1)).length > 0);
    const faces = choices.flatMap((text): Run[][] => [
      [{ ...look.name, text, size: 11 }],
      [{ ...look.name, text, size: 11, face: 'regular' }],
    ]);
    const whole = large.length > 0 ? large : firstThatFits(pen.measure, faces, room - forTag);
    const used = pen.text(
      whole.length > 0 ? whole : nameThatFits(pen, choices, room, look.name),
      x,
      icon.y - (hasBelow ? 6 : 0),
    );
    const jobX = look.version ? x : box.x + 8;
    if (hasJobRow) paintWords(pen, look, at(jobX, icon.y + (look.version ? 17 : 19)), box.right - jobX - 3 - reserved);
    else if (isStacked) paintWords(pen, look, at(x, icon.y + 7), room - (isPill ? 4 : 1));
    else if (wish.role) pen.text(words(room - used - 24), x + used + 12, icon.y);
    else
      paintWords(
        pen,
        look,
        at(box.right - besideName - (isPill ? 12 : 6), icon.y),
        room - used - (isPill ? 17 : 9),
        'end',
      );
    if (wish.process.standing === 'leader' && wish.machine !== undefined) paintCrown(pen, at(box.right - 2, box.y + 2));
  });
}

export function paintWords(
  pen: Pen,
  { version, words, wordsLook }: Appearance,
  place: Point,
  room: number,
  anchor: Anchor = 'start',
): void {
  if (version !== undefined && paintVersion(pen, version, place, room, anchor)) return;
  pen.text(longestThatFits(pen.measure, words, room, wordsLook), place.x, place.y, anchor);
}

/** A name is never left out. If no wording fits, the last one ends with "…". */
export function nameThatFits(
  { measure }: Pen,
  names: readonly string[],
  width: number,
  look: TextLook,
): readonly Run[] {
  const whole = longestThatFits(measure, names, width, look);
  return whole.length > 0 ? whole : shortened(measure, [{ size: 11, ...look, text: names.at(-1) ?? '' }], width);
}

export function paintBody(pen: Pen, box: Box, radius: number, { body, halo }: Pick<Appearance, 'body' | 'halo'>): void {
  if (halo) paintGlow(pen, (by, opacity) => pen.rect(grown(box, by), radius + by, { fill: halo, opacity }));
  pen.group(halo ? { className: 'kl-acting' } : {}, () => pen.rect(box, radius, body));
}

/** Several faint layers, because an SVG filter would be slow. */
export function paintGlow(pen: Pen, layer: (by: number, opacity: number) => void): void {
  pen.group({ className: 'kl-glow' }, () => {
    for (const by of [9, 7.5, 6, 4.5, 3, 1.5]) layer(by, by > 5 ? 0.025 : 0.05);
  });
}

export function paintSelection(pen: Pen, box: Box, radius: number): void {
  pen.rect(grown(box, 3), radius + 3, { stroke: 'strong', width: 1.5 });
}

export function paintSign(pen: Pen, icon: Icon, centre: Point, ink: Ink, radius = 8): void {
  pen.disc(centre, radius, { fill: ink });
  pen.icon(icon, centre, 'onRole', { size: radius * 1.45, width: 2.2 });
}

export function paintCrown(pen: Pen, centre: Point): void {
  pen.disc(centre, 8, { fill: 'strong', stroke: 'paper', width: 1.5 });
  pen.icon('crown', centre, 'paper', { size: 10, width: 2.2 });
}

/** Undefined unless the cluster is under construction, and lacks this part. */
function socketAppearance(
  { cluster: { construction } }: Sheet,
  pen: Pen,
  { kind, process, machine }: BoxWish,
): Appearance | undefined {
  const part = BUILD_PARTS.find((each) => each === kind);
  if (construction === undefined || part === undefined || process.state === 'up') return undefined;
  const node = isOnNode(kind) ? machine : undefined;
  // An add-on starts only on the machines that have joined.
  const isStarting = construction.parts[part] === 'starting' && (node === undefined || node === construction.machine);
  const { ink, ...look } = socketLook(construction, part, node, isStarting ? 'starting' : 'absent');
  return {
    ...look,
    role: PARTS[kind].role,
    strength: 'faint',
    halo: undefined,
    version: undefined,
    paintIcon: (centre, size) => paintHexagon(pen, kind, centre, ink, { size, strength: 'absent' }),
  };
}

function appearanceOf(sheet: Sheet, pen: Pen, wish: BoxWish): Appearance {
  const { kind, process, machine, news = [], jobs = PARTS[kind].jobs } = wish;
  const { state, trouble, standing } = process;
  const wished = wish.strength ?? sheet.strengthOf(kind, machine);
  const rests = wished === 'normal' && standing === 'standby';
  const strength = state !== 'up' && wished !== 'acting' ? 'faint' : rests ? 'calm' : wished;
  const own = wish.role ?? PARTS[kind].role;
  const role = own === 'run' && strength === 'acting' ? 'lit' : own;
  // A scheduler that finds no node works well. The nodes say what they lack.
  const fails = strength === 'acting' && sheet.current?.isFailed === true && !(sheet.subject && kind === 'scheduler');
  const isStopped = state === 'down' && trouble !== '';
  const isFaint = strength === 'faint';
  const usual = bodyOf(kind, role, strength);
  const troubled: Style = isStopped
    ? { fill: 'badFace', stroke: 'bad', dashes: '4 3', width: 1.5 }
    : { ...usual, stroke: 'warn', width: 1.5 };
  const failing: Style = { fill: 'badFace', stroke: 'bad', width: 2, ...(state === 'absent' && { dashes: '4 3' }) };
  const isMissing = state === 'absent' && kind !== 'balancer' && sheet.cluster.api.state === 'up';
  const usualWords = isMissing ? ['not running'] : state === 'down' ? [] : [...news, ...jobs];
  const newsLook: TextLook = news.length > 0 ? { ink: `${role}Text`, face: 'strong' } : JOB;
  return {
    role,
    strength,
    body: fails ? failing : trouble === '' ? usual : troubled,
    halo: fails || (isStopped && strength === 'acting') ? 'badHalo' : strength === 'acting' ? `${role}Halo` : undefined,
    name:
      isFaint && !isStopped ? { ink: 'faintText' } : { ink: strength === 'calm' ? 'text' : 'strong', face: 'strong' },
    words: trouble !== '' ? [trouble, ...(isStopped ? ['down'] : [])] : usualWords,
    wordsLook: trouble !== '' ? (isStopped ? BAD : WARNING) : isFaint ? { ink: 'faintText' } : newsLook,
    version: trouble === '' && !(strength === 'acting' && news.length > 0) ? process.version : undefined,
    paintIcon(centre, size) {
      if (trouble === '') paintHexagon(pen, kind, centre, role, { size, strength });
      else
        paintHexagon(
          pen,
          isStopped ? 'cross' : trouble === 'paused' ? 'pause' : 'bolt',
          centre,
          isStopped ? 'bad' : 'warn',
          { size },
        );
    },
  };
}

function bodyOf(kind: PartKind, role: Role, strength: Strength): Style {
  const isHub = kind === 'api' || kind === 'etcd';
  switch (strength) {
    case 'acting':
      return { fill: isHub ? 'hub' : `${role}Bright`, stroke: `${role}Active`, width: 2 };
    case 'normal':
      if (isHub) return { fill: 'hub', stroke: 'store', width: 1.2 };
      return { fill: role === 'run' ? 'onMachine' : `${role}Face`, stroke: `${role}Rim` };
    case 'calm':
      return { fill: `${role}Calm`, stroke: `${role}Low` };
    case 'absent':
    case 'faint':
      return { fill: 'paper', stroke: 'quiet', dashes: '3 3' };
  }
}
