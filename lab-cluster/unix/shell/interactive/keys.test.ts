// Tests which key a terminal's bytes stand for.
import { expect, test } from 'vitest';
import { contentFile } from '../../files/open-regular-file.ts';
import { runCommand } from '../../testing.ts';
import { defineTool } from '../../tool.ts';
import { type Key, readKey } from './keys.ts';

/** Reads all keys of the bytes. A name stands for a key without text. */
function keysOf(bytes: string): readonly string[] {
  const keys: Key[] = [];
  const reader = defineTool({
    names: ['keys'],
    *run() {
      const input = contentFile(bytes);
      for (
        let key = yield* readKey(input);
        !('name' in key && key.name === 'end of input');
        key = yield* readKey(input)
      )
        keys.push(key);
      return 0;
    },
  });
  runCommand(['keys'], { tools: [reader] });
  return keys.map((key) => ('text' in key ? `"${key.text}"` : key.name));
}

test.each([
  ['printable characters', 'a ~', ['"a"', '" "', '"~"']],
  ['control keys that move', '\x01\x02\x05\x06\x0e\x10', ['start', 'left', 'end', 'right', 'down', 'up']],
  ['control keys that erase', '\b\x7f\x0b\x15\x17', ['erase', 'erase', 'erase to end', 'erase to start', 'erase word']],
  ['other control keys', '\x03\t\n\r\x0c\x1e', ['interrupt', 'complete', 'line feed', 'enter', 'clear', 'none']],
  ['arrows in both modes of a terminal', '\x1b[A\x1b[B\x1bOC\x1bOD', ['up', 'down', 'right', 'left']],
  ['Home, End and Delete', '\x1b[H\x1b[1~\x1b[F\x1b[4~\x1b[3~', ['start', 'start', 'end', 'end', 'delete']],
  ['moves by words', '\x1bb\x1bf\x1b[1;5D\x1b[1;5C', ['word left', 'word right', 'word left', 'word right']],
  ['unknown sequences, which end at their letter', '\x1bxa\x1b[15~b', ['none', '"a"', 'none', '"b"']],
  ['a sequence without an end, which is given up', '\x1b[12345678901', ['none', '"1"']],
  ['a sequence that the input cuts', '\x1b[1', ['none']],
  ['a tab after Ctrl-V as text, but no other control key', '\x16\t\x16\x03', ['"\t"', '""']],
  [
    'characters of two, three and four bytes',
    '\xc3\xa9\xe0\xa4\x85\xf0\x9f\x98\x80a',
    ['"\xc3\xa9"', '"\xe0\xa4\x85"', '"\xf0\x9f\x98\x80"', '"a"'],
  ],
  ['a character that the input cuts', '\xe2\x82', ['"\xe2\x82"']],
])('reads %s', (_, bytes, keys) => {
  expect(keysOf(bytes)).toEqual(keys);
});
