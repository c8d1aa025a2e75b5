// The small texts beside lines and cards: rates, the names of small pills, the settings that name calls, and why a card
// is dashed. Each takes free space or is left out.
import type { Card, LineTraffic } from '../diagram-types.ts';
import { grown, moved } from '../layout/boxes.ts';
import { callersText, DESCRIBED, LARGE_PILL } from '../layout/card-sizes.ts';
import { most } from '../layout/lists.ts';
import type { Box, PlacedCard, Point } from '../layout-types.ts';
import { isCall } from '../line-key.ts';
import { muted } from './card-pieces.ts';
import { changesBeside } from './changes.ts';
import { boxAt, centreOf, contains, distance, pair, type Path, pieceOf, segmentsOf, towards } from './geometry.ts';
import type { ShownLine } from './lines.ts';
import type { Paper } from './free-space.ts';
import { callersInPill } from './object-card.ts';
import { Pen } from './pen.ts';
import type { Part } from './scene.ts';
import { hueOf, type Situation } from './situation.ts';
import { type Run, shortened, widthOf } from './words.ts';

const FEW_CALLS = 5;
const CUT_NAME_WIDTHS = [90, 64, 44];
const FAILURES = new Map([
  ['timed out', 'time out'],
  ['refused', 'refused'],
]);

/** Failing calls come first, so they get the room. */
export function rateParts(situation: Situation, paper: Paper): readonly Part[] {
  const rated = paper.lines.flatMap((shown) => {
    const traffic = situation.traffic?.[shown.line.key];
    if (!traffic || traffic.total === 0 || !isCall(shown.line) || shown.isGrey) return [];
    return traffic.failed > 0 || isEntry(situation, shown) ? [{ shown, traffic }] : [];
  });
  const parts: Part[] = [];
  const crowded = new Set<string>();
  const doubtful = doubtfulCards(situation);
  for (const { shown, traffic } of rated.sort((a, b) => b.traffic.failed - a.traffic.failed)) {
    const own = pieceOf(shown.trunk, shown.shared, Infinity);
    const counts = { ...traffic, isDoubtful: doubtful.has(shown.line.to) };
    // A small pill is so short that a text beside it still belongs to its line.
    const pill =
      traffic.failed === 0
        ? [situation.placed.get(shown.line.to) ?? []].flat().filter(({ form }) => form === 'small-pill')
        : [];
    const found = ratePart(situation, paper, shown.line.key, counts, (width, height) => [
      ...spotsBeside(own, width, height, 6),
      ...pill.flatMap((box) => spotsAround(box, width, height)),
    ]);
    if (found.length === 0 && traffic.failed > 0) crowded.add(shown.line.to);
    parts.push(...found);
  }
  // Without room at a failing line, its target shows the sum of all calls to it.
  for (const key of crowded) {
    const box = situation.placed.get(key);
    const calls = (situation.linesTo.get(key) ?? []).flatMap((line) => situation.traffic?.[line.key] ?? []);
    if (box === undefined) continue;
    const sum = calls.reduce(summed);
    const found = ratePart(situation, paper, key, sum, (width, height) => spotsAround(box, width, height));
    parts.push(...(found.length > 0 ? found : narrowRatePart(situation, paper, box, sum)));
  }
  return parts;
}

/** An unknown program is assumed to answer even if its own calls fail. These cards lead to such a program. */
function doubtfulCards({ diagram, cards, linesTo, traffic }: Situation): ReadonlySet<string> {
  const failing = diagram.lines.filter(({ key, role }) => role === 'calls' && (traffic?.[key]?.failed ?? 0) > 0);
  const found = new Set(failing.map(({ from }) => from).filter((key) => (cards.get(key)?.assumed.length ?? 0) > 0));
  for (const key of found) for (const { from } of linesTo.get(key) ?? []) found.add(from);
  return found;
}

function summed(a: LineTraffic, b: LineTraffic): LineTraffic {
  const failure = a.failed === 0 ? b.failure : b.failed === 0 || a.failure === b.failure ? a.failure : '';
  return { total: a.total + b.total, failed: a.failed + b.failed, perSecond: a.perSecond + b.perSecond, failure };
}

/** A call from outside, from an Ingress controller to its route, or from a workload that nothing calls. */
function isEntry({ linesTo, cards }: Situation, { line }: ShownLine): boolean {
  const role = cards.get(line.from)?.role;
  if (role === 'outside' || (role === 'workload' && line.role === 'routes')) return true;
  return (linesTo.get(line.from) ?? []).every((other) => other.role === 'owns');
}

