// A learner's actions, each with its effect on a model, and the comparison of that model with the screen.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { RELEASE } from '../../../lab-cluster/base/release.ts';
import type { Screen, View } from './screen.ts';

/** A terminal with its cluster. */
export interface Desk {
  readonly prompt: string;
  /** Each is a ConfigMap, and a line of the file that is named after the first one. */
  readonly notes: string[];
  /** What the page beside the terminal shows. */
  page?: readonly [view: View, css: string, text: string];
}

/** Plain data, so that a sample of stored data can keep it. */
export interface Model {
  readonly steps: Record<string, 'done' | 'missed'>;
  readonly playground: Desk;
  /** The MD5 sums of the playground's large files. */
  readonly files: Record<string, string>;
  /** The percentages of the finished mock exams. */
  readonly exams: number[];
  isExamRunning: boolean;
  desk: Desk | 'playground' | undefined;
  notes: number;
}

/** Where the map of the CKA path has each step: its stage, and the lesson whose button unfolds it. */
const PLACES: Readonly<Record<string, readonly [stage: string, lesson?: string]>> = {
  'lesson/what-a-cluster-is': ['Basics'],
  'lesson/first-pod': ['Basics'],
  'drill/api-refuses': ['Network'],
  'task/filter-logs': ['Daily work', 'Debug a pod'],
  'task/helm-template': ['Packages', 'Install with Helm'],
};

export function emptyModel(workspace: string): Model {
  return {
    steps: {},
    playground: { prompt: workspace, notes: [] },
    files: {},
    exams: [],
    isExamRunning: false,
    desk: undefined,
    notes: 0,
  };
}

export class Learner {
  screen: Screen;
  readonly model: Model;

  constructor(screen: Screen, model: Model) {
    this.screen = screen;
    this.model = model;
  }

  get desk(): Desk {
    const { desk, playground } = this.model;
    assert.ok(desk, 'the learner has no terminal');
    return desk === 'playground' ? playground : desk;
  }

  run(script: string): Promise<readonly string[]> {
    return this.screen.run(this.desk.prompt, script);
  }

  async sees(...page: NonNullable<Desk['page']>): Promise<void> {
    await this.screen.see(...page);
    this.desk.page = page;
  }

  async openStep(step: string): Promise<void> {
    await this.screen.openHome('Paths');
    await this.#showOnMap(step);
    await this.screen.click('home', `.stage-map a[href$="#/${step}"]`);
    this.model.desk = {
      prompt: step.startsWith('task/') ? 'practice' : step.startsWith('drill/') ? 'drill' : step.replace(/.*\//, ''),
      notes: [],
    };
  }

  async openPlayground(): Promise<void> {
    if (this.model.desk !== 'playground') await this.screen.openPlayground();
    this.model.desk = 'playground';
    await this.compareDesk();
  }

  async leaveNote(): Promise<void> {
    const note = `note-${100 + this.model.notes++}`;
    this.desk.notes.push(note);
    await this.run(`kubectl create configmap ${note}; echo ${note} >> ${this.desk.notes[0]}`);
  }

  async writeLargeFile(name: string, lines: number): Promise<void> {
    await this.run(`seq 1 ${lines} > ${name}`);
    const text = Array.from({ length: lines }, (_, index) => `${index + 1}\n`).join('');
    this.model.files[name] = createHash('md5').update(text).digest('hex');
  }

  /**
   * Saves the hand-in of a finished lesson or drill, or of the last mock exam. The class page must give it the model's
   * mark.
   */
  async handIn(step: string): Promise<void> {
    const { screen } = this;
    const name = `Ada ${step.replace(/\W/g, ' ')}`;
    await screen.openHome('Teach');
    const offer = 'Show Hand in now';
    if ((await screen.see('home', '.teach', /hand-ins/)).includes(offer)) await screen.click('home', 'button', offer);
    await screen.openHome('Exams');
    if (step === 'exam') {
      await screen.click('home', '.past-exam');
      await screen.click('home', 'a', 'Hand in');
    } else await screen.use('home', '.exams-page', followLink, `#/hand-in/${step}`);
    await screen.fill('home', '.hand-in input', name);
    const text = await screen.savedFile(() => screen.click('home', 'button', 'Save my hand-in'));
    await screen.openHome('Teach');
    await screen.use('home', '.teach input[type=file]', chooseFile, text);
    const row = await screen.see('home', '.marks tbody tr', new RegExp(`^${name} ?\\d+/\\d+`));
    const [, points, maxPoints] = /(\d+)\/(\d+)/.exec(row) ?? [];
    assert.equal(points, step === 'exam' ? String(this.model.exams.at(-1)) : maxPoints, row);
    // Only the work of an earlier release may replay differently.
    const isExpected = (note: string): boolean =>
      /^The replay differed .* The marks are the same\.$/.test(note) && !note.includes(RELEASE);
    const notes = (await screen.texts('home', '.marks .has-note + tr')).filter((note) => !isExpected(note));
    assert.deepEqual(notes, []);
    await screen.click('home', 'button', 'Clear the table');
  }

  async compareHome(): Promise<void> {
    const { screen, model } = this;
    await screen.openHome('Exams');
    await screen.see('home', '.exam-cards button', `${model.isExamRunning ? 'Continue your' : 'Start a'} CKAD`);
    assert.deepEqual((await screen.texts('home', '.past-exam b')).map(Number.parseFloat), model.exams.toReversed());
    await screen.openHome('Paths');
    for (const [step, status] of Object.entries(model.steps)) {
      await this.#showOnMap(step);
      await screen.see('home', status === 'done' ? `.stage-map .is-done[href$="#/${step}"]` : '.stage-map .is-missed');
    }
    await screen.expectNoWarning();
  }

  async compareDesk(): Promise<void> {
    const { notes, page } = this.desk;
    const files = Object.entries(this.model.desk === 'playground' ? this.model.files : {});
    if (page !== undefined) await this.screen.see(...page);
    const reads = [...notes.slice(0, 1).map((name) => `cat ${name}`), ...files.map(([name]) => `md5sum ${name}`)];
    const found = await this.run(["kubectl get configmaps -o name | grep -o 'note-.*'", ...reads].join('; '));
    assert.deepEqual(found, [...notes, ...notes, ...files.flatMap(([name, sum]) => [sum, name])]);
    await this.screen.expectNoWarning();
  }

  async returnToDesk(): Promise<void> {
    if (this.model.desk === undefined) return;
    await this.screen.leaveHome(this.model.desk === 'playground' ? 'playground' : 'step');
    await this.compareDesk();
  }

  async #showOnMap(step: string): Promise<void> {
    const { screen } = this;
    const [stage, lesson] = PLACES[step] ?? assert.fail(`PLACES lacks ${step}`);
    await screen.click('home', '.switch a[href$="#/paths/cka"]');
    await screen.click('home', '.stage-list a[href*="#/paths/cka/"]', stage);
    await screen.see('home', 'h1', `CKA / ${stage}`);
    const isFolded = lesson !== undefined && (await screen.see('home', '.map-row>button', lesson)).includes('more');
    if (isFolded) await screen.click('home', '.map-row>button', lesson);
  }
}

function followLink([parent]: HTMLElement[], href: string): boolean {
  parent?.appendChild(Object.assign(document.createElement('a'), { href })).click();
  return parent !== undefined;
}

function chooseFile([input]: HTMLElement[], text: string): boolean {
  const transfer = new DataTransfer();
  transfer.items.add(new File([text], 'homework.json'));
  return input !== undefined && Object.assign(input, { files: transfer.files }).dispatchEvent(new Event('change'));
}
