// Tests the course as a learner takes it: the page, the Lessons view, the layout of the window, and the saved progress.
import { expect } from 'vitest';
import { configMapText } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { presses, seesPage, seesStrip } from '../test/stand-in/lesson-page.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { callFromPage } from '../test/stand-in/cluster-page.ts';

// The cluster starts while the window is arranged, and the disk decides which is first.
const scenario = scenariosIn(import.meta.dirname, /^ {2}context: kubelab\.(?:active|starting|paused) .*\n/gm);
const options = { course: smallCourse, hasCluster: false, files: { 'own.yaml': configMapText('own') } };
const patch = (colour: string): string => `kubectl patch configmap paint -p '{"data":{"colour":"${colour}"}}'`;

async function starts(user: User, id: string, task = 0): Promise<void> {
  await user.runs('openLesson', id);
  await presses(user, { type: 'start', id, task }, 1);
}

async function solves(user: User, line: string): Promise<void> {
  await user.types(line);
  await user.waits(2);
  seesPage(user);
}

const progress = (lessons: object): string => JSON.stringify({ format: 'kubelab-progress', version: 1, lessons });
const files = {
  'begun.json': progress({ 'lessons/brush': { isFinished: false, task: 1, doneTasks: [0] } }),
  'done.json': progress({
    'lessons/paint': { isFinished: true, task: 0, doneTasks: [0] },
    'drills/repair': { isFinished: true, task: 0, doneTasks: [0], score: { points: 4, maxPoints: 5 } },
  }),
  'paint.json': progress({ 'lessons/paint': { isFinished: true, task: 0, doneTasks: [0, 1, 2] } }),
  'other.json': 'no JSON',
};

scenario(
  'reading',
  'lessons are read without a cluster, and progress moves between computers',
  { ...options, files, hasSamples: true },
  async (user) => {
    await user.does('restores the page of an earlier window twice', async () => {
      await user.window.panels.restore('kubelab.lesson');
      await user.window.panels.restore('kubelab.lesson');
    });
    seesPage(user);
    const panel = user.window.panels.find('kubelab.lesson');
    user.sees('panel', panel?.webview.options, Object.values(panel?.iconPath ?? {}).map(String));
    for (const command of ['reportLesson', 'resetLesson', 'skipTask', 'undoInLesson']) await user.runs(command);
    await user.showsTree('lessons');
    user.seesTree('lessons');
    const { tooltip, accessibilityInformation } = user.tree('lessons').row('Paint').item;
    user.sees('row', tooltip, accessibilityInformation, user.tree('lessons').row('Tools').item.tooltip);
    await user.clicksRow('lessons', 'Paint');
    seesPage(user);
    await presses(user, { type: 'clock', isOn: true });
    await user.runs('reportLesson');
    user.seesText();
    await user.closesTab();
    await presses(user, { type: 'open' });
    await presses(user, { type: 'start', id: 'lessons/unknown', task: 0 });
    await user.runs('openLessonText', 'drills/repair');
    seesPage(user);
    await user.runs('openLessonText', 7);
    await user.runs('importProgress');
    await user.runs('importProgress', user.uri('other.json'));
    await user.answers(user.uri('begun.json').fsPath).runs('importProgress', 'not a file');
    seesPage(user);
    await user.runs('importProgress', user.uri('done.json'));
    for (const group of ['Drills', 'Trouble']) await user.expands('lessons', group);
    await user.does('opens Basics', () => user.tree('lessons').setOpen(user.tree('lessons').row('Basics'), true));
    user.seesTree('lessons');
    await user.runs('exportProgress');
    await user.runs('exportProgress', user.uri('out.json'));
    user.sees('file', JSON.parse(user.read('out.json')));
    expect(user.globalState.get('synced')).toEqual(['kubelab.course.progress.v1']);
    user.globalState.set('kubelab.course.progress.v1', 'damaged in another window');
    for (const focused of [false, true]) {
      await user.does(`gives the window the focus: ${focused}`, () => user.window.focusChanges.fire({ focused }));
      seesPage(user);
    }
    await presses(user, { type: 'go', route: '#/playground' });
    expect(user.app.lab.state).toBeNull();
  },
);

scenario('lesson', 'a learner solves a lesson with the editor, the terminal and a question', options, async (user) => {
  await user.showsTree('lessons');
  await starts(user, 'lessons/paint');
  user.seesTabs();
  user.seesTree('lessons');
  seesStrip(user);
  await presses(user, { type: 'analogy', analogy: 'port' });
  await presses(user, { type: 'undo' });
  await presses(user, { type: 'whatIf', script: patch('blue') }, 1);
  await presses(user, { type: 'openFile', file: '../outside.yaml' });
  await presses(user, { type: 'openFile', file: 'paint.yaml' });
  await user.replaces('red', 'blue');
  await presses(user, { type: 'applyFile', file: 'paint.yaml' }, 2);
  expect(user.editor.document.isDirty).toBe(false);
  user.seesTree('lessons', 'Paint');
  seesStrip(user);
  await presses(user, { type: 'showStep', task: 0, step: 0 });
  await presses(user, { type: 'showStep', task: 1, step: 0 });
  await user.runs('undoInLesson');
  seesPage(user);
  await presses(user, { type: 'run', script: 'kubectl apply -f paint.yaml' }, 2);
  await presses(user, { type: 'showTask', task: 9 });
  await user.runs('openLesson', 'lessons/paint', 1);
  await user.types('false');
  await solves(user, patch('green'));
  await user.runs('openLesson', 'lessons/brush');
  seesPage(user);
  seesStrip(user);
  await user.closesTab('Lesson');
  await user.does('answers in the cluster view', () => callFromPage(user, { type: 'answerLesson', choice: 1 }));
  seesPage(user);
  user.seesTabs();
  await user.runs('reportLesson');
  user.seesText();
  await user.closesTab('Lesson');
  await solves(user, patch('black'));
  seesStrip(user);
  await user.clicks('Show Result');
  seesPage(user);
  user.seesTree('lessons');
  await presses(user, { type: 'start', id: 'lessons/brush', task: 0 }, 1);
  user.seesTabs();
  await user.runs('stop');
  seesPage(user);
});

