// Tests how the decoder's errors read when a patched object is converted instead of decoded.
import { describe, expect, test } from 'vitest';
import { testLines } from '../../../testing/fixtures/line-table.ts';
import { converterMessage } from './converter-message.ts';

describe('messages', () => {
  const table = `
    string int32 => unrecognized type: int32
    number 1.5 int32 => cannot convert float64 to int32
    bool string => unrecognized type: string
    string bool => unrecognized type: bool
    string float64 => unrecognized type: float64
    array map[string]string => cannot restore map from slice
    object []string => cannot restore slice from map
    number 1.5 []string => cannot restore slice from float64
    number v1.PodSpec => cannot restore struct from: int64
    string v1.PodSpec => cannot restore struct from: string`;
  testLines(table, converted);
});

test('keeps other messages', () => {
  expect(converterMessage('unexpected EOF')).toBe('unexpected EOF');
});

/** The input is the value that was found, and then the Go type. */
function converted(input: string): string {
  return converterMessage(`json: cannot unmarshal ${input.replace(/\S+$/, 'into Go value of type $&')}`);
}
