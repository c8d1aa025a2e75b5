// Tests the rows of the panel at many sizes, with open and closed parts.
import { describe, expect, it } from 'vitest';
import { formOf, layoutPanel, type PanelInput } from './panel.ts';

const usual = { lanes: 8, running: true, hasFacts: true, isExplained: false, isTraceOpen: false } as const;
const sizes = [
  [510, 640],
  [510, 400],
  [430, 590],
  [900, 700],
  [700, 860],
  [1000, 850],
  [1400, 900],
  [1400, 500],
] as const;

function layout(width: number, height: number, part: Partial<PanelInput> = {}) {
  return layoutPanel({ ...usual, width, height, ...part });
}

function heightOf(rows: string): number {
  return rows.split(' ').reduce((sum, row) => sum + Number.parseFloat(row), 0);
}

describe('the form of the picture', () => {
  it.each([
    [510, 640, 'upright'],
    [430, 590, 'upright'],
    [1400, 599, 'upright'],
    [640, 600, 'sideways'],
    [1000, 850, 'sideways'],
  ])('at %i × %i is %s', (width, height, form) => {
    expect(formOf(width, height)).toBe(form);
  });
});

describe('the rows of the panel', () => {
  it.each(sizes)('fill %i × %i, with open and closed parts', (width, height) => {
    for (const isExplained of [false, true]) {
      for (const isTraceOpen of [false, true]) {
        for (const hasFacts of [false, true]) {
          expect(heightOf(layout(width, height, { isExplained, isTraceOpen, hasFacts }).rows)).toBe(height);
        }
      }
    }
  });

  it.each(sizes)('contain the answer at %i × %i', (width, height) => {
    const { side, answerHeight } = layout(width, height);
    expect(side || answerHeight >= 40).toBe(true);
  });

  it('have room for the whole answer, unless the picture would be too low', () => {
    expect(layout(510, 640).answerLines).toBe(2);
    for (const [width, height] of sizes) {
      const usual = layout(width, height);
      const long = layout(width, height, { answerLines: 10 });
      expect(heightOf(long.rows)).toBe(height);
      expect(long.answerHeight - usual.answerHeight).toBe((long.answerLines - usual.answerLines) * 19);
      expect(long.stageHeight).toBeGreaterThanOrEqual(160);
    }
    expect(layout(510, 640, { answerLines: 6 }).answerLines).toBe(6);
  });

  it('contain the picture but no workloads and facts in a short panel', () => {
    const tall = layout(510, 640);
    const short = layout(510, 400);
    expect([tall.showsFacts, tall.loopsHeight, tall.lineHeight]).toEqual([true, 44, 40]);
    expect([short.showsFacts, short.loopsHeight, short.lineHeight]).toEqual([false, 0, 40]);
    expect(short.stageHeight).toBeGreaterThanOrEqual(200);
  });

  it('contain a picture of at least 200 px, or only the explanation', () => {
    for (const [width, height] of sizes) {
      const { stageHeight } = layout(width, height, { isExplained: true });
      expect(stageHeight === 0 || stageHeight >= 200).toBe(true);
    }
    expect(layout(510, 640, { isExplained: true }).stageHeight).toBeGreaterThan(0);
    expect(layout(510, 400, { isExplained: true }).stageHeight).toBe(0);
  });

  it('contain the upright picture if an open explanation leaves too little room for the sideways one', () => {
    for (const [width, height] of [...sizes, [690, 670], [900, 780]] as const) {
      const { form, stageHeight } = layout(width, height, { isExplained: true });
      expect(form === 'upright' || stageHeight >= 370).toBe(true);
    }
    expect(layout(690, 670).form).toBe('sideways');
    expect(layout(690, 670, { isExplained: true }).form).toBe('upright');
  });

  it('contain the explanation below the trace if 100 px are free', () => {
    expect(layout(700, 1100).belowHeight).toBeGreaterThanOrEqual(100);
    expect(layout(900, 700).belowHeight).toBe(0);
  });
});

describe('a picture with too little room for its named pods', () => {
  const form = (stageLeast: number, part: Partial<PanelInput> = {}) => layout(700, 640, { canTurn: true, stageLeast, ...part }).form;

  it('is upright, unless that would leave out nodes', () => {
    expect([form(460), form(470), form(470, { canTurn: false })]).toEqual(['sideways', 'upright', 'sideways']);
  });

  it('stays upright during a replay, and until there is room for two more pods', () => {
    const wasUpright = true;
    const forms = [form(460, { wasUpright }), form(400, { wasUpright, isPast: true }), form(400, { wasUpright })];
    expect(forms).toEqual(['upright', 'upright', 'sideways']);
  });
});