/** `12/s, 87 % fail`. Rounding never says that none or all fail. */
export function rateWords({ total, failed, perSecond, failure }: LineTraffic): readonly [string, string] {
  // A few requests have no rate.
  if (total < FEW_CALLS) return [total === 1 ? '1 call' : `${total} calls`, `${failed === 0 ? 'none' : failed} failed`];
  const rate = perSecond >= 0.95 ? `${Math.round(perSecond)}/s` : `${Math.max(1, Math.round(perSecond * 60))}/min`;
  if (failed === 0) return [rate, 'none fail'];
  if (failed >= total) return [rate, `all ${FAILURES.get(failure) ?? 'fail'}`];
  return [rate, `${Math.min(99, Math.max(1, Math.round((100 * failed) / total)))} % fail`];
}

function ratePart(
  situation: Situation,
  paper: Paper,
  key: string,
  traffic: LineTraffic & { readonly isDoubtful?: boolean },
  spotsFor: (width: number, height: number) => readonly Box[],
): readonly Part[] {
  const [rate, share] = rateWords(traffic);
  const { failed, total } = traffic;
  const isPartly = failed > 0 && failed < total;
  const bad: Run = { text: share, ink: 'badText', face: isPartly ? 'strong' : 'regular' };
  const whole =
    failed === 0
      ? muted(traffic.isDoubtful ? `${rate} ≈` : `${rate}, ${share}`)
      : [{ text: `${rate}, `, ink: isPartly ? 'text' : 'badText' } as const, bad];
  const forms = [
    ...(isPartly ? [{ runs: whole, hasBar: true }] : []),
    { runs: whole, hasBar: false },
    { runs: failed === 0 ? muted(rate) : [bad], hasBar: false },
  ];

  for (const { runs, hasBar } of forms) {
    // A width in steps keeps the text in its place while its digits change.
    const [width, height] = [Math.ceil(widthOf(situation.measure, runs) / 8) * 8 + (hasBar ? 16 : 0), hasBar ? 38 : 14];
    const box = firstFree(paper, spotsFor(width, height), hasBar ? 'body' : 'text');
    if (box === undefined) continue;
    const pen = new Pen(situation.measure);
    pen.group({ hover: rateHover(traffic) }, () => {
      if (hasBar) pen.rect(box, 8, { fill: 'paper', stroke: 'hairline' });
      pen.text(runs, centreOf(box).x, box.y + (hasBar ? 14 : 7), 'middle');
      if (hasBar) paintShare(pen, boxAt(box.x + 9, box.y + 25, width - 18, 6), failed / total);
    });
    return [taken(paper, pen, box, `rate ${key}`)];
  }
  return [];
}

function rateHover({ failed, total, failure }: LineTraffic): string {
  return `${failed} of ${total} requests in the last 60 seconds failed${failure === '' ? '' : `: ${failure}`}`;
}

/** The rate of failing calls in several short lines, for a gap beside their target. */
function narrowRatePart(
  { measure }: Situation,
  paper: Paper,
  target: PlacedCard,
  traffic: LineTraffic,
): readonly Part[] {
  const [rate, share] = rateWords({ ...traffic, failure: '' });
  const words = share.split(/ (?=fail)/);
  for (const texts of [[rate, share], [rate, ...words], words]) {
    const rows = texts.map((text): readonly Run[] => [{ text, ink: 'badText' }]);
    const width = Math.ceil(most(rows, (runs) => widthOf(measure, runs)) / 2) * 2;
    const spots = spotsAround(target, width, 14 * rows.length);
    const shifted = [0, 6, -6].flatMap((down) =>
      [0, 3, -3, 8, -8].flatMap((right) => spots.map((spot) => moved(spot, right, down))),
    );
    const box = firstFree(paper, shifted, 'text');
    if (box === undefined) continue;
    const pen = new Pen(measure);
    pen.group({ hover: rateHover(traffic) }, () => {
      for (const [index, runs] of rows.entries()) pen.text(runs, centreOf(box).x, box.y + 7 + 14 * index, 'middle');
    });
    return [taken(paper, pen, box, `rate ${target.key}`)];
  }
  return [];
}

