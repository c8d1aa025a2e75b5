// Tests a project as a learner takes it: their files, the check, the visits, and the hand-in.
import { expect, test } from 'vitest';
import type { FromHome, HomeState } from '../../../webview/home/protocol.ts';
import type { RunningPage } from '../../../webview/lesson/protocol.ts';
import { smallCourse } from '../../test/small-course.ts';
import { serviceText, siteText, smallProject } from '../../test/small-project.ts';
import { presses } from '../../test/stand-in/lesson-page.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { ProjectFolder } from './project-folder.ts';

const options = { course: { ...smallCourse, ...smallProject }, hasCluster: false };
const pageOf = (user: User): RunningPage => user.app.course.load().lesson.page as RunningPage;
const checks = (user: User): Promise<void> => presses(user, { type: 'milestone', act: 'check' }, 1);
const statuses = (user: User) => pageOf(user).milestone?.check.result?.requirements.map(({ status }) => status);
const filesOf = (user: User) =>
  user.does('reads', async () => (await ProjectFolder.open(user.app.extension, 'lessons/run', 'site')).texts());

async function opens(user: User, route: string): Promise<void> {
  await user.does(`opens ${route}`, () => user.app.course.load().home.open(`#/${route}`));
  await user.waits(1);
}

async function writes(user: User, file: string, text: string): Promise<void> {
  await presses(user, { type: 'openFile', file });
  await user.replaces(user.editor.document.getText(), text);
  await user.waits(1);
}

async function onHome(user: User, message: FromHome): Promise<HomeState> {
  const panel = user.window.panels.find('kubelab.home');
  await user.does('clicks', () => panel?.fromPage.fire(message));
  await user.waits(1);
  return Object.assign({}, ...(panel?.received ?? [])) as HomeState;
}

test('the learner’s files pass, go on to the next milestone and its cluster, and get the same marks in a hand-in', () =>
  withUser(options, async (user) => {
    await opens(user, 'lesson/run');
    await checks(user);
    expect(statuses(user)).toContain('failed');
    await writes(user, 'site.yaml', siteText('mine'));
    expect(pageOf(user).milestone?.check.isStale).toBe(true);
    await presses(user.answers('k8s/mine.yaml'), { type: 'milestone', act: 'rename', path: 'site.yaml' }, 1);
    await checks(user);
    expect([pageOf(user).state.current, pageOf(user).next?.id]).toEqual([1, 'lesson/reach']);

    await opens(user, 'lesson/reach');
    expect(await filesOf(user)).toEqual({ 'k8s/mine.yaml': siteText('mine'), 'service.yaml': '' });
    expect(pageOf(user).milestone).toMatchObject({ begun: 2, passed: 1, check: { result: undefined } });
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/mine')).toMatchObject({ kind: 'Deployment' });
    await writes(user, 'service.yaml', serviceText('mine', 81));
    await checks(user);
    const failed = statuses(user);
    await user.reload();
    await user.waits(1);
    await opens(user, 'lesson/reach');
    await presses(user, { type: 'detour', to: 'moment', requirement: failed?.indexOf('failed') ?? -1 }, 2);
    expect(pageOf(user)).toMatchObject({ kind: 'moment', shows: 'request', isBusy: false });
    expect(user.app.lab.state?.paused).toBe(true);
    await presses(user, { type: 'detour', to: 'milestone' }, 2);
    expect(statuses(user)).toEqual(failed);
    await writes(user, 'service.yaml', serviceText('mine'));
    await presses(user.answers('.env'), { type: 'milestone', act: 'create', path: '' }, 1);
    await checks(user);

    await opens(user, 'hand-in/lesson/reach');
    const { handIn } = await onHome(user, { type: 'ready' });
    expect(handIn?.summary?.files).toEqual({
      paths: ['k8s/mine.yaml', 'service.yaml'],
      hidden: [],
      inImages: [],
      leftOut: ['.env'],
    });
    await onHome(user.answers(user.uri('work').fsPath), { type: 'saveHandIn', name: 'Ann' });
    const grade = async (text: string) =>
      (await onHome(user, { type: 'teach', action: 'add', given: { file: String(text.length), text } })).teach?.rows.at(
        -1,
      )?.grade;
    expect(await grade(user.read('work'))).toMatchObject({ points: 1, notes: [] });
    const edited = user.read('work').replaceAll('targetPort: 80', 'targetPort: 8080').replace('"Ann"', '"Bob"');
    expect(await grade(edited)).toMatchObject({ points: 0 });
  }));

