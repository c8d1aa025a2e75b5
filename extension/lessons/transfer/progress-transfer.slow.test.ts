// Tests that progress carries its work to another computer. Each hand-in is graded by a replay.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { sampleText } from '../../../lab-cluster/testing/sessions/earlier-release.node.ts';
import type { RunningPage } from '../../../webview/lesson/protocol.ts';
import { siteText, smallProject } from '../../test/small-project.ts';
import { handsIn, opens, sends } from '../../test/stand-in/homework.ts';
import { presses } from '../../test/stand-in/lesson-page.ts';
import {
  backupsOf,
  doesLesson,
  FULL_MARKS,
  options,
  paints,
  reinstalls,
  storedFilesOf,
  workFilesOf,
} from '../../test/stand-in/progress.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';

const pageOf = (user: User) => user.app.course.load().lesson.page as RunningPage;

function exportAfter(act: (user: User) => Promise<unknown>): Promise<string> {
  return withUser(options, async (user) => {
    await act(user);
    await user.runs('exportProgress', user.uri('out.json'));
    return user.read('out.json');
  });
}

async function imports(user: User, text: string): Promise<void> {
  await user.writes('in.json', text);
  await user.runs('importProgress', user.uri('in.json'));
}

function afterImport(text: string, act: (user: User) => Promise<unknown>): Promise<unknown> {
  return withUser(options, (user) => imports(user, text).then(() => act(user)));
}

/** Up to release 0.39.0, a progress file lacked these fields. */
function asOlderExport(text: string): string {
  return JSON.stringify({ ...JSON.parse(text), work: undefined, solutions: undefined, hasClass: undefined });
}

test('a finished lesson hands in with full marks, also after it is opened again, and also from an older export', async () => {
  const exported = await exportAfter((user) => doesLesson(user, 'blue', 'green', 'black'));
  for (const text of [exported, asOlderExport(exported)])
    await afterImport(text, async (user) => {
      expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
      await doesLesson(user);
      expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
    });
});

test('a half-finished lesson continues on the second computer, and a second import changes nothing', async () => {
  const exported = await exportAfter((user) => doesLesson(user, 'blue', 'green'));
  await afterImport(exported, async (user) => {
    expect(await handsIn(user, 'lesson/paint')).toMatchObject({
      score: '2 of 3 goals.',
      grade: { points: 2, notes: [] },
    });
    await doesLesson(user, 'black');
    const { progress } = user.app.course.load();
    const before = progress.learner;
    await imports(user, exported);
    expect(progress.learner).toEqual(before);
    expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
  });
});

const lessonFile = (user: User, name: string): string => path.join(lessonFolder(user), name);

function lessonFolder(user: User): string {
  return path.dirname(storedFilesOf(user).find((file) => file.endsWith(path.join('paint', 'paint.yaml'))) ?? '');
}

/** Finishes the first task, and then makes things that no solution makes. */
async function leavesOwnWork(user: User): Promise<void> {
  await doesLesson(user, 'blue');
  await user.types(
    'echo "# my note" >> paint.yaml; echo mine > extra.txt; rm notes.txt; echo TOKEN=$((6 * 7))x > .env',
  );
  await user.types('kubectl create namespace mine; kubectl create deployment web --image=nginx -n mine');
  await user.types('kubectl config set-context --current --namespace=mine');
  await user.waits(2);
}

async function expectOwnWork(user: User): Promise<void> {
  expect(readdirSync(lessonFolder(user)).sort()).toEqual(['extra.txt', 'paint.yaml']);
  expect(readFileSync(lessonFile(user, 'paint.yaml'), 'utf8')).toContain('# my note');
  await user.types('kubectl get deployment web -o jsonpath=ready={.status.readyReplicas}');
  expect(user.transcript).toContain('ready=1');
  await user.types('kubectl config set-context --current --namespace=default');
}

