// The terminals that the editor shows of the user's computer. A computer runs while one of its terminals is open,
// between the slices of the cluster. The folders of the user share one computer. Each lesson has another, which has
// only the lesson's folder.
import type { LiveComputer, LiveHost, Needs } from '../features/computer/live-computer.ts';
import { loadComputer } from '../features/computer/load-computer.ts';
import type { SavedDisk } from '../features/computer/saved-disk.ts';
import type { Cluster, TerminalOptions } from '../index.ts';
import type { Pace } from './pace.ts';
import { createTerminalLink } from './terminal-link.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import type { ClusterOwner } from '../features/computer/computer-link.ts';
import { waitForAddons } from '../cluster/boot-to-idle.ts';
import type { ContainerRun } from '../clients/docker/engine.ts';

const SLICE_MS = 8;
const MAX_TURNS = 200;
/** The editor gets the output of a program that prints without end at this interval. */
const FLOOD_MS = 10;
const MAX_WAIT_MS = 60_000;
/**
 * At full speed an idle cluster stands still. While the computer waits for a time, the cluster then runs in steps of
 * this size.
 */
const IDLE_STEP = { us: 5_000_000, everyMs: 20 };
const AFTER_RESTART = 'Files and settings are back, but not variables or running commands.\n';
/** The key of the computer that the user's own folders share. */
const OWN = '';

/** A computer that its owner keeps, and on which it opens all terminals. */
interface OnlyComputer {
  readonly computer: LiveComputer | undefined;
  readonly open: (terminal: number, options: TerminalOptions) => void;
}

export class TerminalFeed implements LabFeature {
  /** A feature that depends on this one sets it. */
  createOwner: (() => ClusterOwner) | undefined;
  readonly #lab: Lab;
  /** By the key of the lesson's folder, or `OWN`. */
  readonly #computers = new Map<string, LiveComputer>();
  /** The files of the computers that do not run now. */
  readonly #disks = new Map<string, SavedDisk>();
  /** Whether the next terminal says what a reload has ended. */
  #isRestarted = false;
  /** What the solutions of skipped tasks left on their computer. It waits for the lesson's first terminal. */
  #solvedDisk: SavedDisk | undefined;
  #only: OnlyComputer | undefined;
  #nextNumber = 1;
  #timer: { readonly cancel: () => void; readonly isSoon: boolean } | undefined;
  #printed = '';

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** True during an exam, and while its work is reviewed. */
  get hasOnlyComputer(): boolean {
    return this.#only !== undefined;
  }