/** The failed share is striped. */
function paintShare(pen: Pen, bar: Box, share: number): void {
  const good = Math.min(bar.width - 4, Math.max(3, Math.round(bar.width * (1 - share))));
  pen.rect({ ...bar, width: good - 1 }, 2, { fill: 'edge' });
  pen.rect({ ...bar, x: bar.x + good, width: bar.width - good }, 2, { fill: 'bad' });
  const stripes = Array.from(
    { length: Math.floor((bar.width - good - 2) / 6) },
    (_, index) => `M${pair({ x: bar.x + good + 2 + 6 * index, y: bar.y + 6 })}l5-6`,
  );
  pen.path(stripes.join(''), { stroke: 'paper', width: 1.25, opacity: 0.6 });
}

/** The setting that names a call stands beside it if the call is broken or selected, and at the level Labels. */
export function settingParts(situation: Situation, paper: Paper): readonly Part[] {
  return paper.lines.flatMap(({ line, trunk, shared, isBroken, isFaded, isGrey }) => {
    const isWanted =
      isBroken ||
      situation.selected === line.from ||
      (situation.layout.level === 'labels' && line.evidence === 'named');
    if (!isWanted || line.label === '' || line.role === 'selects' || isFaded || isGrey) return [];
    const runs: readonly Run[] = [{ text: line.label, face: 'mono', ink: 'muted' }];
    const own = pieceOf(trunk, shared, Infinity);
    const width = widthOf(situation.measure, runs);
    return width > 260 ? [] : textPart(situation, paper, `setting ${line.key}`, runs, spotsBeside(own, width, 14, 5));
  });
}

/** The callers of a common Service that has no room for them inside. Its quiet lines leave room at its left. */
export function callerParts(situation: Situation, paper: Paper): readonly Part[] {
  return situation.layout.cards.flatMap((box) => {
    const card = situation.cards.get(box.key);
    if (box.users === undefined || card?.role !== 'service' || box.height >= LARGE_PILL.height) return [];
    if (callersInPill(situation.measure, card, box).length > 0) return [];
    const runs = muted(callersText(box.users));
    const width = widthOf(situation.measure, runs);
    const lefts = [0, -14, 14, -24, 24].map((down) => boxAt(box.x - 6 - width, centreOf(box).y - 7 + down, width, 14));
    const spots = [...lefts, ...[0, 8, 16].flatMap((gap) => spotsAround(grown(box, gap), width, 14))];
    return textPart(situation, paper, `callers ${card.key}`, runs, spots);
  });
}

/** A small pill has no room for the name of its Service. In a crowd, the name is shortened. */
export function serviceNameParts(situation: Situation, paper: Paper): readonly Part[] {
  const { layout, cards, placed, linesFrom, filteredOut, measure } = situation;
  return layout.cards.flatMap((pill) => {
    const card = pill.form === 'small-pill' ? cards.get(pill.key) : undefined;
    if (card === undefined || filteredOut.has(card.key)) return [];
    const workload = placed.get(linesFrom.get(card.key)?.[0]?.to ?? '') ?? pill;
    const name: Run = { text: card.name, ink: `line${hueOf(card)}` };
    const whole = [[...muted('Service '), name], [name]];
    const cut = CUT_NAME_WIDTHS.map((width) => shortened(measure, [name], width));
    const attempts = [
      [spotsAtPill, whole],
      [spotsOverWorkload, whole],
      [spotsNearPill, [[name], ...cut]],
    ] as const;
    for (const [spotsFor, forms] of attempts) {
      for (const runs of forms) {
        const parts = textPart(
          situation,
          paper,
          `name ${card.key}`,
          runs,
          spotsFor(widthOf(measure, runs), pill, workload),
        );
        if (parts.length > 0) return parts;
      }
    }
    return [];
  });
}

function spotsAtPill(width: number, pill: Box): readonly Box[] {
  const right = pill.x + pill.width;
  const beside = [right + 6, pill.x - 6 - width].map((x) => boxAt(x, pill.y + 1, width, 12));
  return [...beside, ...[pill.y - 16, pill.y + pill.height + 4].map((y) => boxAt(right - width, y, width, 12))];
}

/** Slightly higher places pass the marks on a workload's corner, and a line that enters the pill from the side. */
function spotsNearPill(width: number, pill: Box): readonly Box[] {
  return [0, 4, 8, 14].flatMap((rise) => spotsAtPill(width, moved(pill, 0, -rise)));
}

/** Below its workload, the name would seem to belong to the next one. */
function spotsOverWorkload(width: number, pill: Box, workload: Box): readonly Box[] {
  return [16, 26, 33].flatMap((rise) => [pill.x, workload.x + 12].map((x) => boxAt(x, workload.y - rise, width, 12)));
}

