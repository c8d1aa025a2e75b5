// Tests a terminal that is closed, or waits for VS Code's question about trust.
import { expect, test } from 'vitest';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import { smallCourse } from '../test/small-course.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const options = {
  course: { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint },
  hasCluster: false,
  hasSamples: true,
};
const untrusted = {
  ...options,
  isTrusted: false,
  settings: { 'terminal.integrated.allowInUntrustedWorkspace': false },
};

function pageOf(user: User, type: 'lesson' | 'exam') {
  const panel = () => user.window.panels.find(`kubelab.${type}`);
  return {
    shown: () => panel()?.received.at(-1),
    async press(message: object): Promise<void> {
      panel()?.fromPage.fire(message);
      await user.waits(1);
    },
  };
}

test('the shell of a lesson outlives its tab, with its login, variables and output, but not its cluster', () =>
  withUser(options, async (user) => {
    const { shown, press } = pageOf(user, 'lesson');
    await user.runs('openLesson', 'lessons/paint');
    await press({ type: 'start', id: 'lessons/paint', task: 0 });
    await user.types('word=kept; ssh node-1');
    await user.waits(1);
    await user.types('sleep 2; echo late-$((1 + 1))');
    await user.closesTab('Kubelab');
    await user.waits(3);
    expect(shown()).toMatchObject({ missingTerminal: 'hidden' });
    await press({ type: 'openTerminal' });
    expect(shown()).toMatchObject({ missingTerminal: undefined });
    expect(user.terminal.tab?.group.viewColumn).toBe(4);
    await user.types('echo on-$(hostname); exit');
    await user.waits(1);
    await user.types('echo is-$word');
    expect(user.terminal.raw).toMatch(/word=kept.*late-2.*on-node-1.*is-kept/s);
    await user.types('exit');
    expect(shown()).toMatchObject({ missingTerminal: 'ended' });
    await press({ type: 'run', script: 'echo new-$word.' });
    expect(user.terminal.raw).toContain('new-.');
    await user.closesTab('Kubelab');
    await user.runs('stop');
    expect(String(user.app.terminals.workingFolder)).toBe(String(user.uri('')));
  }));

test('in the user’s own folder, the shell and its login outlive the tab, but its jobs do not', () =>
  withUser({}, async (user) => {
    const reopen = async (): Promise<void> => {
      await user.does('closes the terminal', () => user.terminal.dispose());
      await user.waits(5);
      await user.runs('openKubelabTerminal');
    };
    await user.runs('openKubelabTerminal');
    await user.types('word=kept; (sleep 3; touch job) & while :; do sleep 3; touch loop; done');
    await reopen();
    await user.types('(sleep 4; touch quiet) >/dev/null 2>&1 </dev/null & ssh node-1');
    await user.waits(1);
    await reopen();
    await user.types('echo on-$(hostname); exit');
    await user.waits(1);
    await user.types('echo is-$word, files: $(ls job loop quiet 2>/dev/null).');
    expect(user.terminal.raw).toMatch(/on-node-1.*is-kept, files: \./s);
  }));

test('in an untrusted folder, a drill explains the question first, and its clock waits', () =>
  withUser(untrusted, async (user) => {
    const { shown, press } = pageOf(user, 'lesson');
    await user.runs('openLesson', 'drills/repair');
    await press({ type: 'clock', isOn: true });
    await press({ type: 'start', id: 'drills/repair', task: 0 });
    expect(user.window.terminals.all).toEqual([]);
    expect(shown()).toMatchObject({ missingTerminal: 'untrusted', drill: { leftMs: undefined } });
    await press({ type: 'openTerminal' });
    expect(shown()).toMatchObject({ missingTerminal: undefined, drill: { leftMs: expect.closeTo(60_000, -4) } });
  }));

test('an exam holds back its clock and its task until a terminal opens, also after Cancel and a reload', () =>
  withUser(untrusted, async (user) => {
    const { shown, press } = pageOf(user, 'exam');
    const waiting = { missingTerminal: 'untrusted', leftMs: 7_200_000, text: '' };
    await user.runs('startExam', 'CKA', 42);
    await press({ type: 'start', exam: 'CKA', seed: 42 });
    expect(user.window.terminals.all).toEqual([]);
    user.window.terminals.isRefusing = true;
    await press({ type: 'openTerminal' });
    expect(shown()).toMatchObject(waiting);
    expect(user.window.terminals.all).toHaveLength(1);
    await user.reload();
    await user.waits(20);
    await press({ type: 'ready' });
    expect(shown()).toMatchObject(waiting);
    user.window.isTrusted = true;
    await press({ type: 'openTerminal' });
    await user.types('word=kept');
    await user.closesTab('Kubelab');
    await user.waits(8);
    await user.types('echo is-$word');
    expect(user.terminal.raw).toContain('is-kept');
    await press({ type: 'ready' });
    expect(shown()).toMatchObject({
      missingTerminal: undefined,
      leftMs: expect.closeTo(7_190_000, -4),
      text: expect.stringContaining('wall'),
    });
  }));
