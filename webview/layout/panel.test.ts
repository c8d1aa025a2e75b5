// Tests what gives way in the panel.
import { expect, test } from 'vitest';
import { layoutPanel, type PanelInput } from './panel.ts';

const usual = { tab: 'cluster', phase: 'running', hasSeveralPlanes: false, isExplained: false } as const;

test.each<[number, number, Partial<PanelInput>, string]>([
  [510, 660, {}, 'usual card, 510×464'],
  [530, 400, {}, 'short card, 530×264'],
  [666, 346, {}, 'line card, 666×240'],
  [304, 500, {}, 'short card, 304×312'],
  [940, 440, {}, 'side card, 684×374'],
  [1400, 850, {}, 'roomy card, 880×628, sequence'],
  [1400, 850, { hasSeveralPlanes: true }, 'roomy card, 1400×628'],
  [510, 660, { isExplained: true }, 'usual card, 510×464, below'],
  [530, 400, { isExplained: true }, 'short card, 530×264, picture'],
  [1000, 700, { isExplained: true }, 'usual card, 620×504, aside'],
  [510, 660, { tab: 'application' }, 'short card, 510×514'],
  [1400, 850, { tab: 'application' }, 'column card, 1080×774, aside'],
  [1400, 850, { tab: 'application', phase: 'drill', isExplained: true }, 'line card, 1400×734'],
  [810, 305, { tab: 'cluster', phase: 'drill' }, 'side card, 554×239'],
])('%i×%i with %j has: %s', (width, height, part, expected) => {
  const { card, picture, sequence, explanation } = layoutPanel({ ...usual, width, height, ...part });
  expect([`${card} card`, `${picture.width}×${picture.height}`, sequence && 'sequence', explanation?.area].filter(Boolean).join(', ')).toBe(
    expected,
  );
});
