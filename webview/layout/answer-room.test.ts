// Tests how many lines an answer needs, with a font whose characters are all 6.5 px wide.
import { describe, expect, it } from 'vitest';
import { answerLines, linesKeptForSteps, needsMoreLines } from './answer-room.ts';
import { createFont } from './font.ts';

const font = createFont('even', () => 50);
const lines = (text: string, width = 300) => answerLines([text], 'tall', width, font);

describe('the lines of an answer', () => {
  it('are one if the text fits', () => {
    expect(lines('web is ready.')).toBe(1);
  });

  it('grow with the text, without the asterisks around names', () => {
    // 252 px hold 38 characters.
    expect(lines('12345678 12345678 12345678 12345678 12')).toBe(1);
    expect(lines('12345678 12345678 12345678 12345678 123')).toBe(2);
    expect(lines('**12345678** 12345678 12345678 12345678 12')).toBe(1);
  });

  it('break a word that is longer than a line', () => {
    expect(lines('x'.repeat(100))).toBe(3);
  });

  it('are those of the longest sentence', () => {
    expect(answerLines(['short', 'word '.repeat(20)], 'tall', 300, font)).toBe(3);
  });
});

describe('an answer in a row of fixed height', () => {
  it.each([
    [false, undefined, false],
    [true, undefined, true],
    [false, 'Send again', true],
  ])('with arrows: %s and the button %s needs a third line: %s', (hasNavigation, offer, expected) => {
    expect(needsMoreLines('word '.repeat(22).trim(), { hasNavigation, offer }, 510, font)).toBe(expected);
  });
});

describe('the lines kept for the steps of a request', () => {
  it('are fewer only where the font can become smaller', () => {
    expect([3, 4, 6].map((needed) => linesKeptForSteps(needed, 'wrapped', true))).toEqual([2, 3, 3]);
    expect([linesKeptForSteps(6, 'wrapped', false), linesKeptForSteps(6, 'tall', true)]).toEqual([6, 6]);
  });
});
