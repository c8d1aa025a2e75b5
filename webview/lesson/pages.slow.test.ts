// Tests the pages of the course: what each one shows, what its buttons send, and what happens to focus, scrolling and
// screen readers.
import { describe, expect, test, vi } from 'vitest';
import type { LessonTask, TaskState } from '../../lab-cluster/index.ts';
import { button, click, enter, find, fire, focused, pass, texts, textOf } from '../testing/browser.ts';
import {
  drillEntry,
  entry,
  goal,
  lessonOf,
  openLesson,
  progress,
  running,
  stepOf,
  task,
} from '../testing/open-lesson.ts';
import { Story } from '../testing/outline.ts';
import { announcement } from './announcement.ts';
import type { DrillState, Page, ReadingPage, RunningPage } from './protocol.ts';

/** The golden file has what is new on each page, and what each new button sends. The learner in `help` has no class. */
async function tell(name: string, pages: Readonly<Record<string, Page>>, selector = 'main>*'): Promise<void> {
  const lesson = await openLesson();
  const story = new Story();
  let known: readonly string[] = [];
  for (const [title, page] of Object.entries(pages)) {
    await lesson.show(Object.assign({ hasClass: name !== 'help' }, page));
    story.changes(title, selector);
    const buttons = [];
    for (const each of [...document.querySelectorAll('button')].filter((found) => found.closest('form') === null)) {
      await click(each);
      buttons.push(
        `${textOf(each) || each.className} → ${lesson
          .sent()
          .map((message) => Object.values(message).join(' '))
          .join(', ')}`,
      );
    }
    const added = buttons.filter((line) => !known.includes(line));
    if (added.length > 0) story.add('its new buttons send', added);
    known = buttons;
  }
  await story.matches(import.meta.dirname, name);
}

const question = {
  ask: 'Who adds the pod?',
  choices: [
    { text: 'kubectl', isRight: false, why: 'It only asks.' },
    { text: 'A controller', isRight: true, why: 'It counts pods.' },
  ],
  pauses: false,
  outcome: '',
};
const hint = (say: string, when?: LessonTask['hints'][number]['when']) => ({ say, when, mistake: undefined });
const state = (isMet: boolean, part: Partial<TaskState['goals'][number]> = {}) => ({
  isMet,
  found: '',
  isLost: false,
  ...part,
});
const look = 'Then **Apply** it.\n\n```sh\nkubectl get pods\n```';
const full = task({
  text: look,
  open: 'web.yaml',
  question,
  goals: [goal('web has 4 pods')],
  hints: [hint('Edit replicas.'), hint('It is a typo.', goal('').check)],
  solution: 'kubectl scale --replicas=4',
  explanation: 'The ReplicaSet made it.',
});
const trace = [
  { text: 'You applied', span: 1 },
  { text: 'A pod began', span: 2 },
];
const role = { role: { plain: 'It counts.' }, roleTitle: 'ReplicaSet' };
const one = (own: LessonTask, taskState: TaskState, part: Partial<RunningPage> = {}) =>
  running([[own, taskState]], part);

test('the page tells the extension once that it is ready', async () => {
  expect((await openLesson()).greeting).toEqual([{ type: 'ready' }]);
});

describe('without a cluster', () => {
  test('the page leads to Home, or says why the lesson does not run', async () => {
    await tell('start', {
      'no lesson': { kind: 'start' },
      starting: { kind: 'starting', entry: { ...drillEntry, exams: [] } },
      broken: { kind: 'broken', entry, problems: ['lesson.yaml: no tasks'] },
    });
  });

  const record = { isFinished: false, task: 0, doneTasks: [] };
  const lesson = lessonOf([full, task({ title: 'Look' })], { review: ['Pods come from controllers.'] });
  const reading: ReadingPage = { kind: 'reading', entry, lesson, record, hasClock: false, running: undefined };
  const drill = {
    ...reading,
    entry: drillEntry,
    lesson: { ...lesson, kind: 'drill' as const, tasks: [task({ solution: 'fix' })] },
  };

  test('a lesson has an overview, and its whole text once it is finished', async () => {
    await tell('reading', {
      new: reading,
      'begun, in the workspace, while another one runs': {
        ...reading,
        entry: { ...entry, number: 0, chapter: '' },
        record: { ...record, task: 1 },
        running: 'Services',
      },
      finished: { ...reading, record: { ...record, isFinished: true, task: 2 } },
      'a drill': drill,
      'a finished drill': { ...drill, record: { ...record, isFinished: true, score: { points: 0, maxPoints: 1 } } },
    });
  });

  test('a drill has a choice of a clock', async () => {
    const page = await openLesson();
    await page.show({ ...drill, hasClock: true });
    expect(find<HTMLInputElement>('input').checked).toBe(true);
    find<HTMLInputElement>('input').checked = false;
    await fire('input', 'change');
    expect(page.sent()).toEqual([{ type: 'clock', isOn: false }]);
  });
});

