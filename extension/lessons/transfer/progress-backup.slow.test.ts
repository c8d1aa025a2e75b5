// Tests that the backup in the projects folder survives an uninstall, and that writing it loses nothing.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { globalKeys } from '../../home/saved-learner.ts';
import { handsIn, opens, sends } from '../../test/stand-in/homework.ts';
import {
  backupsOf,
  doesLesson,
  FULL_MARKS,
  options,
  reinstalls,
  storedFilesOf,
  workFilesOf,
} from '../../test/stand-in/progress.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { readProgressFile } from './progress-file.ts';

test('after an uninstall, Home offers the backup until the learner answers, and the lesson hands in with full marks', () =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue', 'green');
    await user.reload();
    expect((await opens(user, '#/')).backupFolder).toBeNull();
    await reinstalls(user);
    // Work before the answer must not replace the backup.
    await opens(user, '#/lesson/brush');
    await user.types('kubectl create configmap brush');
    await user.waits(1);
    await user.reload();
    expect((await opens(user, '#/')).backupFolder).toBe(user.installation.path('projects'));
    expect(await sends(user, { type: 'backup', choice: 'restore' })).toMatchObject({
      backupFolder: null,
      notice: null,
    });
    await doesLesson(user, 'black');
    expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
    expect(await handsIn(user, 'lesson/brush')).toMatchObject({ grade: { points: 1 } });
  }));

function makeUnreadable(file: string): void {
  rmSync(file);
  mkdirSync(file);
}

test.each([
  ['cannot be read', makeUnreadable],
  ['is damaged', (file: string) => writeFileSync(file, '[{"attempt":')],
])('the backup keeps the work of a step whose file %s, and still gains new work', (_, spoil) =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue', 'green');
    await opens(user, '#/lesson/brush');
    for (const file of workFilesOf(user)) spoil(file);
    await user.types('kubectl create configmap brush');
    await user.waits(2);
    await reinstalls(user);
    await opens(user, '#/');
    await sends(user, { type: 'backup', choice: 'restore' });
    expect(await handsIn(user, 'lesson/paint')).toMatchObject({ grade: { points: 2 } });
    expect(await handsIn(user, 'lesson/brush')).toMatchObject({ grade: { points: 1 } });
  }),
);

test('the backup keeps the earlier attempts at a step whose damaged file is written again', () =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue', 'green', 'black');
    await opens(user, '#/lesson/brush');
    for (const file of storedFilesOf(user).filter((each) => each.endsWith('.details.json'))) rmSync(file);
    for (const file of workFilesOf(user)) writeFileSync(file, '[{"attempt":');
    await doesLesson(user, 'blue');
    await user.waits(12);
    expect(JSON.parse(backupsOf(user)[0] ?? '').work['lesson/paint']).toHaveLength(2);
    await reinstalls(user);
    await opens(user, '#/');
    await sends(user, { type: 'backup', choice: 'restore' });
    expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
  }));

test('large unfinished lessons give up their files before a finished lesson loses its work', () =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue', 'green', 'black');
    await opens(user, '#/lesson/brush');
    const { works } = user.app.course.load().homework.handIns;
    const [finished] = await works.of('lesson/paint');
    const folder = { changed: {}, removed: [], leftOut: ['x'.repeat(7_000_000)] };
    const unfinished = { task: 0, savedMs: 1, notes: { hints: [], usedSolution: false }, folder };
    const steps = ['lesson/a', 'lesson/b', 'lesson/c'];
    for (const step of steps)
      await works.add(step, Promise.resolve({ attempt: '1-1', text: '{}', hints: 0, marks: [], unfinished }));
    const kept = await Promise.all(steps.map((step) => works.of(step)));
    expect(kept.map((attempts) => attempts.map((work) => work.unfinished !== undefined))).toEqual([
      [false],
      [true],
      [true],
    ]);
    expect((await works.of('lesson/paint')).map(({ attempt }) => attempt)).toEqual([finished?.attempt]);
  }));

