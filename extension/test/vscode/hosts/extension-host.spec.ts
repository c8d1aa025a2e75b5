// Starts the tests of extension/test/suite/, which run inside the extension host.
import { expect, test as plainTest } from '@playwright/test';
import { codeServerObstacle } from '../../../../scripts/lib/code-server-install.mjs';
import { desktopCommand, desktopExecutable } from '../../../../scripts/lib/desktop.mjs';
import { runInCodeServer, runInDesktop } from '../../../../scripts/lib/host-suite.mjs';
import { test } from '../fixtures.ts';

test('the suite in the extension host passes', async ({ browser, isLean }) => {
  const { code, lines } = await runInCodeServer(browser, { isLean });
  await test.info().attach('output', { body: lines.join('\n') });
  expect(lines.filter((line: string) => line.startsWith('FAIL '))).toEqual([]);
  expect(code, lines.slice(-30).join('\n')).toBe(0);
  expect(lines).toContainEqual(expect.stringMatching(/^ok /));
});

const command = desktopCommand();
const executable = command === '' ? '' : desktopExecutable(command);
// This test needs no server. On Windows and macOS it is the only one, so there it fails without a desktop VS Code.
if (executable !== '' || codeServerObstacle() !== '')
  plainTest('the suite passes in the desktop VS Code of this computer', async () => {
    expect(executable, 'the command `code` was not found').not.toBe('');
    expect((await runInDesktop(executable)).code).toBe(0);
  });