test.each([
  ['is running', async () => undefined],
  ['was left for another one', (user: User) => opens(user, '#/lesson/brush')],
])(
  'a lesson that %s continues elsewhere with its own files, objects and kubeconfig, and keeps its marks',
  async (_, leave) => {
    const exported = await exportAfter((user) => leavesOwnWork(user).then(() => leave(user)));
    expect([exported.includes('TOKEN=42x'), exported.length < 50_000]).toEqual([false, true]);
    await afterImport(exported, async (user) => {
      expect(user.transcript).toContain('Your unfinished lesson continues where you left it');
      await doesLesson(user);
      expect(pageOf(user)).toMatchObject({
        state: { current: 1 },
        replaced: [],
        notice: expect.stringContaining('Copy .env from'),
      });
      await user.reload();
      await doesLesson(user);
      await presses(user, { type: 'openTerminal' });
      await expectOwnWork(user);
      await paints(user, 'green', 'black');
      expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
    });
  },
);

test('an image, an archive or a copy that holds an unread hidden file stays behind, and the lesson names it', async () => {
  const exported = await exportAfter(async (user) => {
    await doesLesson(user, 'blue');
    await user.types('printf "FROM busybox\\nCOPY . .\\n" > Dockerfile; docker build -q -t clean .');
    await user.types('echo TOKEN=$((6 * 7))x > .env; docker build -q -t web .; docker save web | gzip > /tmp/web.tgz');
    await user.types('echo TOKEN=$((6 * 7))y > .env; cp .env /tmp/copy');
    await user.waits(12);
    expect(backupsOf(user).join()).not.toContain('TOKEN=42');
  });
  expect(exported).not.toContain('TOKEN=42');
  await afterImport(exported, async (user) => {
    await doesLesson(user);
    expect(pageOf(user).notice).toContain('create /tmp/copy, /tmp/web.tgz and the image web:latest again');
    await user.types('echo images=$(docker images --format {{.Repository}}).');
    expect(user.transcript).toContain('images=clean.');
  });
});

test('a milestone’s image with an unread hidden file is in no progress file, backup or hand-in', () =>
  withUser(options, async (user) => {
    await opens(user, '#/lesson/run');
    const files = { Dockerfile: 'FROM busybox\nCOPY . .\n', '.env': 'TOKEN=hunter2\n' };
    for (const [name, text] of Object.entries(files))
      writeFileSync(user.installation.path(`projects/site/${name}`), text);
    await presses(user, { type: 'openTerminal' });
    await user.types('docker build -q -t web .');
    await user.waits(12);
    await handsIn(user, 'lesson/run');
    await user.runs('exportProgress', user.uri('out.json'));
    expect(user.read('out.json')).toContain('the image web:latest');
    expect([user.read('work'), user.read('out.json'), ...backupsOf(user)].join()).not.toContain('hunter2');
    expect(user.read('work')).not.toContain('"unfinished"');
  }));

test('the backup brings back the files and objects of an unfinished lesson', () =>
  withUser(options, async (user) => {
    await leavesOwnWork(user);
    await user.waits(12);
    await reinstalls(user);
    await opens(user, '#/');
    await sends(user, { type: 'backup', choice: 'restore' });
    await doesLesson(user);
    await expectOwnWork(user);
  }));

const textsNamed = (user: User, name: string): readonly string[] =>
  storedFilesOf(user)
    .flatMap((file) => (file.endsWith(name) ? readFileSync(file, 'utf8') : []))
    .sort();

