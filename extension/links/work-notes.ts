// Notes the user's commands, and the files that they name, for a later link. The notes follow the cluster through a
// rewind, an Undo and a Redo.
import type { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { SentManifests } from '../lessons/services.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { vscode } from '../vscode.ts';
import type { Work } from './link-support.ts';

interface Sources {
  readonly lab: LabClient;
  readonly terminals: Terminals;
  readonly sentManifests: Emitter<SentManifests>;
}

const MAX_COMMANDS = 500;
/** A line with a loop reports its paths in several parts. */
const MAX_PATH_REPORTS = 5000;

export class WorkNotes implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #ofRunningLines = new WeakSet<Work['paths'][number]>();
  readonly #subscriptions: vscode.Disposable;
  #commands: Work['commands'] = [];
  #paths: Work['paths'] = [];
  /** The notes before each Undo, the newest last. */
  #undone: Work[] = [];

  constructor({ lab, terminals, sentManifests }: Sources) {
    this.#lab = lab;
    this.#subscriptions = vscode.Disposable.from(
      terminals.onLine(({ line }) => this.#endLine(line)),
      terminals.onPaths((used) => {
        const report = { ...used, timeUs: this.#nowUs };
        this.#ofRunningLines.add(report);
        this.#paths = [...this.#paths, report].slice(-MAX_PATH_REPORTS);
      }),
      sentManifests.event(({ verb, source, uri, command }) =>
        this.#note(command ?? `kubectl ${verb} -f ${source}`, uri),
      ),
      lab.onState((state) => {
        if (state === null) this.#undone = [];
        this.#dropAfter(state?.timeUs ?? -1);
      }),
    );
  }

  get current(): Work {
    return { commands: this.#commands, paths: this.#paths };
  }

  /** Call it after an Undo that can be redone, with the notes from before it. */
  keepForRedo(before: Work): void {
    this.#undone.push(before);
  }

  redo(): void {
    this.replace(this.#undone.pop() ?? this.current);
  }

  replace({ commands, paths }: Work): void {
    this.#commands = commands;
    this.#paths = paths;
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  get #nowUs(): number {
    return this.#lab.state?.timeUs ?? 0;
  }

  #endLine(line: string): void {
    this.#note(line);
    // A program reports its paths before it writes. A rewind that takes the line back must take them back, too.
    this.#paths = this.#paths.map((used) => (this.#ofRunningLines.has(used) ? { ...used, timeUs: this.#nowUs } : used));
  }

  #note(line: string, file?: Work['commands'][number]['file']): void {
    if (line.trim() === '') return;
    this.#commands = [...this.#commands, { line, file, timeUs: this.#nowUs }].slice(-MAX_COMMANDS);
  }

  /** A rewind takes the later commands back, and a new cluster has none. */
  #dropAfter(nowUs: number): void {
    const isLater = ({ timeUs }: { readonly timeUs: number }): boolean => timeUs > nowUs;
    if (this.#commands.slice(-1).some(isLater)) this.#commands = this.#commands.filter((each) => !isLater(each));
    if (this.#paths.slice(-1).some(isLater)) this.#paths = this.#paths.filter((each) => !isLater(each));
  }
}
