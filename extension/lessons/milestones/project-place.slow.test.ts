// Tests that a project outlasts an update, an uninstall and a move to another computer.
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { RunningPage } from '../../../webview/lesson/protocol.ts';
import { readProgressFile } from '../transfer/progress-file.ts';
import { smallCourse } from '../../test/small-course.ts';
import { siteText, smallProject } from '../../test/small-project.ts';
import { presses } from '../../test/stand-in/lesson-page.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { isOfCourse } from '../folder-paths.ts';
import { progressData } from '../saved-progress.ts';
import { readProject } from './exported-project.ts';
import { ProjectFolder } from './project-folder.ts';
import { importProject } from './project-transfer.ts';

const options = { course: { ...smallCourse, ...smallProject }, hasCluster: false };
const sample = path.join(
  import.meta.dirname,
  '../../../lab-cluster/migrations/testdata/saved-by-0.27.0/project-folder.json',
);
const NOTES = 'projects/.kubelab/40e370b1-site/site.project.json';
const read = (user: User, name: string): string => readFileSync(user.installation.path(name), 'utf8');

function write(user: User, name: string, text: string): void {
  mkdirSync(path.dirname(user.installation.path(name)), { recursive: true });
  writeFileSync(user.installation.path(name), text);
}

function updatesFromRelease(user: User): Promise<void> {
  const files = Object.entries(JSON.parse(readFileSync(sample, 'utf8')) as Record<string, string>);
  return user.reload(() => files.forEach(([name, text]) => write(user, `global-storage/${name}`, text)));
}

async function opensMilestone(user: User): Promise<RunningPage['milestone']> {
  await user.does('opens', () => user.app.course.load().home.open('#/lesson/reach'));
  await user.waits(1);
  return (user.app.course.load().lesson.page as RunningPage).milestone;
}

test('the project of 0.27.0 moves when the extension is activated, and opens whole after an uninstall', () =>
  withUser(options, async (user) => {
    await updatesFromRelease(user);
    expect(user.transcript).toContain('Your project site has moved to ~/projects/site.');
    await user.reload(() => {
      rmSync(user.installation.path('global-storage'), { recursive: true });
      user.globalState.clear();
    });
    expect(await opensMilestone(user)).toMatchObject({
      begun: 2,
      passed: 1,
      paths: ['.env', 'service.yaml', 'site.yaml'],
      copies: [{ id: 1, before: 'you deleted notes.txt' }],
      place: { in: 'own folder' },
    });
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/mine')).toMatchObject({ kind: 'Deployment' });
    await presses(user, { type: 'detour', to: 'copy', id: 1 }, 2);
    expect(read(user, 'projects/site/notes.txt')).toBe('Ask about ports.\n');
    expect(JSON.parse(read(user, NOTES))).toMatchObject({ format: 1 });
    const isOurs = (name: string): boolean =>
      isOfCourse(user.app.extension, user.installation.path(`projects/${name}`));
    expect(['site', 'site/site.yaml', 'cloned/site.yaml'].map(isOurs)).toEqual([true, true, false]);
  }));

test('notes of a later format stay as they are, and the page asks for an update', () =>
  withUser(options, async (user) => {
    write(user, NOTES, '{"format":2}');
    await opensMilestone(user);
    expect(user.app.course.load().lesson.page).toMatchObject({
      kind: 'broken',
      problems: [expect.stringContaining('Update Kubelab')],
    });
    expect(read(user, NOTES)).toBe('{"format":2}');
  }));

