// Tests what gives way in the frame.
import { expect, test } from 'vitest';
import { type FrameInput, layOutFrame } from './frame-layout.ts';

const usual = { isExplained: false, isBrief: false } as const;

test.each<[number, number, Partial<FrameInput>, string]>([
  [510, 660, {}, 'stacked card, 510×452'],
  [1000, 620, {}, 'row card, 1000×466'],
  [500, 400, {}, 'low card, 500×276'],
  [940, 440, {}, 'low card, 940×316'],
  [304, 500, {}, 'low card, 304×318'],
  [1400, 850, { isBrief: true }, 'low card, 1400×716'],
  [510, 660, { isExplained: true }, 'stacked card, 510×244, Explain below'],
  [500, 400, { isExplained: true }, 'low card, 500×160, Explain below'],
  [899, 700, { isExplained: true }, 'stacked card, 899×266, Explain below'],
  [900, 700, { isExplained: true }, 'row card, 560×546, Explain beside'],
  [1920, 1000, { isExplained: true }, 'row card, 1460×846, Explain beside'],
])('%i×%i with %j has: %s', (width, height, part, expected) => {
  const { card, picture, explain } = layOutFrame({ ...usual, width, height, ...part });
  const parts = [
    `${card} card`,
    `${picture.width}×${picture.height}`,
    ...(part.isExplained ? [`Explain ${explain.place}`] : []),
  ];
  expect(parts.join(', ')).toBe(expected);
});
