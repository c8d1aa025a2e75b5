// The breakpoints of a debug session: those on lines of manifests, and VS Code's function breakpoints, whose names are
// the texts.
import type { DebugProtocol } from '@vscode/debugprotocol';
import { vscode } from '../vscode.ts';
import type { DebugServices } from './services.ts';

interface Entry {
  readonly id: number;
  /** Empty if the line has no field. */
  readonly text: string;
  readonly place?: { readonly source: DebugProtocol.Source; readonly line: number };
  /** Why the breakpoint cannot be hit. Empty if it can. */
  problem: string;
}

const TYPED = '';

export class BreakpointList {
  readonly #services: DebugServices;
  /** By the path of their file. */
  readonly #entries = new Map<string, readonly Entry[]>();
  #lastId = 0;

  constructor(services: DebugServices) {
    this.#services = services;
  }

  get #all(): readonly Entry[] {
    return [...this.#entries.values()].flat();
  }

  setTyped({ breakpoints }: DebugProtocol.SetFunctionBreakpointsArguments): Promise<DebugProtocol.Breakpoint[]> {
    return this.#set(
      TYPED,
      breakpoints.map(({ name, condition }) => ({ id: ++this.#lastId, text: withValue(name, condition), problem: '' })),
    );
  }

  async setLines({
    source,
    breakpoints = [],
  }: DebugProtocol.SetBreakpointsArguments): Promise<DebugProtocol.Breakpoint[]> {
    const { reader, namespace } = this.#services;
    const text = breakpoints.length === 0 ? '' : await textOf(source.path ?? '');
    const entries = breakpoints.map(async ({ line, condition }): Promise<Entry> => {
      const common = { id: ++this.#lastId, place: { source, line } };
      const found = await reader.call('fieldOfLine', { text, line: line - 1, namespace });
      if (typeof found === 'string') return { ...common, text: '', problem: found };
      return { ...common, text: withValue(`change ${found.object} ${found.field}`.trimEnd(), condition), problem: '' };
    });
    return this.#set(source.path ?? 'no path', await Promise.all(entries));
  }

  /** Gives the running cluster the breakpoints, and returns their new states. */
  async send(): Promise<DebugProtocol.Breakpoint[]> {
    const { lab } = this.#services;
    const entries = this.#all.filter(({ text }) => text !== '');
    const problems =
      lab.state === null
        ? []
        : await lab.call('setBreakpoints', { texts: entries.map(({ text }) => text) }).catch(() => []);
    for (const [index, entry] of entries.entries()) entry.problem = problems[index] ?? '';
    return entries.map(stateOf);
  }

  async clear(): Promise<void> {
    this.#entries.clear();
    await this.send();
  }

  withTexts(texts: readonly string[]): readonly Entry[] {
    return this.#all.filter(({ text }) => texts.includes(text));
  }

  async #set(key: string, entries: readonly Entry[]): Promise<DebugProtocol.Breakpoint[]> {
    this.#entries.set(key, entries);
    await this.send();
    return entries.map(stateOf);
  }
}

function stateOf({ id, text, place, problem }: Entry): DebugProtocol.Breakpoint {
  return {
    id,
    verified: problem === '',
    message: problem === '' ? `Pauses at: ${text}` : problem,
    ...(place && { line: place.line }),
  };
}

/** The condition of a breakpoint is the value that its field must get. */
function withValue(text: string, condition = ''): string {
  return condition.trim() === '' ? text : `${text} = ${condition.replace(/^\s*=*\s*/, '')}`;
}

/** VS Code sends a path for a file, and a URI for other documents. */
async function textOf(path: string): Promise<string> {
  try {
    const uri = /^[a-z][\w+.-]+:/i.test(path) ? vscode.Uri.parse(path) : vscode.Uri.file(path);
    return (await vscode.workspace.openTextDocument(uri)).getText();
  } catch {
    // The file was deleted, so its lines have no fields.
    return '';
  }
}