describe('a running lesson', () => {
  test('asks the question of a task before it shows goals, commands and the solution', async () => {
    const goals = [state(false, { found: 'spec.replicas is 3' })];
    await tell('current-task', {
      'before the answer': one(full, progress('current', { hints: [0] })),
      'after a wrong answer': one(full, progress('current', { answer: 0, goals, hints: [1, 0] }), role),
      'after the right one, with a goal that is lost': one(
        full,
        progress('current', { answer: 1, goals: [state(false, { isLost: true })] }),
      ),
      'a plain task, with a notice': one(task({ open: 'notes.txt', text: 'Apply it.' }), progress('current'), {
        notice: 'Undone.',
        replaced: ['web.yaml'],
        copies: ['mine.yaml', 'web.yaml'],
      }),
      'a file that is only to read': one(task({ open: 'web.yml' }), progress('current')),
    });
  });

  test('shows what came of a finished task, and offers to jump to a later one', async () => {
    const two = (first: LessonTask, taskState: TaskState, part: Partial<RunningPage> = {}) =>
      running(
        [
          [first, taskState],
          [task({ title: 'Second' }), progress('current')],
          [task({ title: 'Third' }), progress('ahead')],
        ],
        part,
      );
    const done = progress('done', { answer: 1, goals: [state(true, { found: 'all' })] });
    const paused = two({ ...full, question: { ...question, pauses: true } }, done);
    const tried = (outcome: string) =>
      two({ ...full, question: { ...question, outcome } }, { ...done, outcome: 'pod deleted' });
    await tell('other-tasks', {
      done: two(full, { ...done, trace }, role),
      'before a question that pauses the cluster': { ...paused, state: { ...paused.state, waitsForAnswer: true } },
      'the lesson tried the case with commands': tried('# wait\nkubectl delete pod web\nsleep 5\nkubectl get pods'),
      'the same with a loop': tried('kubectl get pods\nfor i in 1 2; do echo $i; done'),
      'a question without goals': two({ ...full, goals: [], solution: '' }, done),
      'skipped, with looking as a goal': two(
        { ...full, goals: [goal('a'), goal('Look', 1, 'printed')] },
        progress('skipped'),
      ),
      'with a request as a goal': two(
        { ...full, question: undefined, goals: [goal('Ask', 1, 'requested')] },
        progress('skipped'),
      ),
      ahead: two(full, done, { shown: 2 }),
    });
  });

  test('ends with the result and the next lesson', async () => {
    const tasks = [
      [task({ title: 'First' }), progress('done')],
      [full, progress('done', { trace })],
    ] as const;
    const end = running(tasks, { shown: 2, next: stepOf(drillEntry), ...role });
    await tell('end', {
      'the last task': { ...end, shown: 1, state: { ...end.state, current: 3, waitsForAnswer: true } },
      passed: { ...end, lesson: { ...end.lesson, review: ['Controllers act.'] } },
      'with a skipped task, as the last lesson': { ...end, skipped: 1, next: undefined },
      'a lesson without tasks': running([]),
    });
  });

  test('opens with its problem, helps after a mistake, and ends with an optional task and the docs', async () => {
    const plain = { ...full, question: undefined, open: undefined, text: '' };
    const docs = { title: 'Pods', url: 'https://kubernetes.io/docs/pods/' };
    const lesson = lessonOf([plain, task({ title: 'More', isOptional: true })], {
      problem: 'One pod is too few.',
      docs,
    });
    const goals = [state(false, { found: 'It has 3.', miss: { about: 'spec.replicas', wanted: '4', actual: '3' } })];
    const begun = one(plain, progress('current', { goals, hints: [1, 0] }), { lesson });
    const lost = (canUndo: boolean) => ({
      ...begun,
      state: { ...begun.state, loss: { text: 'web was deleted.', canUndo } },
    });
    await tell('help', {
      begun,
      'after a known mistake': { ...begun, unfoldedHint: 1 },
      'after a deletion': lost(true),
      'without a history': lost(false),
      passed: one(plain, progress('done'), { lesson, shown: 2, next: stepOf(entry) }),
    });
  });

  test('shows the facts of a question, then the task, and only then the verdict and the fold for the exam', async () => {
    const page = await openLesson();
    const asking = {
      ...full,
      text: 'The repair',
      exam: 'A flag',
      question: full.question && { ...full.question, given: 'The facts' },
    };
    const shownAt = async (taskState: TaskState): Promise<readonly string[]> => {
      await page.show(one(asking, taskState, role));
      return ['The facts', 'The repair', 'Analogy', 'Not quite', 'For the exam'].filter((words) =>
        find('main').textContent.includes(words),
      );
    };
    expect(await shownAt(progress('current'))).toEqual(['The facts']);
    expect(await shownAt(progress('current', { answer: 0 }))).toEqual(['The facts', 'The repair', 'Analogy']);
    expect(await shownAt(progress('done', { answer: 0 }))).toHaveLength(5);
  });

  test('sends the chosen answer, an analogy and the commands of "Try on a copy"', async () => {
    const page = await openLesson();
    await page.show(one(full, progress('current'), role));
    find<HTMLInputElement>('input[value="1"]').checked = true;
    expect(await fire('form', 'submit')).toBe(true);
    await page.show(one(full, progress('current', { answer: 1 }), role));
    await enter('select', 'office');
    await click('.text p');
    for (const script of [' ', 'kubectl get nodes']) {
      await enter('textarea', script);
      expect(await fire('form', 'submit')).toBe(true);
    }
    expect(page.sent()).toEqual([
      { type: 'answer', choice: 1 },
      { type: 'analogy', analogy: 'office' },
      { type: 'whatIf', script: 'kubectl delete pods --all' },
      { type: 'whatIf', script: 'kubectl get nodes' },
    ]);
  });

  test('shows what commands would do to a copy of the cluster, and at most 30 changes', async () => {
    const change = (name: string, kind: 'created' | 'changed' | 'deleted', words = '') => ({
      object: `pods/shop/${name}`,
      change: kind,
      state: words,
    });
    const changes = [change('a', 'created', 'Running'), change('b', 'deleted'), change('c', 'created')];
    const tried = (list: typeof changes, output = '') =>
      one(task({ goals: [goal('web runs')] }), progress('current'), {
        whatIf: { output, changes: list, goals: [state(false, { found: 'no pods' })] },
      });
    const page = await openLesson();
    const story = new Story();
    await page.show(tried(changes, 'pod deleted'));
    story.show('three changes', '.what-if');
    await page.show(running([], { whatIf: { output: ' ', changes: [], goals: [] } }));
    story.show('none, after the last task', '.what-if');
    await story.matches(import.meta.dirname, 'what-if');
    const ends = [];
    for (const length of [30, 32]) {
      await page.show(tried(Array.from({ length }, (_, index) => change(`p${index + 1}`, 'changed'))));
      ends.push(texts('.what-if .review li').slice(29));
    }
    expect(ends).toEqual([['pods/p30 changed'], ['pods/p30 changed', 'and 2 more']]);
  });
});