  /** Those of all computers, oldest first. */
  get containerRuns(): readonly ContainerRun[] {
    return [...this.#computers.values()]
      .flatMap(({ computer }) => computer.containerRuns)
      .sort((a, b) => a.fromUs - b.fromUs);
  }

  /** The files of all computers, by their keys. An exam saves its own. */
  save(): readonly (readonly [string, SavedDisk])[] {
    if (this.#only !== undefined) return [];
    return [...this.#disks, ...[...this.#computers].map(([key, computer]) => [key, computer.save()] as const)];
  }

  /** The files of the running lesson's computer. Undefined if it has never run. */
  get lessonDisk(): SavedDisk | undefined {
    return this.save().findLast(([key]) => key !== OWN)?.[1] ?? this.#solvedDisk;
  }

  restore(disks: ReturnType<TerminalFeed['save']>): void {
    for (const [key, disk] of disks) this.#disks.set(key, disk);
    this.#isRestarted = true;
  }

  /** A later task may need what an earlier solution has set up, such as a helm repository. */
  giveToLesson(disk: SavedDisk): void {
    const running = [...this.#computers].filter(([key]) => key !== OWN);
    for (const [, { computer }] of running) computer.load(disk);
    this.#solvedDisk = running.length === 0 ? disk : undefined;
  }

  beforeStart(): void {
    // Their times belong to the cluster that ends.
    for (const { computer } of this.#computers.values()) computer.containerRuns.length = 0;
    this.#solvedDisk = undefined;
    this.#disks.clear();
    this.#isRestarted = false;
    if (this.#only === undefined) this.use((computer) => computer.resetKubeconfig());
  }

  afterBoot(cluster: Cluster): void {
    if (this.#lab.extras.waitsForAddons === true) waitForAddons(cluster);
  }

  afterChange(): void {
    this.update();
  }

  open(terminal: number, options: TerminalOptions): void {
    const key = options.folder?.isLesson === true ? options.folder.key : OWN;
    if ([...this.#computers.values()].some((computer) => computer.terminal(terminal) !== undefined))
      throw new Error(`terminal ${terminal} is open already`);
    if (this.#only !== undefined) return this.use(() => this.#only?.open(terminal, options));
    const disk = this.#disks.get(key);
    const note = disk === undefined ? '' : (this.#isRestarted ? AFTER_RESTART : '') + lossText(disk);
    this.#isRestarted = false;
    this.#disks.delete(key);
    const own = this.#computers.get(key) ?? this.createComputer({ mayDownload: true });
    if (disk !== undefined) own.computer.load(disk);
    this.#computers.set(key, own);
    if (key !== OWN && this.#solvedDisk !== undefined) this.giveToLesson(this.#solvedDisk);
    this.use((computer) => computer === own && computer.open(terminal, options, note));
  }

  /** `note` sees each change of a terminal before the editor does. */
  createComputer({
    note,
    mayDownload,
  }: {
    readonly note?: LiveHost['post'];
    readonly mayDownload: boolean;
  }): LiveComputer {
    return new (loadComputer().LiveComputer)({
      link: createTerminalLink(this.#lab, () => this.createOwner?.()),
      post: (terminal, change) => {
        note?.(terminal, change);
        this.#lab.post({ event: 'terminal', terminal, change });
      },
      mayDownload,
      onPrinted: (text) => (this.#printed += text),
      nextNumber: () => this.#nextNumber++,
    });
  }

  /**
   * Ends the user's own computers, and runs only this one. Without `only`, new terminals get the user's computers
   * again.
   */
  useOnly(only: OnlyComputer | undefined): void {
    if (this.#only === undefined) for (const computer of this.#computers.values()) computer.switchOff();
    this.#only = only;
    this.#computers.clear();
    if (only?.computer !== undefined) this.#computers.set(OWN, only.computer);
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
      this.#disks.set(key, computer.save());
      computer.switchOff();
      return [];
    });
    this.#tellPrinted();
    const current = this.#lab.current();
    const waits = needs.flatMap(({ waitUs }) => waitUs ?? []);
    if (needs.some(({ work }) => work === 'flood')) this.#schedule(FLOOD_MS, true);
    else if (needs.some(({ work }) => work === 'now')) this.#schedule(0, true);
    else if (this.#timer === undefined && waits.length > 0 && current !== undefined)
      this.#wait(Math.min(...waits), current);
  }

  #runSlice(computer: LiveComputer): Needs {
    const { platform } = this.#lab;
    const current = this.#lab.current();
    if (current !== undefined) computer.follow(current.cluster);
    const endMs = platform.nowMs() + SLICE_MS;
    let turns = 0;
    const needs = computer.run(() => ++turns >= MAX_TURNS || platform.nowMs() >= endMs);
    if (current?.pace.paused === true && !current.pace.runsFast && current.cluster.waiting.length > 0)
      computer.notePause();
    return needs;
  }

  /** The cluster wakes only for its own events. */
  #wait(waitUs: number, { cluster, pace }: { readonly cluster: Cluster; readonly pace: Pace }): void {
    if (pace.paused || pace.runsFast) return;
    if (pace.speed !== 'max')
      return this.#schedule(Math.min(Math.ceil(waitUs / 1000 / pace.speed), MAX_WAIT_MS), false);
    const runOn = (): void =>
      void (cluster.idle && pace.runFast(cluster.nowUs + Math.min(waitUs, IDLE_STEP.us), () => false));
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

function lossText({ tooLarge: [largest, ...others] }: SavedDisk): string {
  if (largest === undefined) return '';
  return `Too large to keep: ${JSON.stringify(largest)}${others.length === 0 ? '' : ` and ${others.length} more`}.\n`;
}
