// What all parts of the stand-in share: the transcript of what the user sees, and the list of what the extension has
// not disposed.
import { Disposable, type EventEmitter } from './values.ts';

export class Screen {
  readonly lines: string[] = [];
  readonly #undisposed = new Set<{ readonly name: string }>();

  /** The first text is a line of the transcript. The others are indented below it. */
  show(line: string, ...details: readonly string[]): void {
    const [first, ...rest] = [line, ...details].flatMap((text) => text.split('\n'));
    this.lines.push(`  ${first}`, ...rest.map((text) => `      ${text}`));
  }

  get undisposed(): readonly string[] {
    return [...this.#undisposed].map(({ name }) => name);
  }

  track(name: string, release: () => unknown = () => undefined): Disposable {
    const entry = { name };
    this.#undisposed.add(entry);
    return new Disposable(() => {
      this.#undisposed.delete(entry);
      release();
    });
  }

  /** The event of `emitter`, whose listeners count as undisposed. */
  event<T>(name: string, emitter: Pick<EventEmitter<T>, 'event'>): (listener: (value: T) => unknown) => Disposable {
    return (listener) => {
      const subscription = emitter.event(listener);
      return this.track(name, () => subscription.dispose());
    };
  }

  /**
   * Keeps `value` in `registry` until the result is disposed. Like VS Code, it rejects a second value of the same name.
   */
  register<T>(registry: Map<string, T>, name: string, value: T): Disposable {
    if (registry.has(name)) throw new Error(`${name} is already registered`);
    registry.set(name, value);
    return this.track(name, () => registry.delete(name));
  }
}

let answerDelayMs: (() => number) | undefined;

/** Until the result is called, each answer of the window takes this long, so that answers overtake each other. */
export function delayAnswers(delayMs: () => number): () => void {
  answerDelayMs = delayMs;
  return () => (answerDelayMs = undefined);
}

/** The window is another process than the extension, so it acts later, in the order of the requests. */
export async function later<T>(act: () => T): Promise<Awaited<T>> {
  await new Promise((resolve) => setImmediate(resolve));
  const answer = await act();
  const delayMs = answerDelayMs?.();
  if (delayMs !== undefined) await new Promise((resolve) => setTimeout(resolve, delayMs));
  return answer;
}

/** ` (a, b)` for the names whose value is true. */
export function flags(values: Readonly<Record<string, boolean | undefined>>): string {
  const names = Object.keys(values).filter((name) => values[name] === true);
  return names.length === 0 ? '' : ` (${names.join(', ')})`;
}

/** The parts that are not empty, with ` · ` between them. */
export function joined(...parts: readonly unknown[]): string {
  return parts.filter(Boolean).join(' · ');
}
