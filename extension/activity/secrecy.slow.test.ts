// Goes through every command, to see which of them a drill, an open question and a mock exam refuse. Also tests the
// parts of the window that they hide.
import { expect, test, vi } from 'vitest';
import { showRequest } from '../commands/apply/show-request.ts';
import type { RegisteredCommand } from '../commands/command.ts';
import { configMapText } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { messagesToPage, stateInPage } from '../test/stand-in/cluster-page.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { User } from '../test/stand-in/user.ts';

const EXPLAINING = [
  'createFromCompose',
  'explainFile',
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
    expect(user.app.secrecy.shown('remedy', 'a remedy')).toBeUndefined();
  }));

test.each([
  ['nothing', 'kubelab.explain'],
  ['answer', 'kubelab.explain'],
  ['causes', 'kubelab.describe'],
] as const)('while the window hides %s, a click on the object of an event runs %s', (hidden, id) =>
  withUser({}, async (user) => {
    await user.runs('showEvents');
    hides(user, hidden);
    const command = user.app.commands.find((each) => each.id === id) as RegisteredCommand;
    const run = vi.spyOn(command, 'run').mockImplementationOnce(() => undefined);
    const { fromPage } = user.window.panels.find('kubelab.events') ?? {};
    await user.does('clicks a node', () => fromPage?.fire({ type: 'showObject', object: 'nodes/node-1' }));
    expect(run).toHaveBeenCalledOnce();
    run.mockRestore();
  }),
);

test('a rejected Apply keeps its repair during a question, and loses it in a drill', () =>
  withUser({ files: { 'paint.yaml': configMapText('paint') } }, async (user) => {
    await user.runs('openClusterView');
    await user.opens('paint.yaml');
    await user.replaces('name: paint', 'name: paint\n  namespace: missing');
    const repairs = [];
    for (const hidden of ['nothing', 'answer', 'causes'] as const) {
      hides(user, hidden);
      await user.runs('applyFile');
      const { sentence, remedy } = stateInPage(user).rejection ?? {};
      expect(sentence, user.transcript).toContain('missing');
      repairs.push(remedy !== undefined);
    }
    expect(repairs).toEqual([true, true, false]);
  }));

test('neither a question nor a drill opens the view for a box', () =>
  withUser({}, async (user) => {
    const opened = [];
    for (const hidden of ['answer', 'causes', 'nothing'] as const) {
      hides(user, hidden);
      await user.does('shows a box', () => user.app.clusterView.showBox('nodes/node-1'));
      opened.push(messagesToPage(user).some(({ type }) => type === 'showBox'));
    }
    expect(opened).toEqual([false, false, true]);
  }));

test("a drill doesn't replay the user's first Apply", () =>
  withUser({ course: smallCourse, hasCluster: false }, async (user) => {
    const id = 'drills/repair';
    await user.runs('openLesson', id);
    await presses(user, { type: 'start', id, task: 0 }, 1);
    expect(stateInPage(user).lesson?.hidesCauses).toBe(true);
    await user.has(configMapText('other'));
    await user.does('shows the request', () => showRequest(user.app));
    const shown = messagesToPage(user).filter((message) => message.type === 'showEpisode');
    expect(shown.map(({ isFirst }) => isFirst)).toEqual([undefined]);
  }));