test('work that has got further elsewhere replaces the running lesson, and a file that was edited here gets a copy', async () => {
  const exported = await exportAfter((user) => doesLesson(user, 'blue'));
  const returned = await exportAfter(async (user) => {
    await imports(user, exported);
    await doesLesson(user, 'green');
    await user.types('echo home > notes.txt; echo home > .gitignore; kubectl create configmap from-home');
  });
  await withUser(options, async (user) => {
    await doesLesson(user, 'blue');
    await user.types('echo school > notes.txt; echo school > .gitignore');
    await imports(user, returned);
    await doesLesson(user);
    expect(pageOf(user)).toMatchObject({ state: { current: 2 }, replaced: ['notes.txt', '.gitignore'] });
    for (const name of ['notes.txt', '.gitignore']) expect(textsNamed(user, name)).toEqual(['home\n', 'school\n']);
    await user.types('kubectl get configmap from-home -o name');
    expect(user.transcript).toContain('configmap/from-home');
    await paints(user, 'black');
    expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
    await user.runs('resetLesson');
    expect(pageOf(user)).toMatchObject({ state: { current: 0 }, replaced: expect.arrayContaining(['notes.txt']) });
  });
});

test('older work at the same task replaces the lesson only if the learner agrees', async () => {
  const exported = await exportAfter(leavesOwnWork);
  await withUser(options, async (user) => {
    await user.waits(60);
    await doesLesson(user, 'blue');
    await user.types('echo newer > notes.txt');
    await imports(user, exported);
    expect(user.transcript).toContain('Continue “Paint” as it is in this file?');
    await doesLesson(user);
    expect(readFileSync(lessonFile(user, 'notes.txt'), 'utf8')).toBe('newer\n');
    await imports(user.answers('Use Imported Work'), exported);
    await doesLesson(user);
    await expectOwnWork(user);
    expect(pageOf(user).replaced).toEqual(['notes.txt']);
  });
});

test.each([
  ['keep it', [], 'configmap/later'],
  ['replace it', ['Use Imported Work'], 'configmaps "later" not found'],
])('a learner who has worked on after an import is asked about that work, and can %s', async (_, answers, output) => {
  const exported = await exportAfter((user) => doesLesson(user, 'blue'));
  await withUser(options, async (user) => {
    await user.waits(60);
    await doesLesson(user, 'blue');
    await imports(user.answers('Use Imported Work'), exported);
    await user.types('kubectl create configmap later > /dev/null');
    await doesLesson(user.answers(...answers));
    await doesLesson(user);
    expect(user.transcript.match(/Continue “Paint” with the work that you imported/g)).toHaveLength(1);
    await user.types('kubectl get configmap later -o name');
    expect(user.transcript).toContain(output);
  });
});

test('an unfinished drill continues with its objects, and its hints still cost points', async () => {
  const exported = await exportAfter(async (user) => {
    await opens(user, '#/drill/repair');
    await presses(user, { type: 'buyHint' });
    await user.types('kubectl create configmap brush');
  });
  await afterImport(exported, async (user) => {
    await opens(user, '#/drill/repair');
    await paints(user, 'blue');
    expect(await handsIn(user, 'drill/repair')).toMatchObject({
      score: '4 of 5 points.',
      hints: 1,
      grade: { points: 4, notes: [] },
    });
  });
});