test('a visit to a lesson keeps the cluster, the hints and an unsaved edit, also through a reload', () =>
  withUser(options, async (user) => {
    await opens(user, 'lesson/run');
    await user.types('kubectl create configmap by-hand');
    await writes(user, 'site.yaml', '# Half done');
    await presses(user, { type: 'opened', hint: 0 });
    await presses(user, { type: 'detour', to: 'lesson', name: 'paint' }, 2);
    await user.reload();
    await user.waits(1);
    await opens(user, 'lesson/paint');
    expect(pageOf(user)).toMatchObject({ entry: { title: 'Paint' }, origin: 'Run' });
    await presses(user, { type: 'detour', to: 'milestone' }, 2);
    expect([pageOf(user).openedHints, await filesOf(user)]).toEqual([['0/0'], { 'site.yaml': '# Half done' }]);
    expect(await user.get('/api/v1/namespaces/default/configmaps/by-hand')).toMatchObject({ kind: 'ConfigMap' });
  }));

test('a reset, a jump and going back keep the files, and a skip, the reference files and a deletion keep a copy', () =>
  withUser(options, async (user) => {
    const reference = { 'site.yaml': siteText('site'), 'service.yaml': '' };
    const own = { ...reference, 'service.yaml': 'broken: [', '.env': '' };
    await opens(user, 'lesson/reach');
    expect(await filesOf(user)).toEqual(reference);
    await writes(user, 'service.yaml', 'broken: [');
    await presses(user.answers('.env'), { type: 'milestone', act: 'create', path: '' }, 1);
    for (const name of ['reach', 'run', 'grow']) {
      await presses(user, { type: 'start', id: `lessons/${name}`, task: 0 }, 1);
      expect([pageOf(user).kind, await filesOf(user)]).toEqual(['running', own]);
    }
    const replacements = [
      [() => presses(user, { type: 'skip' }, 2), ['base/site.yaml', 'service.yaml']],
      [() => presses(user, { type: 'detour', to: 'reference' }, 2), ['service.yaml', 'site.yaml']],
      [
        () => presses(user.answers('Delete'), { type: 'milestone', act: 'delete', path: 'service.yaml' }, 1),
        ['.env', 'site.yaml'],
      ],
    ] as const;
    for (const [replace, paths] of replacements) {
      await replace();
      expect(Object.keys((await filesOf(user)) ?? {})).toEqual(paths);
      await presses(user, { type: 'detour', to: 'copy', id: pageOf(user).milestone?.copies.at(-1)?.id ?? 0 }, 2);
      expect(await filesOf(user)).toEqual(own);
    }
    await presses(user, { type: 'milestone', act: 'takeAlong' }, 1);
    expect(await filesOf(user)).toEqual({ ...own, 'REAL-CLUSTER.md': expect.stringContaining('kubectl apply -f') });
    expect(user.transcript).toContain('vscode.openFolder ~/projects/site {"forceNewWindow":true}');
  }));

test('a check does not pass the milestone if a file changes while it runs', () =>
  withUser(options, async (user) => {
    await opens(user, 'lesson/run');
    await checks(user);
    const checker = user.threads.find(({ methods }) => methods.includes('checkMilestone'));
    await writes(user, 'site.yaml', siteText('mine'));
    checker?.hold();
    await checks(user);
    await user.replaces('replicas: 1', 'replicas: 0');
    checker?.release();
    await user.waits(1);
    expect(pageOf(user)).toMatchObject({
      state: { current: 0 },
      milestone: { check: { isStale: true, result: { hasPassed: true } } },
    });
    await user.replaces('replicas: 0', 'replicas: 1');
    await checks(user);
    expect(pageOf(user).state.current).toBe(1);
  }));

test('the result of a check leads to the line of a refused file', () =>
  withUser(options, async (user) => {
    await opens(user, 'lesson/run');
    await writes(user, 'site.yaml', `# My site\n\`\`\`yaml\n${siteText('mine')}`);
    await checks(user);
    await presses(
      user,
      { type: 'milestone', act: 'showLine', requirement: statuses(user)?.indexOf('failed') ?? -1 },
      1,
    );
    expect([user.editor.document.uri.path, user.editor.selection.start.line]).toEqual([
      expect.stringMatching(/site\.yaml$/),
      1,
    ]);
  }));
