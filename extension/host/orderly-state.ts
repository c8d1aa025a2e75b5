// Keeps VS Code from losing a saved value. It echoes each write of `globalState`, and the echo replaces all values,
// also newer ones. So a write waits here until the one before it has ended.
import type { vscode } from '../vscode.ts';

type GlobalState = vscode.ExtensionContext['globalState'];

export function withOrderlyState(extension: vscode.ExtensionContext): vscode.ExtensionContext {
  return Object.create(extension, {
    globalState: { value: new OrderlyState(extension.globalState) },
  }) as vscode.ExtensionContext;
}

class OrderlyState implements GlobalState {
  readonly #state: GlobalState;
  readonly #waiting = new Map<string, unknown>();
  #lastWrite: Promise<void> = Promise.resolve();

  constructor(state: GlobalState) {
    this.#state = state;
  }

  keys(): readonly string[] {
    return [...new Set([...this.#state.keys(), ...this.#waiting.keys()])].filter((key) => this.get(key) !== undefined);
  }

  get<Value>(key: string, fallback?: Value): Value {
    const value = this.#waiting.has(key) ? this.#waiting.get(key) : this.#state.get(key);
    return (value === undefined ? fallback : value) as Value;
  }

  update(key: string, value: unknown): Promise<void> {
    const write = (): Promise<void> => this.#writeWaiting();
    if (this.#waiting.size === 0) this.#lastWrite = this.#lastWrite.then(write, write);
    // VS Code also keeps a copy, which has passed through JSON.
    this.#waiting.set(key, value === undefined ? value : JSON.parse(JSON.stringify(value)));
    return this.#lastWrite;
  }

  setKeysForSync(keys: readonly string[]): void {
    this.#state.setKeysForSync(keys);
  }

  /** VS Code sends the updates of one turn as one write. */
  async #writeWaiting(): Promise<void> {
    const values = [...this.#waiting];
    this.#waiting.clear();
    await Promise.all(values.map(([key, value]) => this.#state.update(key, value)));
  }
}
