// Tests what each key does to a line, and what the terminal shows of it.
import { expect, test } from 'vitest';
import type { KeyName } from './keys.ts';
import { type Completion, LineEditor } from './line-editor.ts';

const WIDTH = 10;

/** A small terminal: the characters by row, and the cursor. */
class Screen {
  readonly #rows: string[][] = [[]];
  #row = 0;
  #column = 0;

  print(output: string): void {
    for (const [item, up, right] of output.matchAll(/\x1b\[(?:(\d+)A|(\d+)C|J)|[^]/g)) {
      if (up !== undefined) this.#row -= Number(up);
      else if (right !== undefined) this.#column += Number(right);
      else if (item === '\x1b[J') this.#clear();
      else if (item === '\r') this.#column = 0;
      else if (item === '\n') [this.#row, this.#column] = [this.#row + 1, 0];
      else this.#put(item);
    }
  }

  #put(character: string): void {
    if (this.#column === WIDTH) [this.#row, this.#column] = [this.#row + 1, 0];
    (this.#rows[this.#row] ??= [])[this.#column++] = character;
  }

  #clear(): void {
    this.#rows.length = this.#row + 1;
    (this.#rows[this.#row] ??= []).length = this.#column;
  }

  toString(): string {
    return `${this.#rows.map((row) => row.join('')).join('/')} ${this.#row}:${this.#column}`;
  }
}

test('a line over several rows stays readable while it is edited', () => {
  const editor = new LineEditor({
    prompt: '$ ',
    columns: WIDTH,
    history: [],
    complete: () => ({ start: 0, choices: [] }),
  });
  const screen = new Screen();
  screen.print('$ ');
  const type = (text: string): string => {
    for (const character of text) screen.print(editor.press({ text: character }).output);
    return screen.toString();
  };
  const press = (...names: KeyName[]): string => {
    for (const name of names) screen.print(editor.press({ name }).output);
    return screen.toString();
  };
  expect(type('1234567')).toBe('$ 1234567 0:9');
  expect(type('8')).toBe('$ 12345678 1:0');
  expect(type('9abc')).toBe('$ 12345678/9abc 1:4');
  expect(press('start')).toBe('$ 12345678/9abc 0:2');
  expect(type('X')).toBe('$ X1234567/89abc 0:3');
  expect(press('end', 'erase')).toBe('$ X1234567/89ab 1:4');
  expect(press('erase to start')).toBe('$  0:2');
});

/**
 * Presses the keys, which are names or `=text`. Returns the line with `|` at the cursor, and what the last key printed.
 */
function edit(keys: string, choices: readonly string[] = []): { line: string; output: string } {
  const complete = (text: string): Completion => ({ start: text.lastIndexOf(' ') + 1, choices });
  const editor = new LineEditor({ prompt: '$ ', columns: 20, history: ['first', 'second'], complete });
  const outputs = keys
    .split(',')
    .map((key) => editor.press(key.startsWith('=') ? { text: key.slice(1) } : { name: key as KeyName }).output);
  const before = editor.textBeforeCursor;
  return { line: `${before}|${editor.text.slice(before.length)}`, output: outputs.at(-1) ?? '' };
}

test.each([
  ['=ab,left,left,left', '|ab'],
  ['=ab,start,right', 'a|b'],
  ['=ab,right', 'ab|'],
  ['=ab,start,delete', '|b'],
  ['=ab,start,end of input', '|b'],
  ['=ab,start,erase', '|ab'],
  ['=abc,left,erase to end', 'ab|'],
  ['=abc,left,erase to start', '|c'],
  ['=ab  cd  ,word left', 'ab  |cd  '],
  ['=ab  cd ef,start,word right,word right', 'ab  cd| ef'],
  ['=ab cd ,erase word', 'ab |'],
  ['=a\xc3\xa9b,left,left', 'a|\xc3\xa9b'],
  ['=\xc3\xa9b,start,delete', '|b'],
  ['=new,up,up', 'first|'],
  ['=new,up,=!,down', 'new|'],
  ['up,=!,down,up', 'second!|'],
  ['=a,none', 'a|'],
])('the keys %s make the line %s', (keys, line) => {
  expect(edit(keys).line).toBe(line);
});

test.each([
  ['=a', 'a'],
  ['=a,end', ''],
  ['erase', ''],
  ['down', '\x07'],
  ['up,up,up', '\x07'],
  ['=a,complete', '\x07'],
  ['=a,start', '\r\x1b[J$ a\r\x1b[2C'],
  ['=a,start,enter', '\r\x1b[J$ a\n'],
  ['=a,interrupt', '^C\n'],
  ['=\xc3\xa9b,left', '\r\x1b[J$ \xc3\xa9b\r\x1b[3C'],
  ['=1234567890123456789,left', '\r\x1b[J$ 1234567890123456789\r'],
  ['=123456789012345678,clear', '\x1b[H\x1b[J\r\x1b[J$ 123456789012345678\n'],
])('the last of the keys %s prints %j', (keys, output) => {
  expect(edit(keys).output).toBe(output);
});

test.each([
  ['=x a,complete', ['abc'], 'x abc |'],
  ['=abc,complete', ['abc'], 'abc |'],
  ['=a,complete', ['ab/'], 'ab/|'],
  ['=-,complete', ['--to='], '--to=|'],
  ['=a z,left,left,complete', ['abc', 'abd'], 'ab| z'],
])('the keys %s with the choices %j make the line %s', (keys, choices, line) => {
  expect(edit(keys, choices).line).toBe(line);
});

test('Tab rings first, and lists the choices only when it is pressed again at once', () => {
  const choices = ['d/one', 'd/two/', 'd/three', 'd/four', 'd/five'];
  expect(edit('=d/,complete', choices).output).toBe('\x07');
  expect(edit('=d/,complete,end,complete', choices).output).toBe('\x07');
  expect(edit('=d/,complete,complete', choices).output).toBe('\none    four\ntwo/   five\nthree\n\r\x1b[J$ d/');
});