test('if the work cannot be replayed, the learner gets their files, a new cluster and the reason', async () => {
  const file = JSON.parse(await exportAfter(leavesOwnWork)) as { work: { 'lesson/paint': [{ text: string }] } };
  const [work] = file.work['lesson/paint'];
  work.text = work.text.replace(/("to":\[\d+),\d+/, '$1,9000000000000');
  await afterImport(JSON.stringify(file), async (user) => {
    await doesLesson(user);
    expect(pageOf(user)).toMatchObject({
      state: { current: 1 },
      notice: expect.stringMatching(/couldn’t rebuild.*30 simulated days/),
    });
    expect(readFileSync(lessonFile(user, 'extra.txt'), 'utf8')).toBe('mine\n');
  });
});

test('a progress file cannot put a file outside the lesson’s folder', async () => {
  const exported = await exportAfter(leavesOwnWork);
  await withUser(
    { ...options, files: { 'in.json': exported.replace('"extra.txt"', '"../extra.txt"') } },
    async (user) => {
      await opens(user, '#/');
      const { notice } = await sends(user.answers(user.uri('in.json').fsPath), { type: 'importProgress' });
      expect(notice).toContain('work["lesson/paint"][0] is damaged');
    },
  );
});

test('after an older export, the page names the tasks to repeat, and the later task still counts', async () => {
  const exported = await exportAfter((user) => doesLesson(user, 'blue', 'green'));
  await afterImport(asOlderExport(exported), async (user) => {
    const repeat = { title: 'Please repeat tasks 1 and 2.', button: 'Start again at task 1', task: 0 };
    expect((await opens(user, '#/hand-in/lesson/paint')).handIn).toMatchObject({ summary: undefined, repeat });
    await doesLesson(user, 'black');
    expect((await opens(user, '#/hand-in/lesson/paint')).handIn).toMatchObject({
      summary: { score: '1 of 3 goals.' },
      repeat,
    });
    await sends(user, { type: 'repeatTasks', task: 0 });
    await paints(user, 'blue');
    expect((await opens(user, '#/hand-in/lesson/paint')).handIn?.repeat?.title).toBe('Please repeat task 2.');
    await doesLesson(user, 'green');
    expect((await opens(user, '#/hand-in/lesson/paint')).handIn?.repeat).toBeUndefined();
    expect(await handsIn(user, 'lesson/paint')).toMatchObject(FULL_MARKS);
  });
});

test('the export of release 0.39.0 hands in its finished steps, and names the tasks of its unfinished lesson', () =>
  withUser({ hasRealCourse: true, hasCluster: false }, async (user) => {
    await imports(user, sampleText('exported-progress.json.br', '0.39.0'));
    for (const step of ['lesson/volumes', 'drill/database-restarts', 'lesson/cafe-deployment']) {
      const { score, grade } = await handsIn(user, step);
      expect(score).toContain(`${grade?.maxPoints} of ${grade?.maxPoints} `);
      expect([grade?.points, grade?.claim]).toEqual([grade?.maxPoints, undefined]);
    }
    expect((await opens(user, '#/hand-in/lesson/deployments')).handIn?.repeat?.title).toBe(
      'Please repeat tasks 1 and 2.',
    );
  }));

test('an import into a profile with work of its own keeps the tasks of both computers, and the opened solutions', async () => {
  const exported = await exportAfter(async (user) => {
    await doesLesson(user, 'blue', 'green');
    await presses(user, { type: 'opened' });
  });
  await withUser(options, async (user) => {
    await opens(user, '#/lesson/brush');
    await user.types('kubectl create configmap brush');
    await doesLesson(user, 'blue');
    await imports(user, exported);
    expect(await handsIn(user, 'lesson/paint')).toMatchObject({ score: '2 of 3 goals.', grade: { points: 2 } });
    expect(await handsIn(user, 'lesson/brush')).toMatchObject({ score: '1 of 2 goals.', grade: { points: 1 } });
    await doesLesson(user, 'green', 'black');
    expect((await handsIn(user, 'lesson/paint')).grade).toMatchObject({
      points: 3,
      notes: ['Opened the solution of task 3.'],
    });
  });
});

test('a drill, an exam task and a mock exam keep their points, also if the drill is opened again', async () => {
  const exported = await exportAfter(async (user) => {
    await opens(user, '#/task/paint');
    await user.types('kubectl create configmap wall --from-literal=colour=red');
    await sends(user, { type: 'check' }, 'kubelab.exam');
    await user.runs('startExam', 'CKA', 42);
    await sends(user, { type: 'start', exam: 'CKA', seed: 42 }, 'kubelab.exam');
    await user.types('kubectl create configmap wall --from-literal=colour=red');
    await user.answers('End Exam').runs('endExam');
    await user.waits(1);
    await opens(user, '#/drill/repair');
    await presses(user, { type: 'buyHint' });
    await paints(user, 'blue');
    await user.types('kubectl create configmap brush');
    await user.waits(1);
  });
  for (const text of [exported, asOlderExport(exported)])
    await afterImport(text, async (user) => {
      const [task, exam] = user.app.course.load().progress.attempts.all;
      expect(await handsIn(user, task?.id ?? '')).toMatchObject({ grade: { points: 2, notes: [] } });
      expect(await handsIn(user, exam?.id ?? '')).toMatchObject({ score: '100 %.', grade: { points: 100 } });
      await opens(user, '#/drill/repair');
      expect(await handsIn(user, 'drill/repair')).toMatchObject({
        score: '4 of 5 points.',
        hints: 1,
        grade: { points: 4, notes: [] },
      });
    });
});

test('a hidden file that stays in an image is named, and is not called left out', async () => {
  const files = {
    Dockerfile: 'FROM busybox\nCOPY . .\nCMD ["node", "app.js"]\n',
    'app.js': "load('.env');\n",
    '.env': 'TOKEN=hunter2\n',
  };
  const image = 'registry.lab.example/public/site:1';
  await withUser(options, async (user) => {
    await opens(user, '#/lesson/run');
    for (const [name, text] of Object.entries(files))
      writeFileSync(user.installation.path(`projects/site/${name}`), text);
    await user.types(`docker build -q -t ${image} . && docker push -q ${image}`);
    await presses(user, { type: 'milestone', act: 'check' }, 2);
    const { handIn } = await opens(user, '#/hand-in/lesson/run');
    expect(handIn?.summary?.files).toMatchObject({ inImages: ['/.env'], leftOut: [] });
    await user.runs('exportProgress', user.uri('out.json'));
    expect(user.transcript).toContain('An image in it still contains /.env');
    expect(user.transcript).not.toContain('It leaves out');
  });
});

test('a milestone travels with its project, and neither file has the hidden files that nothing reads', async () => {
  const files = {
    'site.yaml': siteText('site'),
    'kustomization.yaml': 'resources: [site.yaml]\nsecretGenerator: [{ name: site, envs: [.site.env] }]\n',
    '.site.env': 'GREETING=hello\n',
    '.env': 'TOKEN=hunter2\n',
    '.gitignore': '.env\n',
  };
  const hasPassword = (text: string): boolean => text.includes('hunter2') || text.includes(btoa(files['.env']));
  const exported = await withUser(options, async (user) => {
    await opens(user, '#/lesson/run');
    for (const [name, text] of Object.entries(files))
      writeFileSync(user.installation.path(`projects/site/${name}`), text);
    await presses(user, { type: 'milestone', act: 'check' }, 2);
    expect(pageOf(user).state.current).toBe(1);
    expect(await handsIn(user, 'lesson/run')).toMatchObject({ grade: { points: 1, notes: [] } });
    const { handIn } = await opens(user, '#/hand-in/lesson/run');
    expect(handIn?.summary?.files).toMatchObject({ hidden: ['.site.env'], leftOut: ['.env', '.gitignore'] });
    await user.runs('exportProgress', user.uri('out.json'));
    expect(user.transcript).toContain('It leaves out site/.env, because hidden files can hold passwords.');
    expect([user.read('work'), user.read('out.json'), ...backupsOf(user)].map(hasPassword)).toEqual([
      false,
      false,
      false,
    ]);
    await imports(user, user.read('out.json'));
    expect(readFileSync(user.installation.path('projects/site/.env'), 'utf8')).toBe(files['.env']);
    expect(user.transcript).toContain('Your project site is in ~/projects/site.');
    return user.read('out.json');
  });
  await afterImport(exported, async (user) => {
    expect(readdirSync(user.installation.path('projects/site')).sort()).toEqual([
      '.gitignore',
      '.site.env',
      'kustomization.yaml',
      'site.yaml',
    ]);
    await opens(user, '#/lesson/run');
    expect(await handsIn(user, 'lesson/run')).toMatchObject({ score: '1 of 1 goal.', grade: { points: 1, notes: [] } });
    writeFileSync(user.installation.path('projects/site/site.yaml'), siteText('newer'));
    await opens(user, '#/');
    await imports(user, exported);
    await opens(user, '#/lesson/run');
    await presses(user, { type: 'lookAtFiles' }, 1);
    expect(pageOf(user).milestone?.copies).toHaveLength(1);
  });
});

const SCRIPTED = 'lesson/workspace/shop/run';
const teacherFiles = {
  'run/lesson.yaml': smallProject['lessons/run/lesson.yaml']
    .replace('rehearsal:', 'rehearsal:\n  apply: kubectl apply -f .site.yaml')
    .replace(/ +hints:.*\n/, ''),
  'run/files/site.yaml': '',
  'run/solution/site.yaml': siteText('site'),
};

async function doesTeachersLesson(user: User): Promise<void> {
  await user.waits(1);
  await opens(user, `#/${SCRIPTED}`);
  const files = { '.site.yaml': siteText('site'), '.env': 'TOKEN=hunter2', '.kubelab/config.yaml': '# my settings' };
  mkdirSync(user.installation.path('projects/site/.kubelab'));
  for (const [name, text] of Object.entries(files))
    writeFileSync(user.installation.path(`projects/site/${name}`), text);
  await presses(user, { type: 'milestone', act: 'check' }, 2);
  expect(pageOf(user).state.current).toBe(1);
  await doesLesson(user, 'blue');
}

async function exportWithoutLesson(user: User): Promise<string> {
  await user.reload(() => rmSync(user.uri('run').fsPath, { recursive: true }));
  await user.waits(2);
  await user.runs('exportProgress', user.uri('out.json'));
  return user.read('out.json');
}

test('the work of a teacher’s lesson keeps the hidden files that the lesson reads, also while its folder is closed', async () => {
  const texts = await withUser({ ...options, files: teacherFiles }, async (user) => {
    await doesTeachersLesson(user);
    return [await exportWithoutLesson(user), ...backupsOf(user)];
  });
  expect(texts.map((text) => text.includes('hunter2'))).toEqual([false, false]);
  for (const text of texts)
    await withUser({ ...options, files: teacherFiles }, async (user) => {
      await imports(user, text);
      expect(await handsIn(user, SCRIPTED)).toMatchObject({ grade: { points: 1, notes: [] } });
    });
});

test('work of release 0.39.0 whose lesson is closed keeps the settings file, and the export says what may be missing', () =>
  withUser({ ...options, files: teacherFiles }, async (user) => {
    await doesTeachersLesson(user);
    for (const file of workFilesOf(user))
      writeFileSync(file, readFileSync(file, 'utf8').replace(/"lessonFiles":\{.*?\},/g, ''));
    const exported = await exportWithoutLesson(user);
    expect([exported.includes('my settings'), exported.includes('hunter2')]).toEqual([true, false]);
    expect(user.transcript).toContain('Your work on run may lack hidden files');
  }));

test('the error of a failed import goes away after a successful one', async () => {
  const exported = await exportAfter((user) => doesLesson(user, 'blue'));
  const files = {
    'wrong.json': '{}',
    'damaged.json': exported.replace('\\"runs\\"', '\\"other\\"'),
    'right.json': exported,
  };
  await withUser({ ...options, files }, async (user) => {
    const loads = (name: string) => sends(user.answers(user.uri(name).fsPath), { type: 'importProgress' });
    await opens(user, '#/');
    expect((await loads('wrong.json')).notice).toContain('it is not a progress file');
    const afterDamaged = await loads('damaged.json');
    expect([afterDamaged.notice, afterDamaged.memory.records]).toEqual([
      expect.stringContaining('work["lesson/paint"][0] is damaged'),
      {},
    ]);
    expect(await loads('right.json')).toMatchObject({
      notice: null,
      memory: { records: { 'lessons/paint': { doneTasks: [0] } } },
    });
  });
});
