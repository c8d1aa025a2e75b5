// Checks what the painter shows of a shop with a fixed layout.
import { describe, expect, test } from 'vitest';
import type { Card, PodState } from '../diagram-types.ts';
import type { PlacedCard } from '../layout-types.ts';
import { lineKey } from '../line-key.ts';
import { audit } from './audit.ts';
import { paint } from './paint.ts';
import { podCellSvg, podTileSvg } from '../legend/pod-tile.ts';
import type { Part, Scene } from './scene.ts';
import { KEYS, podOf, shop, workloadOf } from './testing.ts';

const entry = lineKey(KEYS.ingress, KEYS.webService);
const toWeb = lineKey(KEYS.webService, KEYS.web);
const toDb = lineKey(KEYS.web, KEYS.dbService);
const named = lineKey(KEYS.mailer, KEYS.dbService);
const busy = { total: 1200, failed: 0, perSecond: 20, failure: '' };

function partOf(scene: Partial<Scene>, key: string): Part | undefined {
  return paint({ ...shop, ...scene }).find((part) => part.key === key);
}

function textsOf(scene: Partial<Scene>, key: string): readonly string[] | undefined {
  return partOf(scene, key)?.texts.map(({ text }) => text);
}

function keysOf(scene: Partial<Scene>, role: Part['role']): readonly string[] {
  return paint({ ...shop, ...scene }).flatMap((part) => (part.role === role ? [part.key] : []));
}

function alone(card: Card, form: PlacedCard['form'], width: number, height: number): Scene {
  const layout = {
    ...shop.layout,
    frames: [],
    lines: [],
    cards: [{ key: card.key, form, x: 20, y: 20, width, height }],
  };
  return { ...shop, diagram: { ...shop.diagram, cards: [card], lines: [], problems: [] }, layout };
}

