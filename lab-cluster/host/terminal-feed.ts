// The terminals that the editor shows of the user's computer. A computer exists while one of its terminals is open, and runs between the
// slices of the cluster. The folders of the user share one computer. Each lesson has another, which has only the lesson's folder.
import type { LiveComputer, Needs } from '../features/computer/live-computer.ts';
import { loadComputer } from '../features/computer/load-computer.ts';
import type { Cluster, SavedState, TerminalChange, TerminalOptions } from '../index.ts';
import type { Pace } from './pace.ts';
import { createTerminalLink } from './terminal-link.ts';
import type { LabFeature, Start } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';

const SLICE_MS = 8;
const MAX_TURNS = 200;
/** The editor gets the output of a program that prints without end at this interval. */
const FLOOD_MS = 10;
const MAX_WAIT_MS = 60_000;
/** At full speed an idle cluster stands still. While the computer waits for a time, the cluster then runs in steps of this size. */
const IDLE_STEP = { us: 5_000_000, everyMs: 20 };
const AFTER_RESTART = `The cluster continues from its saved state: containers have started again, and emptyDir volumes are empty.
This computer is new, so it lacks your earlier helm repositories and kubectl settings.
`;

/** A computer that its owner keeps, and on which it opens all terminals. */
interface OnlyComputer {
  readonly computer: LiveComputer | undefined;
  readonly open: (terminal: number, options: TerminalOptions) => void;
}

export class TerminalFeed implements LabFeature {
  readonly #lab: Lab;
  /** By the key of the lesson's folder. That of the user's own folders has none. */
  readonly #computers = new Map<string | undefined, LiveComputer>();
  /** The saved state that this start has continued, until a terminal says so. A link also has such a state, but restarts nothing. */
  #unannouncedState: SavedState | undefined;
  #only: OnlyComputer | undefined;
  #nextNumber = 1;
  #timer: { readonly cancel: () => void; readonly isSoon: boolean } | undefined;
  #printed = '';

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  beforeStart({ resume }: Start): void {
    this.#unannouncedState = resume;
    if (this.#only === undefined) this.use((computer) => computer.resetKubeconfig());
  }

  afterChange(): void {
    this.update();
  }

  open(terminal: number, options: TerminalOptions): void {
    const key = options.folder?.isLesson === true ? options.folder.key : undefined;
    if ([...this.#computers.values()].some((computer) => computer.terminal(terminal) !== undefined))
      throw new Error(`terminal ${terminal} is open already`);
    if (this.#only !== undefined) return this.use(() => this.#only?.open(terminal, options));
    const resume = this.#lab.current() && this.#lab.options.resume;
    const isRestarted = resume !== undefined && resume === this.#unannouncedState && !this.#computers.has(key);
    this.#unannouncedState = undefined;
    const own = this.#computers.get(key) ?? this.createComputer();
    this.#computers.set(key, own);
    this.use((computer) => computer === own && computer.open(terminal, options, isRestarted ? AFTER_RESTART : ''));
  }

  /** `note` sees each change of a terminal before the editor does. */
  createComputer(note?: (terminal: number, change: TerminalChange) => void): LiveComputer {
    return new (loadComputer().LiveComputer)({
      link: createTerminalLink(this.#lab),
      post: (terminal, change) => {
        note?.(terminal, change);
        this.#lab.post({ event: 'terminal', terminal, change });
      },
      onPrinted: (text) => (this.#printed += text),
      nextNumber: () => this.#nextNumber++,
    });
  }

  /** Ends the user's own computers, and runs only this one. Without `only`, new terminals get the user's computers again. */
  useOnly(only: OnlyComputer | undefined): void {
    if (this.#only === undefined) for (const computer of this.#computers.values()) computer.switchOff();
    this.#only = only;
    this.#computers.clear();
    if (only?.computer !== undefined) this.#computers.set(undefined, only.computer);
    this.update();
  }

  /** Calls `act` with each computer. The numbers of terminals and questions are unique among all of them. */
  use(act: (computer: LiveComputer) => void): void {
    const current = this.#lab.current();
    for (const computer of this.#computers.values()) {
      if (current !== undefined) computer.follow(current.cluster);
      act(computer);
    }
    this.update();
  }

  /** The cluster may have started, or gone back in time, since the user built an image. */
  announceImages(): void {
    for (const { computer } of this.#computers.values()) computer.announceImages();
  }

  /** Lets the computers run soon. */
  update(): void {
    if (this.#computers.size > 0 && this.#timer?.isSoon !== true) this.#schedule(0, true);
  }

  #schedule(ms: number, isSoon: boolean, before?: () => void): void {
    this.#timer?.cancel();
    const cancel = this.#lab.platform.after(ms, () => {
      this.#timer = undefined;
      before?.();
      this.#run();
    });
    this.#timer = { cancel, isSoon };
  }

  #run(): void {
    const needs = [...this.#computers].flatMap(([key, computer]) => {
      const need = this.#runSlice(computer);
      if (computer.isInUse || this.#only !== undefined) return [need];
      this.#computers.delete(key);
      computer.switchOff();
      return [];
    });
    this.#tellPrinted();
    const current = this.#lab.current();
    const waits = needs.flatMap(({ waitUs }) => waitUs ?? []);
    if (needs.some(({ work }) => work === 'flood')) this.#schedule(FLOOD_MS, true);
    else if (needs.some(({ work }) => work === 'now')) this.#schedule(0, true);
    else if (this.#timer === undefined && waits.length > 0 && current !== undefined) this.#wait(Math.min(...waits), current);
  }

  #runSlice(computer: LiveComputer): Needs {
    const { platform } = this.#lab;
    const current = this.#lab.current();
    if (current !== undefined) computer.follow(current.cluster);
    const endMs = platform.nowMs() + SLICE_MS;
    let turns = 0;
    const needs = computer.run(() => ++turns >= MAX_TURNS || platform.nowMs() >= endMs);
    if (current?.pace.paused === true && !current.pace.runsFast && current.cluster.waiting.length > 0) computer.notePause();
    return needs;
  }

  /** The cluster wakes only for its own events. */
  #wait(waitUs: number, { cluster, pace }: { readonly cluster: Cluster; readonly pace: Pace }): void {
    if (pace.paused || pace.runsFast) return;
    if (pace.speed !== 'max') return this.#schedule(Math.min(Math.ceil(waitUs / 1000 / pace.speed), MAX_WAIT_MS), false);
    const runOn = (): void => void (cluster.idle && pace.runFast(cluster.nowUs + Math.min(waitUs, IDLE_STEP.us), () => false));
    this.#schedule(IDLE_STEP.everyMs, false, runOn);
  }

  #tellPrinted(): void {
    const text = this.#printed;
    if (text === '') return;
    this.#printed = '';
    this.#lab.feature(LessonFeed).print(text);
    this.#lab.afterChange();
  }
}
