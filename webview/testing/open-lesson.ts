// Opens the lesson page in the simulated browser, and builds the pages that the extension sends to it.
import { vi } from 'vitest';
import { courseIndexOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { Lesson, LessonTask, TaskState } from '../../lab-cluster/index.ts';
import type { CourseEntry, FromPage, Page, RunningPage } from '../lesson/protocol.ts';
import { type Browser, openBrowser, pass } from './browser.ts';

export interface LessonPage extends Browser {
  show(page: Page): Promise<void>;
  /** The messages to the extension since the last call. */
  sent(): readonly FromPage[];
}

const messages: FromPage[] = [];
/** The script of the page runs once in a process, so all tests share its listener. */
let script:
  | Promise<{ readonly receive: (event: { data: Page }) => void; readonly first: readonly FromPage[] }>
  | undefined;

async function loadScript(): NonNullable<typeof script> {
  let receive = (_event: { data: Page }): void => undefined;
  vi.stubGlobal('acquireVsCodeApi', () => ({ postMessage: (message: FromPage) => messages.push(message) }));
  vi.stubGlobal('addEventListener', (_type: string, listener: typeof receive) => (receive = listener));
  await import('../lesson/main.ts');
  return { receive, first: messages.splice(0) };
}

/** The page shows another lesson at first, so that the first page of the test is a new one. */
export async function openLesson(): Promise<LessonPage & { readonly greeting: readonly FromPage[] }> {
  const browser = openBrowser();
  const { receive, first } = await (script ??= loadScript());
  const show = async (data: Page) => {
    receive({ data });
    await pass();
  };
  await show({ kind: 'broken', entry: { ...entry, id: 'lessons/other' }, problems: [] });
  browser.scrolls.length = 0;
  // The page of an earlier test may have sent more, for example when another test moved the focus.
  messages.length = 0;
  return { ...browser, show, sent: () => messages.splice(0), greeting: first };
}

export const entry: CourseEntry = {
  id: 'lessons/scaling',
  kind: 'lesson',
  number: 5,
  title: 'Scaling',
  chapter: 'Workloads',
  summary: 'More *pods*.',
  minutes: 10,
  exams: [],
  taskTitles: ['One', 'Two', 'Three', 'Four', 'Five'],
};

export const drillEntry: CourseEntry = {
  ...entry,
  id: 'drills/port',
  kind: 'drill',
  number: 12,
  title: 'Wrong port',
  exams: ['CKA', 'CKAD'],
};

export function stepOf(listed: CourseEntry): RunningPage['next'] {
  return courseIndexOf({ entries: [listed], tasks: [], paths: [] }).steps[0];
}

export function goal(title: string, points = 1, key = 'ready'): LessonTask['goals'][number] {
  return { title, points, check: { key } as LessonTask['goals'][number]['check'] };
}

export function task(part: Partial<LessonTask> = {}): LessonTask {
  const empty = {
    open: undefined,
    analogy: undefined,
    question: undefined,
    trace: undefined,
    goals: [],
    hints: [],
    solution: '',
  };
  return { title: 'Scale web', text: 'Add a pod.', explanation: '', ...empty, ...part };
}

export function progress(status: TaskState['status'], part: Partial<TaskState> = {}): TaskState {
  return { status, goals: [], hints: [], answer: undefined, outcome: '', trace: [], ...part };
}

export function lessonOf(tasks: readonly LessonTask[], part: Partial<Lesson> = {}): Lesson {
  const { project: _, ...head } = entry;
  return {
    ...head,
    revision: '',
    cluster: {},
    start: '',
    tasks,
    review: [],
    files: {},
    setup: {},
    images: {},
    ...part,
  };
}

/** The page shows the first task. The current one is the first that is not done or skipped. */
export function running(
  tasks: readonly (readonly [LessonTask, TaskState])[],
  part: Partial<RunningPage> = {},
): RunningPage {
  const states = tasks.map(([, state]) => state);
  const current = states.filter(({ status }) => status === 'done' || status === 'skipped').length;
  return {
    kind: 'running',
    attempt: 1,
    entry,
    lesson: lessonOf(tasks.map(([each]) => each)),
    state: { current, tasks: states, waitsForAnswer: false },
    shown: 0,
    taskCount: tasks.length,
    skipped: 0,
    drill: undefined,
    next: undefined,
    role: undefined,
    roleTitle: '',
    analogy: 'plain',
    notice: '',
    replaced: [],
    copies: [],
    whatIf: undefined,
    isBusy: false,
    ...part,
  };
}