describe('cards', () => {
  test('a workload at the level Labels has a row and a target for each pod', () => {
    const part = partOf({}, `card ${KEYS.web}`);
    expect(part?.texts.map(({ text }) => text).join('|')).toBe(
      'web|Deployment|W|new, 1.5|web-…-x2kqp|W|starting|web-…-tn8vb|W|old, 1.4|web-…-lz6rd|2/3 pods ready|2 of 3 updated|HPA 3 to 8',
    );
    expect(part?.targets.map(({ label }) => label)).toEqual([
      'Pod web-6d4cf56db6-x2kqp: ready, new, 1.5',
      'Pod web-6d4cf56db6-tn8vb: starting',
      'Pod web-7f9c8b5d44-lz6rd: ready, old, 1.4',
      'Autoscaler web: HPA 3 to 8',
    ]);
  });

  test('each state of a pod differs in more than its colour', () => {
    const states: readonly PodState[] = ['ready', 'waiting', 'starting', 'failing', 'stopping', 'done'];
    const look = { colour: 1, symbol: 'W' } as const;
    const tiles = states.map((state) => ({ look, state }));
    for (const svgOf of [podTileSvg, podCellSvg]) {
      expect(new Set(tiles.map((tile) => svgOf(tile).replaceAll(/ class="[^"]*"/g, ''))).size).toBe(6);
    }
  });

  test('pods without room become cells, a failing one stays, and the others are counted', () => {
    const pods = Array.from({ length: 100 }, (_, index) => podOf(`web-${index}`, index === 99 ? 'failing' : 'ready'));
    const part = partOf(alone(workloadOf('web', 1, pods), 'card', 160, 56), `card ${KEYS.web}`);
    expect(part?.targets).toHaveLength(20);
    expect(part?.targets.at(-1)?.label).toBe('Pod web-99: failing');
    expect(part?.texts.map(({ text }) => text)).toEqual(['+80', 'web', '99/100']);
  });

  test('a failing workload drops a reason that is too long, and keeps its state and its count', () => {
    const card = workloadOf('mailer', 1, [podOf('a', 'failing')], {}, 'CreateContainerConfigError');
    expect(textsOf(alone(card, 'card', 160, 56), `card ${card.key}`)).toEqual([
      '0/1 · failing',
      'mailer',
      'Deployment',
    ]);
  });

  test('a card that stands for others counts them', () => {
    const card = workloadOf('a-pod-with-a-long-name', 1, [podOf('a')], { facts: ['and 9 more'] });
    expect(textsOf(alone(card, 'row', 120, 28), `card ${card.key}`)?.at(-1)).toMatch(/^a-pod.*… \+9$/);
  });

  test('a missing Service is "never called" only until a request goes to it', () => {
    const cards = shop.diagram.cards.map(
      (card): Card => (card.key === KEYS.dbService ? { ...card, presence: 'missing' } : card),
    );
    const diagram = {
      ...shop.diagram,
      cards,
      lines: shop.diagram.lines.filter(({ key }) => key === named),
      problems: [],
    };
    expect(textsOf({ diagram }, `presence ${KEYS.dbService}`)).toEqual(['no such Service, never called']);
    expect(textsOf({ diagram, traffic: { [named]: busy } }, `presence ${KEYS.dbService}`)).toEqual(['no such Service']);
  });

  test('a row shortens its name, but not a count that lacks a pod', () => {
    const card = workloadOf('recommendationservice', 1, [podOf('a'), podOf('b', 'starting')]);
    const part = partOf(alone(card, 'row', 140, 28), `card ${card.key}`);
    expect(part?.texts.map(({ text }) => text)).toEqual(['R', '1/2', 'recommen…']);
    expect(part?.markup).toContain('<title>Deployment recommendationservice\n1/2 ready');
  });

  test('the filter takes the colour from other cards, and leaves their problems', () => {
    const scene = { filter: 'APP=web' };
    expect(partOf(scene, `card ${KEYS.web}`)?.markup).toContain('kf-fill1');
    expect(partOf(scene, `card ${KEYS.db}`)?.markup).not.toMatch(/k[fs]-[a-zA-Z]+3/);
    expect(keysOf(scene, 'cross')).toEqual(['cross selector', 'cross secret']);
  });

  test('a selection changes only the part of its card', () => {
    const before = paint(shop);
    const changed = paint({ ...shop, selected: 'pods/shop/db-1' }).filter(
      ({ markup }, index) => markup !== before[index]?.markup,
    );
    expect(changed.map(({ key }) => key)).toEqual([`card ${KEYS.db}`]);
  });

  test('a folded frame counts its problems', () => {
    const frames = [{ namespace: 'shop', isFolded: true, x: 8, y: 8, width: 120, height: 28 }];
    const scene = { layout: { ...shop.layout, cards: [], lines: [], frames } };
    expect(partOf(scene, 'frame shop')?.label).toBe('Namespace shop, folded, 2 problems');
    expect(textsOf(scene, 'frame shop')).toEqual(['2', 'shop']);
  });
});

describe('lines', () => {
  test('a call is solid when it was seen, and dotted when only a variable names it', () => {
    expect(partOf({}, `line ${toDb}`)?.markup).toContain(
      '<path d="M588 120L679 120" class="ks-line1" fill="none" stroke-width="1.5" stroke-linecap',
    );
    expect(partOf({}, `line ${named}`)?.markup).toContain(
      'class="ks-line4" fill="none" stroke-width="1.8" stroke-dasharray="0.1 3.4"',
    );
  });

  test('a crossing leaves a gap', () => {
    const lines = shop.layout.lines.map((line) => ({ ...line, gaps: line.key === toDb ? [{ x: 620, y: 120 }] : [] }));
    expect(partOf({ layout: { ...shop.layout, lines } }, `line ${toDb}`)?.markup).toContain(
      'M588 120L615.5 120M624.5 120L679 120',
    );
  });

  test('a Service branches only to the pods that are its endpoints', () => {
    const tips = partOf({}, `line ${toWeb}`)?.markup.matchAll(/M383 (\d+)L/g) ?? [];
    expect([...tips].map(([, y]) => y)).toEqual(['118', '174']);
  });

  test('only calls with traffic have beads, and not at the level Names', () => {
    expect(partOf({ traffic: {} }, 'beads')).toBeUndefined();
    expect(partOf({ traffic: { [toDb]: busy } }, 'beads')?.markup.match(/ d="[^"]*"/g)).toEqual([
      ' d="M588 120L677 120"',
    ]);
    expect(partOf({ traffic: { [toDb]: busy }, layout: { ...shop.layout, level: 'names' } }, 'beads')).toBeUndefined();
  });

  test('entry calls and failing calls show their rate', () => {
    expect(textsOf({ traffic: { [named]: busy } }, `rate ${named}`)).toEqual(['20/s, none fail']);
    expect(textsOf({ traffic: { [named]: { ...busy, failed: 300 } } }, `rate ${named}`)).toEqual(['20/s, 25 % fail']);
    expect(textsOf({ traffic: { [toDb]: { ...busy, failed: 1200 } } }, `rate ${toDb}`)).toEqual(['20/s, all fail']);
  });

  test('an entry does not say that none fail while the calls of an assumed program behind it fail', () => {
    const cards = shop.diagram.cards.map((card) =>
      card.key === KEYS.db ? { ...card, assumed: ['The image is unknown.'] } : card,
    );
    const back = {
      key: 'back',
      from: KEYS.db,
      to: KEYS.webService,
      role: 'calls',
      evidence: 'named',
      label: '',
    } as const;
    const diagram = { ...shop.diagram, cards, lines: [...shop.diagram.lines, back] };
    const rateWith = (failed: number) =>
      textsOf({ diagram, traffic: { [named]: busy, back: { ...busy, failed } } }, `rate ${named}`);
    expect([rateWith(0), rateWith(9)]).toEqual([['20/s, none fail'], ['20/s ≈']]);
  });

  test('without room at a failing line, its target shows the rate', () => {
    expect(
      textsOf({ traffic: { [entry]: { ...busy, failed: 1200, failure: 'timed out' } } }, `rate ${KEYS.webService}`),
    ).toEqual(['20/s, all time out']);
  });

  test('calls that do not lead to the current problem fade', () => {
    const problems = shop.diagram.problems.map((problem) => ({ ...problem, line: undefined, card: KEYS.web }));
    const atWeb = { diagram: { ...shop.diagram, problems }, currentProblem: 'secret', traffic: { [toDb]: busy } };
    expect(partOf(atWeb, `line ${toDb}`)?.markup).toContain('ks-soft1');
    expect(partOf(atWeb, 'beads')?.markup, 'its traffic stays visible').toContain('ks-soft1');
    expect(partOf({ currentProblem: 'secret' }, `line ${toDb}`)?.markup, 'no call leads to it').toContain('ks-line1');
    expect(partOf({ currentProblem: 'selector' }, `line ${toDb}`)?.markup).toContain('ks-line1');
  });
});

describe('notes', () => {
  const within = (height: number): Partial<Scene> => {
    const { cards, lines } = shop.layout;
    return { layout: { ...shop.layout, height, frames: [], cards: cards.slice(0, 5), lines: lines.slice(0, 4) } };
  };

  test('in the view a cross has only a short label, because the card has the rest', () => {
    expect(textsOf({}, 'note selector')?.join(' ')).toBe('The selector matches no pod');
  });

  test('in a saved picture a note has its title, the wrong value, the near miss and the file', () => {
    const texts = ['The selector matches no pod.', 'Selector', 'app=bd', '2 pods', 'app=db', 'db.yaml, line 7'];
    expect(textsOf({ isSaved: true }, 'note selector')).toEqual(texts);
  });

  test('without room for its label, a problem keeps its cross', () => {
    const problems = shop.diagram.problems.map((problem) => ({ ...problem, title: problem.title.repeat(4) }));
    const tight = { ...within(200), diagram: { ...shop.diagram, problems }, currentProblem: 'selector' };
    expect(keysOf(tight, 'note')).toEqual([]);
    expect(keysOf(tight, 'cross')).toContain('cross selector');
  });

  test('in a saved picture, a problem without a card gets a note that names its object', () => {
    const problems = shop.diagram.problems
      .slice(0, 1)
      .map((problem) => ({ ...problem, line: undefined, object: 'roles/shop/reader' }));
    expect(textsOf({ diagram: { ...shop.diagram, problems }, isSaved: true }, 'note selector')?.[0]).toBe(
      'roles/reader',
    );
  });
});

describe('the audit', () => {
  test('finds nothing in the shop', () => {
    expect(audit(paint({ ...shop, traffic: { [named]: { ...busy, failed: 300 }, [entry]: busy } }))).toEqual([]);
  });

  test('finds a card on another card, and a text on a line', () => {
    const moved = (x: number, y: number): readonly string[] => {
      const cards = shop.layout.cards.map((card) => (card.key === KEYS.secret ? { ...card, x, y } : card));
      return audit(paint({ ...shop, layout: { ...shop.layout, cards } }));
    };
    expect(moved(24, 98)).toContain(`"smtp" of card ${KEYS.secret} overlaps "shop" of card ${KEYS.ingress}`);
    expect(moved(400, 277)).toEqual([`"smtp" of card ${KEYS.secret} overlaps line ${named}`]);
  });

  test('finds a text that leaves its box', () => {
    expect(audit(paint(alone(workloadOf('web', 1, [podOf('a')]), 'row', 100, 8)))).toContain(
      `"web" of card ${KEYS.web} leaves its box`,
    );
  });
});
