// What the Run and Debug view shows of one pause: the causes as a call stack, their variables, and the YAML of their
// objects.
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import { clockText } from '../../webview/protocol.ts';
import type { DebugServices } from './services.ts';

type Stop = LabMethods['callStack']['result'];
type Frame = Stop['frames'][number];

/** The line of the breakpoint in a manifest. */
type Place = { readonly source: DebugProtocol.Source; readonly line: number } | undefined;

/** VS Code keeps the text of a source by its number, so no number is used twice. */
let lastSource = 0;

export class StopView {
  readonly #services: DebugServices;
  readonly #frames: readonly Frame[];
  readonly #place: Place;
  /** The field that the first frame points at, if the write has changed it. */
  readonly #field: string;
  readonly #firstSource = lastSource + 1;
  /** The values that have children, by their reference minus 1. */
  readonly #parents: (() => object | Promise<object>)[] = [];
  #finished: Promise<Stop> | undefined;

  constructor(services: DebugServices, { frames }: Stop, place: Place, field: string) {
    this.#services = services;
    this.#frames = frames;
    this.#place = place;
    this.#field = field;
    lastSource += frames.length;
  }

  stackFrames(): Promise<DebugProtocol.StackFrame[]> {
    return Promise.all(
      this.#frames.map(async (frame, index) => {
        const common = { id: index + 1, name: frame.title, column: 1 };
        if (index === 0 && this.#place !== undefined) return { ...common, ...this.#place };
        const name = `${frame.object?.metadata.name ?? 'step'}.yaml`;
        const source = {
          name,
          path: name,
          sourceReference: this.#firstSource + index,
          origin: `at ${clockText(frame.timeUs, true)}`,
        };
        // A change of the spec says most. A binding, for example, also adds labels.
        const paths = frame.changes.map(({ path }) => path).filter((path) => path !== 'metadata.generation');
        const changed = paths.find((path) => path.startsWith('spec.')) ?? paths[0] ?? '';
        const field = (index === 0 && this.#field) || changed;
        const line =
          field === ''
            ? 0
            : await this.#services.reader.call('lineOfField', { text: await this.#textOf(frame), field });
        return { ...common, source, line: line + 1 };
      }),
    );
  }

  /** Undefined for a source of an earlier pause. */
  source(reference: number): Promise<string> | undefined {
    const frame = this.#frames[reference - this.#firstSource];
    return frame && this.#textOf(frame);
  }

  scopes(frameId: number): DebugProtocol.Scope[] {
    const frame = this.#frames[frameId - 1];
    if (frame === undefined) return [];
    const { object, changes } = frame;
    const scope = (name: string, read: () => object | Promise<object>): DebugProtocol.Scope => ({
      name,
      expensive: false,
      variablesReference: this.#parents.push(read),
    });
    const changed = (): object =>
      Object.fromEntries(changes.map(({ path, before, after }) => [path, `${shown(before)} → ${shown(after)}`]));
    return [
      scope('Step', () => this.#stepOf(frame, frameId - 1)),
      ...(changes.length === 0 ? [] : [scope('Changed fields', changed)]),
      ...(object === undefined ? [] : [scope('Object', () => object)]),
    ];
  }

  async variables(reference: number): Promise<DebugProtocol.Variable[]> {
    const entries: readonly [string, unknown][] = Object.entries((await this.#parents[reference - 1]?.()) ?? {});
    return entries
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => ({
        name,
        value: shown(value),
        variablesReference: typeof value === 'object' && value !== null ? this.#parents.push(() => value) : 0,
      }));
  }

  async #stepOf(frame: Frame, index: number): Promise<object> {
    // A step gets its texts when it ends. The worker finds them in a copy of the cluster that runs on.
    const finished = frame.isEnded
      ? undefined
      : await (this.#finished ??= this.#services.lab.call('callStack', { finish: true }));
    const { saw, decided, wrote } = finished?.frames[index] ?? frame;
    const state = frame.isEnded ? undefined : 'still running; the texts show how the step will end';
    const texts = Object.entries({ saw, decided, wrote }).map(
      ([name, text]) => [name, text === '' ? '–' : text] as const,
    );
    return {
      component: frame.component,
      ...Object.fromEntries(texts),
      object: frame.name || undefined,
      time: clockText(frame.timeUs, true),
      state,
    };
  }

  async #textOf({ title, object }: Frame): Promise<string> {
    return `# ${title.replaceAll('\n', ' ')}\n${object === undefined ? '' : await this.#services.reader.call('render', { object })}`;
  }
}

function shown(value: unknown): string {
  if (value === undefined) return '(absent)';
  if (typeof value === 'string') return value;
  return Array.isArray(value)
    ? `[${value.length} ${value.length === 1 ? 'item' : 'items'}]`
    : typeof value === 'object' && value !== null
      ? '{…}'
      : JSON.stringify(value);
}
