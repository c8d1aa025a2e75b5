// Tests the decoder of users' files, with bytes as arrays and as strings.
import { expect, test } from 'vitest';
import { hexOf } from './byte-text.ts';
import {
  decodeText,
  encodeLike,
  encodingProblem,
  shownText,
  sourceText,
  withReplacementCharacters,
} from './file-text.ts';

// The second half of this emoji is among the surrogates that stand for invalid bytes.
test.each(['c3a4f09f92a1', 'efbbbfc3a4f09f92a1', 'fffee4003dd8a1dc', 'feff00e4d83ddca1'])(
  '%s is read and written as ä💡',
  (hex) => {
    const bytes = Buffer.from(hex, 'hex');
    const text = sourceText(bytes);
    expect([text, sourceText(bytes.toString('latin1')), withReplacementCharacters(text)]).toEqual([
      'ä💡',
      'ä💡',
      'ä💡',
    ]);
    expect([encodingProblem(text), hexOf(encodeLike(bytes, text))]).toEqual([undefined, hex]);
  },
);

test.each([
  ['a replacement character', '\xef\xbf\xbd', undefined],
  ['an invalid byte after a mark and valid text', '\xef\xbb\xbf\xc3\xa4\r\n\x80', [1, 3]],
  ['a character that is cut off', 'a\xc3', [0, 1]],
  ['UTF-16 that is cut off', '\xff\xfea\0b', [0, 0]],
])('finds the line and offset of a problem, if there is one, in %s', (_, bytes, place) => {
  const problem = encodingProblem(sourceText(bytes));
  expect(problem && [problem.line, problem.offset]).toEqual(place);
});

test.each(['c3a4', 'efbbbfc3a4', 'fffee400', 'feff00e4'])('%s is valid, and shown as it is read', (hex) => {
  const bytes = Buffer.from(hex, 'hex');
  expect([decodeText(bytes, 'a.yaml'), shownText(bytes)]).toEqual(['ä', 'ä']);
});

test('an invalid byte gives an error with the file and the line, and is shown as a replacement character', () => {
  const bytes = Buffer.from('a: 1\r\nb: ä\r\n', 'latin1');
  expect(() => decodeText(bytes, 'a.yaml')).toThrow('a.yaml: line 2 is not valid UTF-8. Save the file as UTF-8');
  expect(() => decodeText('\x89PNG\0', 'a.png')).toThrow('a.png: it is not a text file');
  expect(shownText(bytes)).toBe('a: 1\r\nb: \ufffd\r\n');
});
