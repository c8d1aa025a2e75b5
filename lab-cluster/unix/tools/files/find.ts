// find: walks through folders, and tests and treats each file.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';
import { type Expression, parseExpression } from '../shared/find-expression.ts';
import type { FindRun, Found } from '../shared/find-types.ts';
import { baseName, joinPath } from '../shared/paths.ts';

export const find = defineTool({
  names: ['find'],
  run: textTool({
    // Everything after the paths is an expression.
    options: PLAIN_ARGUMENTS,
    usage: '[-HL] [PATH]... [OPTIONS] [ACTIONS]',
    hasNoHint: true,
    *run(io, { operands }) {
      const words = [...operands];
      let links: 'keep' | 'follow arguments' | 'follow' = 'keep';
      for (; words[0] === '-L' || words[0] === '-H' || words[0] === '-P'; words.shift()) {
        links = words[0] === '-L' ? 'follow' : words[0] === '-H' ? 'follow arguments' : 'keep';
      }
      const start = words.findIndex((word) => /^(-.|[(!])/.test(word));
      const paths = start < 0 ? words : words.slice(0, start);
      const search = new Search(io, parseExpression(io, start < 0 ? [] : words.slice(start)), links);
      for (const path of paths.length === 0 ? ['.'] : paths) yield* search.visit(path, 0, undefined);
      return yield* search.finish();
    },
  }),
});

class Search {
  readonly #io: ToolIo;
  readonly #expression: Expression;
  readonly #links: 'keep' | 'follow arguments' | 'follow';
  readonly #run: FindRun = { exitCode: 0, hasQuit: false };

  constructor(io: ToolIo, expression: Expression, links: 'keep' | 'follow arguments' | 'follow') {
    this.#io = io;
    this.#expression = expression;
    this.#links = expression.options.followsLinks ? 'follow' : links;
  }

  /** `device`: the file system of the argument, for -xdev. */
  *visit(path: Bytes, depth: number, device: number | undefined): Task<void> {
    if (this.#run.hasQuit) return undefined;
    const { files } = this.#io.process;
    const { options } = this.#expression;
    yield* this.#io.process.work(1);
    const follows = this.#links === 'follow' || (this.#links === 'follow arguments' && depth === 0);
    const followed = follows ? files.facts(path) : undefined;
    const facts = followed?.ok === true ? followed : files.linkFacts(path);
    if (!facts.ok) return yield* this.#fail(path, errorText(facts.error));
    const found: Found = { path, name: baseName(path), facts: facts.value, depth, isPruned: false };
    const isTested = depth >= options.minDepth;
    if (isTested && !options.isDepthFirst) yield* this.#expression.test(found, this.#run);
    const isFolder = facts.value.type === 'folder' && !found.isPruned && depth < options.maxDepth;
    const isSameDevice = !options.staysOnDevice || device === undefined || device === facts.value.device;
    if (isFolder && isSameDevice && !this.#run.hasQuit)
      yield* this.#visitFolder(path, depth, device ?? facts.value.device);
    if (isTested && options.isDepthFirst && !this.#run.hasQuit) yield* this.#expression.test(found, this.#run);
    return undefined;
  }

  *finish(): Task<number> {
    yield* this.#expression.finish(this.#run);
    return this.#run.exitCode;
  }

  *#visitFolder(path: Bytes, depth: number, device: number): Task<void> {
    const names = this.#io.process.files.list(path);
    if (!names.ok) return yield* this.#fail(path, errorText(names.error));
    for (const name of names.value) yield* this.visit(joinPath(path, name), depth + 1, device);
    return undefined;
  }

  *#fail(path: Bytes, text: string): Task<void> {
    if (path === '') throw new ToolFailure(text);
    this.#run.exitCode = 1;
    yield* this.#io.complain(`${path}: ${text}`);
  }
}
