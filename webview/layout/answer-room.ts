// Counts the lines of the answer and its facts. All neighbours get as many lines as the longest one, so that the picture does not move.
import { withShortNames } from '../store/short-names.ts';
import type { Font } from './font.ts';

/**
 * The position of the answer's parts. `side`: in the side column. `line` and `two`: one or two lines, with place and buttons in a
 * row beside them. `wrapped`: two lines, with place and buttons below each other at the right. `tall`: place and buttons above
 * the sentence.
 */
export type AnswerShape = 'side' | 'line' | 'two' | 'wrapped' | 'tall';

/** Width of the icon, the padding, and the place and buttons. */
const besideAnswer: Readonly<Record<AnswerShape, number>> = { side: 48, line: 274, two: 274, wrapped: 208, tall: 48 };
const maxAnswerLines = 10;

/** Width of a fact's padding and title. */
const besideFact = 128;
const maxFactLines = 2;
const maxExtraFactLines = 3;

/** Lines of the longest text. Names in the texts are between two asterisks. */
export function answerLines(texts: readonly string[], shape: AnswerShape, width: number, font: Font): number {
  const room = width - besideAnswer[shape];
  return Math.min(maxAnswerLines, Math.max(1, ...texts.map((text) => wrappedLines(text, room, font))));
}

/** In a low panel, the picture needs the room more than a step that is not shown. The smaller font gives a step one more line. */
export function linesKeptForSteps(lines: number, shape: AnswerShape, isLow: boolean): number {
  return shape === 'wrapped' && isLow ? Math.min(3, lines - 1) : lines;
}

/** The widths beside a `wrapped` answer: icon and padding, the arrows with their place, "Details", and the padding of a button. */
const besideWrapped = { fixed: 60, navigation: 126, why: 70, button: 12 };

/** Whether a `wrapped` answer needs more than `lines`. In a row of fixed height, it then gets a smaller font and one more line. */
export function needsMoreLines(
  text: string,
  buttons: { hasNavigation: boolean; offer: string | undefined },
  width: number,
  font: Font,
  lines = 2,
): boolean {
  const actions = besideWrapped.why + (buttons.offer === undefined ? 0 : font.width(buttons.offer, 13) + besideWrapped.button);
  const room = width - besideWrapped.fixed - Math.max(actions, buttons.hasNavigation ? besideWrapped.navigation : 0);
  return wrappedLines(text, Math.max(1, room), font) > lines;
}

function wrappedLines(text: string, room: number, font: Font): number {
  const space = font.width(' ', 13);
  let lines = 1;
  let used = 0;
  for (const word of withShortNames(text).split(' ')) {
    const width = font.width(word.replaceAll('**', ''), 13, 'strong');
    if (used > 0 && used + space + width > room) {
      lines++;
      used = 0;
    }
    used += (used > 0 ? space : 0) + width;
    // A word that is longer than a line is broken.
    while (used > room) {
      lines++;
      used -= room;
    }
  }
  return lines;
}

/** Lines of the three facts beyond one line each, for the step that needs most. `facts` has the texts of each step. */
export function extraFactLines(facts: readonly (readonly string[])[], width: number, font: Font): number {
  const room = (width - besideFact) * 0.94;
  const linesOf = (text: string) => Math.min(maxFactLines, Math.max(1, Math.ceil(font.width(withShortNames(text), 13) / room)));
  const extra = facts.map((texts) => texts.reduce((sum, text) => sum + linesOf(text) - 1, 0));
  return Math.min(maxExtraFactLines, Math.max(0, ...extra));
}