function drillPage(
  drill: Partial<DrillState>,
  taskState: Partial<TaskState> = {},
  part: Partial<RunningPage> = {},
  own: Partial<LessonTask> = {},
): RunningPage {
  const goals = [goal('web answers', 3), goal('It has a name', 1), goal('Keep the Service', 0)];
  const states = [state(true), state(false, { found: 'no name' }), state(false, { found: 'maybe', isDoubted: true })];
  const begun = { score: { points: 3, maxPoints: 4 }, hints: [], leftMs: undefined, end: undefined };
  const repair = { ...full, text: 'Repair web.', question: undefined, open: undefined, goals, ...own };
  return one(repair, progress('current', { goals: states, hints: [0, 1], ...taskState }), {
    entry: drillEntry,
    drill: { ...begun, ...drill },
    ...part,
  });
}

describe('a drill', () => {
  test('has points, hints that cost points, a clock, and a post-mortem', async () => {
    const reviewed = drillPage({ end: 'time is up', hints: [0] }, { trace }, { next: stepOf(entry) });
    await tell('drill', {
      begun: drillPage({}),
      'with a hint, a clock and a question': drillPage(
        { hints: [1], leftMs: 65_000 },
        {},
        {},
        { question, open: 'web.yaml' },
      ),
      'with all hints and the answer': drillPage({ hints: [1, 0] }, { answer: 1 }, {}, { question }),
      solved: drillPage({ end: 'solved' }, {}, { next: stepOf({ ...drillEntry, id: 'drills/next', title: 'DNS' }) }),
      'solved, as the last one': drillPage({ end: 'solved' }),
      'out of time': { ...reviewed, lesson: { ...reviewed.lesson, review: ['The port was 81.'] } },
      'given up, without an explanation': drillPage({ end: 'given up' }, {}, {}, { explanation: '' }),
      'without a task': { ...drillPage({}), state: { current: 0, tasks: [], waitsForAnswer: false } },
    });
  });

  test('counts its time down to zero, and stops with the clock', async () => {
    const page = await openLesson();
    await pass(10_000);
    await page.show(drillPage({ leftMs: 61_000 }));
    const seen = [];
    for (const ms of [900, 100, 1000, 70_000]) {
      await pass(ms);
      seen.push(...texts('.clock'));
    }
    expect([seen, vi.getTimerCount()]).toEqual([['1:01', '1:00', '0:59', '0:00'], 1]);
    await page.show(drillPage({}));
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('when the page changes', () => {
  const plain = (part: Partial<RunningPage> = {}, status: TaskState['status'] = 'current') =>
    one(task({ solution: 'fix' }), progress(status), part);

  test('it scrolls to the top for a new page or notice, and to the result of "Try on a copy" and to a fold that opens', async () => {
    const page = await openLesson();
    const whatIf = { output: '', changes: [], goals: [] };
    const parts = [
      {},
      {},
      { notice: 'Undone.' },
      { notice: 'Undone.' },
      {},
      { whatIf },
      { whatIf: { ...whatIf } },
      {},
      { attempt: 2 },
    ];
    const scrolls = [];
    for (const part of parts) {
      await page.show(plain(part));
      scrolls.push(page.scrolls.splice(0).join());
    }
    expect(scrolls).toEqual(['top', '', 'top', '', '', 'No object would change.', '', '', 'top']);
    await fire('details', 'toggle');
    find<HTMLDetailsElement>('details').open = true;
    await page.show(plain({ attempt: 2 }));
    expect([page.scrolls, find<HTMLDetailsElement>('details').open]).toEqual([['Solutionfix'], true]);
  });

  test.each<[string, number, TaskState['status'], readonly string[]]>([
    ['a wrong answer', 0, 'current', ['Who adds the pod?Your prediction']],
    ['a right answer', 1, 'current', ['Who adds the pod?Your prediction']],
    ['a wrong answer to a task whose goals are met', 0, 'done', ['Not quite']],
  ])('it scrolls once to the reply to %s', async (_, answer, status, expected) => {
    const page = await openLesson();
    await page.show(one(full, progress('current')));
    page.scrolls.length = 0;
    for (const isBusy of [true, false]) await page.show(one(full, progress(status, { answer }), { isBusy }));
    expect(page.scrolls.map((text) => text.split(':')[0])).toEqual(expected);
  });

  test('the focus goes to the heading of a new page, or to the main button if its element is gone', async () => {
    const page = await openLesson();
    const hasFocus = vi.spyOn(document, 'hasFocus').mockReturnValue(true);
    const scrolled = vi.spyOn(HTMLElement.prototype, 'focus');
    await page.show(plain({}, 'done'));
    const seen = [focused()];
    await page.show(plain());
    button('Skip task').focus();
    for (const next of [plain({ isBusy: true }), plain({}, 'done')]) {
      await page.show(next);
      seen.push(focused());
    }
    hasFocus.mockReturnValue(false);
    await page.show(plain({ attempt: 2 }));
    expect([...seen, focused()]).toEqual(['Scale web', 'Skip task', 'Show the result', 'nothing']);
    expect(scrolled.mock.calls).toEqual([[{ preventScroll: true }], [], [{ preventScroll: false }]]);
  });

  test('it says whether it is busy, and keeps the last announcement until the next page', async () => {
    const page = await openLesson();
    const start = { kind: 'start' } as const;
    const seen = [];
    for (const next of [
      start,
      { kind: 'starting', entry } as const,
      plain({ isBusy: true }),
      plain({ notice: 'Undone.' }),
      plain(),
    ]) {
      await page.show(next);
      seen.push(
        [find('main').className, find('main').getAttribute('aria-busy'), ...texts('body>[role=status]')].join(' | '),
      );
    }
    expect(seen).toEqual([
      'page | false | ',
      'page | true | The cluster is starting.',
      'page | true | ',
      'page | false | Undone.',
      'page | false | Undone.',
    ]);
  });

  const at = (first: TaskState, part: Partial<RunningPage> = {}) =>
    running(
      [
        [{ ...full, goals: [goal('One'), goal('Two'), goal('Three')] }, first],
        [task(), progress(first.status === 'current' ? 'ahead' : 'current')],
      ],
      part,
    );
  const open = progress('current', { goals: [state(true), state(false), state(false)] });
  const met = { ...open, goals: [state(true), state(true), state(true)] };

  test.each<[string | undefined, Page | undefined, Page]>([
    [undefined, undefined, at(met)],
    [undefined, at(open), at(open)],
    [undefined, at(open), at(met, { attempt: 2 })],
    [undefined, at(open, { notice: 'Undone.' }), at(open)],
    [undefined, at(open, { notice: 'Undone.' }), at(open, { notice: 'Undone.' })],
    [undefined, at({ ...open, answer: 1 }), at({ ...open, answer: 1 })],
    [undefined, plain({}, 'done'), plain({}, 'done')],
    [undefined, drillPage({ end: 'solved' }), drillPage({ end: 'solved' })],
    [undefined, drillPage({ hints: [0] }), drillPage({ hints: [0] })],
    ['Goal met: Two. Three', at(open), at(met)],
    ['We’ve noted your prediction. Now let’s see what happens.', at(open), at({ ...open, answer: 1 })],
    ['Right. It counts pods. Task 1 done.', at({ ...open, answer: 1 }), at({ ...met, status: 'done', answer: 1 })],
    ['Not quite. It only asks. Task 1 done.', at(open), at({ ...met, status: 'done', answer: 0 })],
    ['Task 1 skipped.', at(open), at(progress('skipped'))],
    ['Lesson passed', plain(), plain({}, 'done')],
    ['It is a typo.', drillPage({ hints: [0] }), drillPage({ hints: [0, 1] })],
    ['Time is up: 3 of 4 points', drillPage({}), drillPage({ end: 'time is up' })],
  ])('screen readers hear %s (case %#)', (expected, before, now) => {
    expect(announcement(before, now)).toBe(expected);
  });
});

test('each request for a hint unfolds one more, and never the solution', async () => {
  const lesson = await openLesson();
  const counts = [];
  for (const hintRequests of [0, 1, 1, 2, 3]) {
    await lesson.show(
      running([[{ ...full, question: undefined }, progress('current', { hints: [1, 0] })]], { hintRequests }),
    );
    counts.push(document.querySelectorAll('details[open]').length);
  }
  expect(counts).toEqual([0, 1, 1, 2, 2]);
});

test('a solution shows its comments, its commands and the changed words of a diff, all as text', async () => {
  const solution = "# Look <b>first</b>.\nvi a <<'DIFF'\n probe:\n-path: /old\n+path: <new>\nDIFF\n";
  await (await openLesson()).show(one(task({ solution }), progress('current')));
  const shown = ['p', 'code', 'del', 'ins', 'b'].map((tag) => texts(`.solution ${tag}`));
  expect(shown).toEqual([['Look <b>first</b>.'], ['vi a'], ['path: /old'], ['path: <new>'], ['/old', '<new>']]);
});

test.each([
  [undefined, 'Task 2, ahead'],
  [0, 'Task 2, ahead: Repair it'],
])('with the answer %s, the progress bar says "%s"', async (answer, label) => {
  const lesson = await openLesson();
  await lesson.show(
    running([
      [full, progress('current', { answer })],
      [task({ title: 'Repair it' }), progress('ahead')],
    ]),
  );
  expect(find('.segments .ahead').getAttribute('title')).toBe(label);
});

test.each([
  [undefined, 'Task 2', false],
  [0, 'Repair it', true],
])('with the answer %s, a later task has the heading "%s", and offers the jump', async (answer, title, hasText) => {
  const lesson = await openLesson();
  const later = task({ title: 'Repair it', text: 'Raise the limit.' });
  await lesson.show(
    running(
      [
        [full, progress('current', { answer })],
        [later, progress('ahead')],
      ],
      { shown: 1 },
    ),
  );
  expect([texts('h1'), find('main').textContent.includes(later.text)]).toEqual([[title], hasText]);
  await click(button('Jump to this task'));
  expect(lesson.sent()).toEqual([{ type: 'start', id: entry.id, task: 1 }]);
});

test.each([
  ['lesson/scaling', undefined, 'your own cluster', 'Reset lesson', 1],
  ['answer/ports', '“Services”', '“Services”', 'Start again', 0],
])(
  'in the example of %s, Leave says that it ends, and a reset returns to its task',
  async (subject, interrupted, place, reset, first) => {
    const lesson = await openLesson();
    await lesson.show(
      one(task(), progress('current'), { entry: { ...entry, example: { subject, task: first, interrupted } } }),
    );
    expect(find('.top button').getAttribute('title')).toBe(`End the example, and return to ${place}.`);
    await click(button(reset));
    expect(lesson.sent()).toEqual([{ type: 'start', id: entry.id, task: first }]);
  },
);