/** The changes of a draft that have no place inside their card. */
export function changeParts(situation: Situation, paper: Paper): readonly Part[] {
  return situation.layout.cards.flatMap((box) => {
    const card = situation.cards.get(box.key);
    if (card?.changes === undefined || situation.filteredOut.has(card.key)) return [];
    return changesBeside(card, box).flatMap((wordings, index) => {
      for (const runs of wordings) {
        const width = widthOf(situation.measure, runs);
        const spots = [box, grown(box, 0, 19)].flatMap((around) => spotsAround(around, width, 14));
        const parts = textPart(situation, paper, `change ${card.key} ${index}`, runs, spots);
        if (parts.length > 0) return parts;
      }
      return [];
    });
  });
}

export function presenceParts(situation: Situation, paper: Paper): readonly Part[] {
  return situation.layout.cards.flatMap((box) => {
    const card = situation.cards.get(box.key);
    if (card === undefined || situation.filteredOut.has(card.key) || situation.problemsOf.has(card.key)) return [];
    for (const text of presenceWords(situation, card)) {
      const spots = spotsAround(box, widthOf(situation.measure, muted(text)), 14);
      const parts = textPart(situation, paper, `presence ${card.key}`, muted(text), spots);
      if (parts.length > 0) return parts;
    }
    return [];
  });
}

/** Longest first. */
function presenceWords({ diagram, linesTo, layout, placed, traffic }: Situation, card: Card): readonly string[] {
  if (card.presence === 'missing') {
    const isUncalled =
      diagram.source === 'cluster' &&
      linesTo
        .get(card.key)
        ?.every(({ key, evidence, draft }) => !draft && evidence === 'named' && !traffic?.[key]?.total);
    return [
      ...(isUncalled && card.role === 'service' ? [`no such ${card.kind}, never called`] : []),
      `no such ${card.kind}`,
    ];
  }
  if (layout.level === 'names') return [];
  if (card.presence === 'elsewhere') return ['not in these files'];
  const box = placed.get(card.key);
  return card.kind === 'Pod' && box?.form === 'row' && box.height < DESCRIBED.row ? ['Pod'] : [];
}

function textPart(
  { measure }: Situation,
  paper: Paper,
  key: string,
  runs: readonly Run[],
  spots: readonly Box[],
): readonly Part[] {
  const box = firstFree(paper, spots, 'text');
  if (box === undefined) return [];
  const pen = new Pen(measure);
  const { x, y } = centreOf(box);
  pen.text(runs, x, y, 'middle');
  return [taken(paper, pen, box, key)];
}

function taken({ space }: Paper, pen: Pen, box: Box, key: string): Part {
  space.add(box);
  pen.solids.push(box);
  return pen.part({ key, role: 'caption' });
}

/** Bare text also avoids the borders of frames. */
function firstFree({ space, area }: Paper, spots: readonly Box[], what: 'text' | 'body'): Box | undefined {
  return spots.find(
    (box) =>
      contains(area, box) &&
      !space.some(grown(box, what === 'text' ? 2.5 : 1.5), (kind) => what === 'text' || kind !== 'border'),
  );
}

/** Places on both sides of a path: the longest segment first, and each from its middle outwards. */
function spotsBeside(path: Path, width: number, height: number, gap: number): readonly Box[] {
  const segments = [...segmentsOf(path)].sort(([a, b], [c, d]) => distance(c, d) - distance(a, b));
  return segments.flatMap(([start, end]) => {
    const half = distance(start, end) / 2;
    const shifts = [0, -8, 8, -20, 20, -40, 40, -70, 70, -110, 110, -170, 170, -12, 12].filter(
      (shift) => Math.abs(shift) < half,
    );
    return shifts.flatMap((shift) => {
      const { x, y }: Point = towards(start, end, half + shift);
      const corners =
        start.y === end.y
          ? [
              [x - width / 2, y - gap - height],
              [x - width / 2, y + gap],
            ]
          : [
              [x + gap + 1, y - height / 2],
              [x - gap - 1 - width, y - height / 2],
            ];
      return corners.map(([left = 0, top = 0]) => boxAt(Math.round(left), Math.round(top), width, height));
    });
  });
}

function spotsAround(card: Box, width: number, height: number): readonly Box[] {
  const { x, y } = centreOf(card);
  const [below, above] = [card.y + card.height + 5, card.y - 5 - height];
  const corners = [
    [x - width / 2, below],
    [card.x, below],
    [x - width / 2, above],
    [card.x + card.width + 8, y - height / 2],
  ];
  return corners.map(([left = 0, top = 0]) => boxAt(left, top, width, height));
}