test('a project that cannot move stays usable, and travels in the progress file, whose import only adds', async () => {
  const exported = await withUser(options, async (user) => {
    write(user, 'projects', 'a file is in the way');
    await updatesFromRelease(user);
    expect(user.transcript).toContain('Your project could not be moved to ~/projects');
    expect(await opensMilestone(user)).toMatchObject({ passed: 1, place: { in: 'storage' } });
    await user.runs('exportProgress', user.uri('out.json'));
    await user.clicks('Include Hidden Files');
    await user.waits(1);
    return user.read('out.json');
  });
  await withUser({ ...options, files: { 'in.json': exported } }, async (user) => {
    await user.runs('importProgress', user.uri('in.json'));
    expect([read(user, 'projects/site/site.yaml'), read(user, 'projects/site/.env')]).toEqual([
      siteText('mine'),
      'GREETING=Grüß dich\n',
    ]);
    expect(JSON.parse(read(user, NOTES))).toMatchObject({ begun: 2, passed: 1 });
    write(user, 'projects/site/site.yaml', '# Newer');
    await user.runs('importProgress', user.uri('in.json'));
    expect(read(user, 'projects/site/site.yaml')).toBe('# Newer');
    expect((await opensMilestone(user))?.copies).toMatchObject([{ id: 1, before: 'you exported your progress' }]);
  });
});

test('a relative path in the setting gets an error that names the setting', () =>
  withUser({ ...options, settings: { 'kubelab.projectsFolder': 'my-projects' } }, async (user) => {
    await opensMilestone(user);
    expect(user.app.course.load().lesson.page).toMatchObject({
      problems: [expect.stringMatching(/not absolute.*kubelab\.projectsFolder/)],
    });
    expect(existsSync('my-projects')).toBe(false);
  }));

test.each([
  [{ files: { '../a': '' } }, '.files["../a"] is not allowed'],
  [{ files: { '.git/config': '' } }, '.files[".git/config"] is not allowed'],
  [{ files: { a: '!' } }, '.files["a"] must be in Base64'],
  [{ name: '..' }, '.name must be'],
  [{ key: '../other' }, '.key must have'],
  [{ passed: -1 }, '.begun and .passed must be'],
])('a progress file whose project has %j is rejected', (change, problem) => {
  const projects = [{ key: '40e370b1', name: 'site', begun: 1, passed: 0, files: {}, ...change }];
  expect(readProgressFile(JSON.stringify({ ...progressData(new Map()), projects }))).toContain(`projects[0]${problem}`);
});

test('the leftovers of a moved project are not offered when its new folder fails', () =>
  withUser({ ...options, settings: { 'kubelab.projectsFolder': 'my-projects' } }, async (user) => {
    write(user, 'global-storage/course/40e370b1.moved', '');
    await updatesFromRelease(user);
    await opensMilestone(user);
    expect(user.app.course.load().lesson.page).toMatchObject({
      problems: [expect.stringContaining('Your project cannot be saved')],
    });
  }));

test.skipIf(process.platform === 'win32')(
  'a link in the way of a restored copy is found before any file is deleted',
  () =>
    withUser(options, async (user) => {
      await updatesFromRelease(user);
      write(user, 'projects/site/new.yaml', '# New');
      symlinkSync('new.yaml', user.installation.path('projects/site/notes.txt'));
      const folder = await ProjectFolder.named(user.app.extension, { key: '40e370b1', name: 'site' });
      await expect(folder.restore(1)).rejects.toThrow('notes.txt is a symbolic link');
      expect(read(user, 'projects/site/new.yaml')).toBe('# New');
    }),
);

const files = { 'App.yaml': '', 'app.yaml': '', 'pods-12:30.txt': '' };
const unportable = { key: '40e370b1', name: 'site', begun: 1, passed: 0, files };

test.each([
  ['win32', ['app.yaml', 'pods-12:30.txt']],
  ['darwin', ['app.yaml']],
  ['linux', []],
])('an import on %s skips %j', (platform, skipped) => {
  expect(readProject(unportable, platform)).toMatchObject({ skipped });
});

test('an import names the files that it skips, and writes the others', () =>
  withUser(options, async (user) => {
    const project = readProject(unportable, 'win32');
    if (typeof project === 'string') throw new Error(project);
    expect(await importProject(user.app.extension, project)).toContain(
      'Kubelab skipped app.yaml, pods-12:30.txt, because',
    );
    expect(read(user, 'projects/site/App.yaml')).toBe('');
  }));
