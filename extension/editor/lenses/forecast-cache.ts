// Keeps the forecasts of each document while they hold, and asks the cluster for the others. It works only when
// CodeLenses or a draft ask for them, so a keystroke does not wait for it.
import { vscode } from '../../vscode.ts';
import type { ApplyForecast } from '../../../lab-cluster/index.ts';
import type { App } from '../../app.ts';
import { keyText } from '../../kube/owners.ts';

/** If the cluster is busy for longer, the CodeLenses appear without a tick, and follow later. */
const WAIT_MS = 200;

interface Entry<T> {
  /** The count of the cluster's changes when it was asked. */
  readonly changes: number;
  value: T | undefined;
  pending: Promise<void> | undefined;
}

export class ForecastCache<T extends ApplyForecast> implements vscode.Disposable {
  readonly #app: App;
  readonly #onStale: () => void;
  readonly #waitMs: number;
  #entries = new WeakMap<vscode.TextDocument, ReadonlyMap<string, Entry<T>>>();
  /** The editor does not request the CodeLenses of a hidden document, so each is reported only once. */
  readonly #reported = new WeakSet<vscode.TextDocument>();
  #changes = 0;
  readonly #subscriptions: vscode.Disposable;

  constructor(app: App, onStale: () => void, { waitMs = WAIT_MS } = {}) {
    this.#waitMs = waitMs;
    this.#app = app;
    this.#onStale = onStale;
    const { lab, store } = app;
    let activity = '';
    const forget = (): void => {
      this.#entries = new WeakMap();
      onStale();
    };
    this.#subscriptions = vscode.Disposable.from(
      store.onChange(
        (changes) => changes.some(({ plural }) => plural !== 'events' && plural !== 'leases') && this.#noteChange(),
      ),
      // Admission also depends on objects that the store does not watch, such as namespaces and quotas.
      lab.onState((state) => {
        const before = activity;
        activity = `${state?.newest} ${state?.idle} ${state?.waiting.length}`;
        if (activity !== before) this.#noteChange();
      }),
      app.namespaces.onChange(forget),
      // After a rewind, the same resourceVersion may stand for another object.
      lab.onOtherHistory(forget),
    );
  }

  /** A key stands for all that one Apply would send. `ask` gets those without a valid forecast. */
  async of(
    document: vscode.TextDocument,
    keys: readonly string[],
    ask: (keys: readonly string[]) => Promise<readonly T[]>,
  ): Promise<readonly (T | undefined)[]> {
    const known = this.#entries.get(document);
    const missing = new Map<string, Entry<T>>();
    const entries = new Map<string, Entry<T>>();
    for (const key of new Set(keys)) {
      const old = known?.get(key);
      const isKept = old !== undefined && (old.pending !== undefined || this.#holds(old));
      const entry = isKept ? old : { changes: this.#changes, value: withoutTick(old?.value), pending: undefined };
      if (!isKept) missing.set(key, entry);
      entries.set(key, entry);
    }
    this.#entries.set(document, entries);
    this.#reported.delete(document);
    if (missing.size > 0) fill([...missing.values()], ask([...missing.keys()]));
    await this.#waitFor([...entries.values()].filter(({ pending }) => pending !== undefined));
    return keys.map((key) => entries.get(key)?.value);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  async #waitFor(entries: readonly Entry<T>[]): Promise<void> {
    if (entries.length === 0) return;
    const all = Promise.all(new Set(entries.flatMap(({ pending }) => pending ?? [])));
    const isLate = await new Promise<boolean>((resolve) => {
      const timer = setTimeout(() => resolve(true), this.#waitMs);
      void all.then(() => resolve(false)).finally(() => clearTimeout(timer));
    });
    if (isLate || !entries.every((entry) => this.#holds(entry))) void all.then(this.#onStale);
  }

  /** That a text runs depends only on its own objects. Effects also depend on others. */
  #holds({ changes, value }: Entry<T>): boolean {
    if (changes === this.#changes) return true;
    if (value === undefined || value.failure !== undefined) return false;
    return value.objects.every(({ relation, outdatedPods, ref, stored }) => {
      const now = ref && this.#app.store.get(ref.plural, keyText(ref));
      return relation === 'same' && outdatedPods === 0 && now?.metadata.resourceVersion === stored?.resourceVersion;
    });
  }

  #noteChange(): void {
    this.#changes += 1;
    for (const document of vscode.workspace.textDocuments) {
      if (
        this.#reported.has(document) ||
        [...(this.#entries.get(document)?.values() ?? [])].every((entry) => this.#holds(entry))
      )
        continue;
      this.#reported.add(document);
      this.#onStale();
    }
  }
}

/** A difference, a failure or a rejection stays on the screen until the new answer is there. */
function withoutTick<T extends ApplyForecast>(old: T | undefined): T | undefined {
  if (old === undefined || old.failure !== undefined) return old;
  const isNew = old.objects.every(({ relation, rejection }) => relation === 'absent' && rejection === undefined);
  return isNew || old.objects.every(({ relation }) => relation === 'same') ? undefined : old;
}

/** The answer fails if the cluster ends meanwhile. */
function fill<T>(entries: readonly Entry<T>[], answer: Promise<readonly T[]>): void {
  const pending = answer
    .catch(() => [])
    .then((values) =>
      entries.forEach((entry, index) => Object.assign(entry, { value: values[index], pending: undefined })),
    );
  for (const entry of entries) entry.pending = pending;
}
