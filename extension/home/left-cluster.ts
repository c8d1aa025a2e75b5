// Keeps a picture of the running lesson's cluster, so that Home can show it later without starting the cluster.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { LeftCluster } from '../../webview/home/protocol.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { throttle } from '../lab/throttle.ts';
import type { vscode } from '../vscode.ts';

export const leftClusterKey = 'kubelab.home.leftCluster';
/** A closing window gives no time for a last picture, so they are taken while the learner works. */
const everyMs = 3000;
const maxCharacters = 60_000;

export class LeftClusterStore {
  readonly #lab: LabClient;
  readonly #memory: vscode.Memento;
  readonly #runningStep: () => string | undefined;
  readonly #changes = new Emitter<void>();
  readonly #listeners: readonly { dispose(): void }[];

  readonly onChange = this.#changes.event;

  /** `runningStep`: the step to which the running cluster belongs. */
  constructor(lab: LabClient, memory: vscode.Memento, runningStep: () => string | undefined) {
    this.#lab = lab;
    this.#memory = memory;
    this.#runningStep = runningStep;
    // If the cluster stops meanwhile, the picture before stays.
    const soon = throttle(everyMs, () => void this.#take().catch(() => undefined));
    let revision: number | undefined;
    const states = lab.onState((state) => {
      if (state?.revision === revision || runningStep() === undefined) return;
      revision = state?.revision;
      soon();
    });
    this.#listeners = [soon, states, lab.onLesson(soon), lab.onPacket(soon)];
  }

  get picture(): LeftCluster | undefined {
    return this.#memory.get(leftClusterKey);
  }

  dispose(): void {
    for (const listener of this.#listeners) listener.dispose();
  }

  async #take(): Promise<void> {
    const step = this.#runningStep();
    if (step === undefined || !this.#lab.isRunning) return;
    const { diagram: whole, traffic } = await this.#lab.call('application', {});
    const diagram = withoutDetails(whole);
    const isEmpty = diagram.cards.every(({ role }) => role === 'outside');
    const rows = isEmpty ? (await this.#lab.call('picture', { cursor: { at: 'live' } })).nodes : undefined;
    const nodes = rows?.map(({ name, ready }) => ({ name, isReady: ready === 'True' }));
    const failing = Object.fromEntries(Object.entries(traffic).filter(([, { failed }]) => failed > 0));
    const picture: LeftCluster = nodes === undefined ? { step, diagram, traffic: failing } : { step, nodes };
    const kept = JSON.stringify(picture).length > maxCharacters ? undefined : picture;
    if (step !== this.#runningStep() || JSON.stringify(kept) === JSON.stringify(this.picture)) return;
    await this.#memory.update(leftClusterKey, kept);
    this.#changes.fire();
  }
}

/** Of the system's namespaces, only the cards that a line joins to the learner's stay. Logs are not stored. */
export function withoutDetails(diagram: Diagram): Diagram {
  const system = new Set(diagram.namespaces.filter(({ isSystem }) => isSystem).map(({ name }) => name));
  const own = new Set(
    diagram.cards.filter(({ namespace, role }) => role !== 'outside' && !system.has(namespace)).map((card) => card.key),
  );
  const near = new Set([
    ...own,
    'outside',
    ...diagram.lines.flatMap(({ from, to }) => (own.has(from) || own.has(to) ? [from, to] : [])),
  ]);
  return {
    ...diagram,
    cards: diagram.cards.filter((card) => near.has(card.key)),
    lines: diagram.lines.filter(({ from, to }) => near.has(from) && near.has(to)),
    problems: diagram.problems
      .filter(({ namespace }) => !system.has(namespace))
      .map((problem) => ({ ...problem, log: undefined })),
  };
}
