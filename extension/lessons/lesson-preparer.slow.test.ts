// Tests what the editor prepares before a click, and that it prepares nothing for a user who has not opened the course.
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RunningPage } from '../../webview/lesson/protocol.ts';
import { smallCourse } from '../test/small-course.ts';
import { siteText, smallProject } from '../test/small-project.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { presentPlaceOf } from './milestones/project-place.ts';
import { folderNames } from './learner-files.ts';
import { ProjectFolder } from './milestones/project-folder.ts';

const options = { course: { ...smallCourse, ...smallProject }, hasCluster: false };
const pageOf = (user: User): RunningPage => user.app.course.load().lesson.page as RunningPage;
const calls = (user: User, pattern: RegExp): readonly string[] =>
  user.threads.flatMap(({ methods }) => methods.filter((method) => pattern.test(method)));

async function reads(user: User, id: string): Promise<void> {
  await user.does(`opens ${id}`, () => user.app.course.load().lesson.open(id));
  await user.waits(10);
}

/**
 * A prepared cluster's date is behind the real one by the time that it has waited. One that starts at the click is
 * ahead.
 */
async function startsPrepared(user: User, id: string): Promise<boolean> {
  await user.waits(120);
  await presses(user, { type: 'start', id, task: 0 }, 1);
  return user.app.lab.nowMs() < Date.now();
}

test('nothing is prepared in a workspace where kubelab is not used', () =>
  withUser(options, async (user) => {
    const files = { 'compose.yaml': 'services:\n  web:\n    image: nginx\n', 'french/lesson.yaml': 'course: French\n' };
    for (const [name, text] of Object.entries(files)) {
      await user.writes(name, text);
      await user.opens(name);
    }
    await user.waits(60);
    expect(calls(user, /^(prepare|start|reference)/)).toEqual([]);
    expect(user.threads.map(({ name }) => name)).not.toContain('The cluster');
  }));

test('the lesson on the page starts in the waiting worker, and the click takes that cluster over', () =>
  withUser(options, async (user) => {
    await reads(user, 'lessons/paint');
    expect(user.app.lab.state).toBeNull();
    expect(await startsPrepared(user, 'lessons/paint')).toBe(true);
    expect(pageOf(user)).toMatchObject({ kind: 'running', shown: 0, missingTerminal: undefined });
  }));

test('a milestone is prepared without creating its folder, and with the files that it hands out', () =>
  withUser(options, async (user) => {
    await reads(user, 'lessons/run');
    const place = await presentPlaceOf(user.app.extension, folderNames('projects/lessons/site'));
    expect(existsSync(place.folder)).toBe(false);
    expect(await startsPrepared(user, 'lessons/run')).toBe(true);
    await writes(user, siteText('mine'));
    await reads(user, 'lessons/reach');
    expect(await startsPrepared(user, 'lessons/reach')).toBe(true);
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/mine')).toMatchObject({ kind: 'Deployment' });
  }));

test('a milestone starts with a file that has changed since its preparation', () =>
  withUser(options, async (user) => {
    await reads(user, 'lessons/run');
    await presses(user, { type: 'start', id: 'lessons/run', task: 0 }, 1);
    await writes(user, siteText('mine'));
    await reads(user, 'lessons/reach');
    await writes(user, siteText('changed'));
    expect(await startsPrepared(user, 'lessons/reach')).toBe(false);
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/changed')).toMatchObject({
      kind: 'Deployment',
    });
  }));

test('each check of a milestone is prepared once, while the learner types', () =>
  withUser(options, async (user) => {
    await reads(user, 'lessons/run');
    await presses(user, { type: 'start', id: 'lessons/run', task: 0 }, 5);
    await presses(user, { type: 'openFile', file: 'site.yaml' });
    await user.replaces(user.editor.document.getText(), siteText('mine'));
    await user.waits(5);
    await presses(user, { type: 'milestone', act: 'check' }, 5);
    expect(pageOf(user).milestone?.check.result?.hasPassed).toBe(true);
    expect(calls(user, /Check$|^checkMilestone/).filter((method) => method !== 'takeCheck')).toEqual([
      'prepareCheck',
      'checkMilestone',
      'prepareCheck',
    ]);
  }));

test('the worker that has run a check then runs a lesson, and Cancel ends only the waiting one', () =>
  withUser(options, async (user) => {
    await reads(user, 'lessons/run');
    await presses(user, { type: 'start', id: 'lessons/run', task: 0 }, 5);
    await presses(user, { type: 'milestone', act: 'check' }, 5);
    await presses(user, { type: 'start', id: 'lessons/run', task: 0 }, 5);
    const [, second, third] = user.threads.filter(({ name }) => name === 'The cluster');
    expect(second?.methods).toEqual(expect.arrayContaining(['checkMilestone', 'startLesson']));
    await writes(user, siteText('mine'));
    third?.hold();
    await presses(user, { type: 'milestone', act: 'check' }, 1);
    await presses(user, { type: 'milestone', act: 'cancel' }, 1);
    expect([second?.hasEnded, third?.hasEnded]).toEqual([false, true]);
    await presses(user, { type: 'milestone', act: 'check' }, 5);
    expect(pageOf(user).milestone?.check.result?.hasPassed).toBe(true);
  }));

/** As another program would, so that the editor is not told. */
function writes(user: User, text: string): Promise<unknown> {
  return user.does('writes', async () =>
    (await ProjectFolder.open(user.app.extension, 'lessons/run', 'site')).files.write({ 'site.yaml': text }),
  );
}
