// Tests what the user learns when a command, the simulation or the worker has a bug.
import { expect, test, vi } from 'vitest';
import { RELEASE } from '../lab-cluster/base/release.ts';
import { withUser } from './test/stand-in/scenario.ts';

const OUR_BUG = `This is a bug in Kubelab ${RELEASE}`;
const bug = new TypeError('pod.stop is not a function');

test('a command reports a bug with its stack, and an expected error only with its message', () =>
  withUser({}, async (user) => {
    await user.withoutTime(() => user.runs('saveSession', user.uri('no-folder/a.kubelab')));
    expect(user.transcript).toContain('no such file or folder');
    expect(user.transcript).not.toContain(OUR_BUG);
    vi.spyOn(user.app.lab, 'call').mockRejectedValueOnce(bug);
    await user.runs('saveSession', user.uri('a.kubelab'));
    expect(user.transcript).toContain(`error: Save Session to a File: TypeError: ${bug.message}. ${OUR_BUG}`);
    await user.clicks('Copy Report');
    expect(user.transcript).toMatch(/clipboard: Bug in Kubelab .*\n.*pod\.stop.*\n +at /);
  }));

test.each(['worker', 'simulation'])('after a bug in the %s, the user can save a session for the report', (place) =>
  withUser({}, async (user) => {
    if (place === 'worker') await user.does('sees a crash', () => user.thread('The cluster').crash(bug.message));
    else {
      // The simulation needs this function for its random numbers.
      const broken = vi.spyOn(Math, 'imul').mockImplementationOnce(() => {
        broken.mockRestore();
        throw bug;
      });
      await user.waits(15).finally(() => broken.mockRestore());
      expect(user.app.lab.state?.phase).toBe('failed');
    }
    expect(user.transcript.split(OUR_BUG)).toHaveLength(2);
    const call = vi.spyOn(user.app.lab, 'call');
    await user.answers(user.uri('bug.kubelab').fsPath).clicks('Copy Report and Save Session');
    const saving: unknown =
      call.mock.results[call.mock.calls.findIndex(([method]) => method === 'saveSessionTo')]?.value;
    await user.withoutTime(() => user.does('waits for the file', () => saving));
    expect(user.read('bug.kubelab')).not.toBe('');
  }),
);
