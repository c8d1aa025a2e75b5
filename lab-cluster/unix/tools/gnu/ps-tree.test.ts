// Tests the two forms of the process tree of ps.
import { expect, test } from 'vitest';
import { processTree } from './ps-tree.ts';

const processes = [0, 1, 2, 2, 3, 4].map((parentPid, index) => ({ pid: index + 1, parentPid }));

test.each([
  ['spaces', ['1', '  2', '    3', '      5', '    4', '      6']],
  ['branches', ['1', '2', ' \\_ 3', ' |   \\_ 5', ' \\_ 4', '     \\_ 6']],
] as const)('puts children below their parent, with %s', (style, lines) => {
  expect([...processTree(processes, style)].map(([{ pid }, before]) => `${before}${pid}`)).toEqual(lines);
});
