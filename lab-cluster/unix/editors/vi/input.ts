// Gives vi its next key, from a macro or from the user, and reads the line at the bottom of the screen.
import type { Task } from '../../../base/sim/sim.ts';
import { nextColumn, previousColumn } from '../characters.ts';
import { BACKSPACE, ESCAPE, isNamedKey, KEY } from '../keys.ts';
import { drawEditor } from './draw.ts';
import type { Editor } from './editor.ts';
import { refuse } from './failure.ts';
import { clipText } from './registers.ts';
import { wordAtCursor } from './words.ts';

const MAX_HISTORY = 200;
/** A busy container pays more for each step, so a command that ends by itself counts few. */
export const LINES_PER_STEP = 16;

export function* nextKey(ed: Editor): Task<string> {
  let key = ed.pending.pop();
  if (key !== undefined) yield* checkInterrupt(ed, 2 + (ed.line().length >> 8));
  else if (ed.scriptDepth > 0) key = ESCAPE;
  else {
    if (ed.mode === 'normal' && ed.prompt === undefined) ed.text.closeStep();
    key = yield* ed.host.readKey(() => drawEditor(ed));
    if (ed.recording !== undefined) ed.recording.keys += key;
  }
  ed.typed += key;
  return key;
}

export function* checkInterrupt(ed: Editor, steps: number): Task<void> {
  if (!(yield* ed.host.work(steps))) refuse('Interrupted');
}

/** The argument of a command such as `f`. Esc cancels the command. */
export function* nextCharacter(ed: Editor): Task<string> {
  const key = yield* nextKey(ed);
  if (key === KEY.pasteStart) yield* readPasted(ed);
  return key === ESCAPE || key === '\x03' || isNamedKey(key) ? refuse() : key;
}

/** Call this after the mark that begins a paste. */
export function* readPasted(ed: Editor): Task<string> {
  let text = '';
  for (let key = yield* nextKey(ed); key !== KEY.pasteEnd && key !== ESCAPE; key = yield* nextKey(ed))
    if (!isNamedKey(key)) text += key;
  return text.replace(/\r\n?/g, '\n');
}

export function registerText(ed: Editor, name: string): string {
  if (name === '%') return ed.file.name;
  const clip = ed.registers.get(name);
  return clip === undefined ? '' : clipText(clip);
}

/** Returns undefined if the user cancels. `onChange` gets the line after each key. */
export function* readPrompt(
  ed: Editor,
  sign: string,
  start = '',
  onChange?: (line: string) => void,
): Task<string | undefined> {
  const history = ed.histories[sign === ':' ? ':' : '/'];
  let [left, right] = [start, ''];
  let recall: { readonly prefix: string; at: number } | undefined;
  ed.messages = [];
  try {
    for (;;) {
      ed.prompt = { text: sign + left + right, column: 1 + left.length };
      const key = yield* nextKey(ed);
      if (key === '\r' || key === '\n') break;
      if (key === ESCAPE || key === '\x03' || ((key === BACKSPACE || key === '\b') && left + right === ''))
        return undefined;
      if (key === KEY.up || key === KEY.down) {
        recall ??= { prefix: left, at: history.length };
        const { prefix, at } = recall;
        const fits = (line: string, index: number): boolean =>
          line.startsWith(prefix) && (key === KEY.up ? index < at : index > at);
        const found = key === KEY.up ? history.findLastIndex(fits) : history.findIndex(fits);
        if (found >= 0 || key === KEY.down) recall.at = found < 0 ? history.length : found;
        [left, right] = [history[recall.at] ?? prefix, ''];
      } else {
        recall = undefined;
        [left, right] = yield* editPrompt(ed, key, left, right);
      }
      onChange?.(left + right);
    }
  } finally {
    ed.prompt = undefined;
    ed.spotlight = undefined;
  }
  const line = left + right;
  if (line !== '' && line !== history.at(-1) && history.push(line) > MAX_HISTORY) history.shift();
  ed.say(sign + line);
  return line;
}

function* editPrompt(ed: Editor, key: string, left: string, right: string): Task<readonly [string, string]> {
  const [back, forth] = [previousColumn(left, left.length), nextColumn(right, 0)];
  switch (key) {
    case BACKSPACE:
    case '\b':
      return [left.slice(0, back), right];
    case KEY.delete:
      return right === '' ? [left.slice(0, back), ''] : [left, right.slice(forth)];
    case KEY.left:
      return [left.slice(0, back), left.slice(back) + right];
    case KEY.right:
      return [left + right.slice(0, forth), right.slice(forth)];
    case KEY.home:
    case '\x02':
      return ['', left + right];
    case KEY.end:
    case '\x05':
      return [left + right, ''];
    case '\x15':
      return ['', right];
    case '\x17':
      return [left.replace(/(?:\w+|[^\w\s]+)?\s*$/, ''), right];
    case '\x16':
      return [left + (yield* nextKey(ed)), right];
    case KEY.pasteStart:
      return [left + (yield* readPasted(ed)).replace(/\n$/, '').replaceAll('\n', '\r'), right];
    case '\x12': {
      const name = yield* nextKey(ed);
      const text = name === '\x17' ? (wordAtCursor(ed)?.word ?? '') : registerText(ed, name);
      return [left + text.replace(/\n$/, '').replaceAll('\n', '\r'), right];
    }
    default:
      return [isNamedKey(key) ? left : left + key, right];
  }
}