scenario(
  'layout',
  'the terminal gets the width of a closed editor, and the user gets the own layout back',
  { ...options, files: { ...options.files, 'more.yaml': configMapText('more') } },
  async (user) => {
    const { tabs } = user.window;
    await user.quietly(async () => {
      await user.does('opens two files', async () => {
        await tabs.window.showTextDocument(user.uri('own.yaml'), { preview: false });
        await tabs.window.showTextDocument(user.uri('more.yaml'), { viewColumn: 2, preview: false });
      });
      tabs.grid.widthPx = 840;
      await starts(user, 'drills/repair');
    });
    const inDrill = tabs.grid.layout;
    user.seesTabs();
    await user.quietly(() => user.types('vi notes.txt'));
    user.seesTabs();
    await user.closesTab('notes.txt');
    expect(tabs.grid.layout).toEqual(inDrill);
    await user.quietly(() => presses(user, { type: 'giveUp' }));
    await user.does('leaves', () => user.window.panels.find('kubelab.lesson')?.fromPage.fire({ type: 'leave' }));
    expect(tabs.lines).toEqual([
      'column 1*: own.yaml*',
      'column 2: more.yaml*',
      '{"orientation":0,"groups":[{"size":420},{"size":420}]}',
    ]);
  },
);

scenario(
  'skip-and-reset',
  'a skip and a reset keep a copy of the edits, and ask before they drop own objects',
  options,
  async (user) => {
    await user.quietly(() => starts(user, 'lessons/paint'));
    await presses(user, { type: 'openFile', file: 'paint.yaml' });
    await user.replaces('red', 'pink');
    await user.runs('skipTask');
    seesPage(user);
    await presses(user, { type: 'openFile', file: 'paint.yaml' });
    user.seesText(/colour/);
    await presses(user, { type: 'openReplaced', file: 'notes.txt' });
    await presses(user, { type: 'openReplaced', file: 'paint.yaml' });
    user.seesDiff(/colour/);
    await user.types('echo mine > extra.txt');
    await user.answers('Apply Here').runs('applyFile', user.uri('own.yaml'));
    await user.runs('skipTask');
    await user.runs('resetLesson');
    await user.answers('Replace Cluster').runs('resetLesson');
    seesPage(user);
    await presses(user, { type: 'openReplaced', file: 'extra.txt' });
    user.seesText();
    await user.runs('openLesson', 'lessons/brush');
    await presses(user, { type: 'start', id: 'lessons/brush', task: 7 }, 1);
    await solves(user, 'kubectl create configmap brush');
    await user.runs('skipTask');
    seesPage(user);
  },
);

scenario(
  'continue',
  'a lesson continues after a reload, and leaves the own cluster of the user alone',
  { ...options, hasCluster: true },
  async (user) => {
    await user.has(configMapText('own'), 0.1);
    user.window.tabs.grid.widthPx = 690;
    await starts(user, 'lessons/paint');
    user.seesTabs();
    await solves(user, patch('blue'));
    await user.reload();
    await user.runs('openLesson');
    seesPage(user);
    await user.runs('stop');
    await user.quietly(() => user.runs('start'));
    expect(await user.get('/api/v1/namespaces/default/configmaps/own')).toMatchObject({ kind: 'ConfigMap' });
    await presses(user, { type: 'start', id: 'lessons/paint', task: 2 }, 1);
    await user.runs('openKubelabTerminal', user.uri(''));
    await user.types('true');
    await user.runs('resetLesson');
  },
);

scenario(
  'drill',
  'a drill counts points, hints and time, and hides the causes',
  { ...options, files },
  async (user) => {
    await user.quietly(() => user.runs('importProgress', user.uri('paint.json')));
    await starts(user, 'drills/repair');
    await presses(user, { type: 'buyHint' });
    await presses(user, { type: 'skip' });
    await presses(user, { type: 'clock', isOn: true }, 5);
    await presses(user, { type: 'clock', isOn: false }, 5);
    await solves(user, patch('blue'));
    seesStrip(user);
    await presses(user, { type: 'clock', isOn: true });
    await user.reload();
    await user.runs('openClusterView');
    await user.call('pause', null);
    await user.waits(60);
    seesStrip(user);
    await user.clicks('Show Result');
    seesPage(user);
    await user.runs('resetLesson');
    await presses(user, { type: 'giveUp' });
    await user.does('drags the edge of the page', () =>
      user.window.commands.executeCommand('vscode.setEditorLayout', {
        orientation: 0,
        groups: [{ size: 229 }, { size: 1271, groups: [{}, {}] }],
      }),
    );
    await user.runs('resetLesson');
    await user.closesTab('Drill');
    await solves(user, `${patch('blue')}; kubectl create configmap brush`);
    await user.clicks('Start Next Step');
    await user.waits(1);
    seesPage(user);
    user.seesTabs();
    user.sees('progress', user.globalState.get('kubelab.course.progress.v1'));
  },
);
