// Goes through every command, to see which of them a drill, an open question and a mock exam refuse.
import { expect, test, vi } from 'vitest';
import type { RegisteredCommand } from '../commands/command.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { User } from '../test/stand-in/user.ts';

const EXPLAINING = [
  'lookInside',
  'previewApplication',
  'previewSource',
  'rehearse',
  'rehearseUpgrade',
  'validateFile',
  'whatIf',
  'why',
];
const NAMING_CAUSES = ['repair', 'savePicture'];

/** Calls each command without letting it act, because many of them would end the situation under test. */
async function commandsThat(outcome: 'run' | 'are refused', user: User): Promise<readonly string[]> {
  const names: string[] = [];
  for (const command of user.app.commands) {
    const run = vi.spyOn(command as RegisteredCommand, 'run').mockImplementation(() => undefined);
    const name = command.id.replace('kubelab.', '');
    await user.quietly(() => user.runs(name, 'an argument'));
    if (run.mock.calls.length > 0 === (outcome === 'run')) names.push(name);
    run.mockRestore();
  }
  return names.sort();
}

test('a drill refuses the commands that name causes, and a question those that explain', () =>
  withUser({ hasCluster: false }, async (user) => {
    expect(await commandsThat('are refused', user)).toEqual([]);
    hides(user, 'answer');
    expect(await commandsThat('are refused', user)).toEqual(EXPLAINING);
    hides(user, 'causes');
    expect(await commandsThat('are refused', user)).toEqual([...EXPLAINING, ...NAMING_CAUSES].sort());
    await user.runs('why');
    expect(user.transcript).toContain('“Why?” would give away the cause.');
  }));

test('a mock exam allows only its own commands and the manual', () =>
  withUser({ hasCluster: false }, async (user) => {
    await user.app.activities.go(() => ({
      to: { kind: 'exam', sitting: 'exam' },
      mode: 'start',
      prepare: () => ({ start: () => Promise.resolve(true) }),
    }));
    expect(await commandsThat('run', user)).toEqual(['endExam', 'openManual', 'startExam']);
    expect(user.app.secrecy.hidesCauses).toBe(true);
  }));
