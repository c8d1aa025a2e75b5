// Tests when a drill continues in the folder that an earlier release has made.
import { expect, test } from 'vitest';
import { earlierDrillFolder } from './drill-folder.ts';

test("a folder with the drill's own name stays in use", () => {
  expect(earlierDrillFolder('wrong-port', ['wrong-port', 'wrong-port.json'])).toBe('wrong-port');
});

test('the notes of a removed folder do not bring its name back', () => {
  expect(earlierDrillFolder('wrong-port', ['drill', 'wrong-port.earlier'])).toBeUndefined();
});
