// Tests the tools that show or change the simulated system, whose output no real program on this computer could record.
import path from 'node:path';
import { describe } from 'vitest';
import { toolShell } from '../../testing/fixtures/tool-fixtures.ts';
import { testTranscripts } from '../../testing/transcripts.ts';

const machine = { cpus: 2, memoryBytes: 2 * 1024 ** 3, kernelRelease: '6.8.0-lab', startedAtUs: 0 };

/** `as USER COMMAND` runs a command as another user. */
const setUp = 'as() { su "$1" -s /bin/sh -c "$2"; }';

describe.each(['busybox', 'gnu'] as const)('with the tools of %s', (toolkit) => {
  const shell = toolShell({
    toolkit,
    system: { machine, cpus: 2, memoryLimitBytes: 1024 ** 3 },
    timeoutMs: 4 * 86_400_000,
  });
  testTranscripts(path.join(import.meta.dirname, 'testdata', toolkit), { shell, setUp });
});