test('the backup keeps the results that the saved state has lost', () =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue', 'green', 'black');
    await user.waits(12);
    await user.reload(() => user.globalState.delete(globalKeys.progress));
    await opens(user, '#/lesson/brush');
    await user.types('kubectl create configmap brush');
    await user.waits(12);
    expect(JSON.parse(backupsOf(user)[0] ?? '').lessons).toMatchObject({
      'lessons/paint': { isFinished: true },
      'lessons/brush': {},
    });
  }));

test.each([
  ['cannot be read', makeUnreadable],
  ['is damaged', (file: string) => writeFileSync(file, '{"sitting":')],
])('the backup keeps the work of an exam task whose file %s', (_, spoil) =>
  withUser(options, async (user) => {
    await opens(user, '#/task/paint');
    await user.types('kubectl create configmap wall --from-literal=colour=red');
    await sends(user, { type: 'check' }, 'kubelab.exam');
    await user.waits(2);
    const id = user.app.course.load().progress.attempts.all[0]?.id ?? '';
    spoil(storedFilesOf(user).find((file) => file.endsWith('.details.json')) ?? '');
    await doesLesson(user, 'blue');
    await reinstalls(user);
    await opens(user, '#/');
    await sends(user, { type: 'backup', choice: 'restore' });
    expect(await handsIn(user, id)).toMatchObject({ grade: { points: 2 } });
  }),
);

test('a damaged backup is named, and a declined one stays on the disk and is not offered again', () =>
  withUser(options, async (user) => {
    mkdirSync(user.installation.path('projects'));
    writeFileSync(user.installation.path('projects/progress-0123abcd.json'), '{"format":');
    await opens(user, '#/');
    const { notice, backupFolder } = await sends(user, { type: 'backup', choice: 'restore' });
    expect([notice, backupFolder]).toEqual([
      expect.stringMatching(/progress-0123abcd.*not a progress file/),
      expect.any(String),
    ]);
    await sends(user, { type: 'backup', choice: 'decline' });
    await user.reload();
    expect([(await opens(user, '#/')).backupFolder, backupsOf(user)]).toEqual([null, ['{"format":']]);
  }));

const withDamagedRecording = (text: string): string => text.replace('\\"runs\\"', '\\"other\\"');

function ownBackupOf(user: User): string {
  return user.installation.path(
    `projects/progress-${String(user.globalState.get('kubelab.course.installation'))}.json`,
  );
}

test('a backup with one damaged recording stays under another name, and a damaged step doesn’t spoil the new one', () =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue', 'green');
    await opens(user, '#/lesson/brush');
    await user.waits(12);
    for (const file of [ownBackupOf(user), ...workFilesOf(user)])
      writeFileSync(file, withDamagedRecording(readFileSync(file, 'utf8')));
    const damaged = readFileSync(ownBackupOf(user), 'utf8');
    await user.types('kubectl create configmap brush');
    await user.waits(12);
    expect(backupsOf(user)).toHaveLength(2);
    expect(backupsOf(user)).toContain(damaged);
    expect(readProgressFile(readFileSync(ownBackupOf(user), 'utf8'))).toHaveProperty('works');
  }));

test('the backup keeps what another window has written to it', () =>
  withUser(options, async (user) => {
    await doesLesson(user, 'blue');
    await user.waits(12);
    const backup = JSON.parse(readFileSync(ownBackupOf(user), 'utf8'));
    backup.work['lesson/other'] = backup.work['lesson/paint'];
    writeFileSync(ownBackupOf(user), JSON.stringify(backup));
    await user.types('kubectl create configmap later');
    await user.waits(12);
    const { work } = JSON.parse(readFileSync(ownBackupOf(user), 'utf8'));
    expect(work).toMatchObject({
      'lesson/other': [{}],
      'lesson/paint': [{ text: expect.stringContaining('configmap later') }],
    });
  }));

test('a backup that cannot be written causes one warning', () =>
  withUser(options, async (user) => {
    writeFileSync(user.installation.path('projects'), 'a file is in the way');
    await doesLesson(user, 'blue', 'green');
    expect(user.transcript.match(/Your progress could not be backed up/g)).toHaveLength(1);
  }));
