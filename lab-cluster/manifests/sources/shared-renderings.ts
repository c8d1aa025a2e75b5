// Lets two versions of a repository share each rendering whose inputs are equal.
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { RenderOptions } from './source-types.ts';

interface Inputs {
  readonly files: SourceFiles;
  readonly build?: RenderOptions['build'];
}

type Answer = string | boolean | readonly string[] | Uint8Array | undefined;
type Read = readonly [question: (inputs: Inputs) => Answer, answer: Answer];

export class SharedRenderings {
  readonly #known = new Map<string, { readonly reads: readonly Read[]; readonly result: unknown }>();

  /** `request` is all else that the result depends on, as JSON. */
  get<Result>(request: unknown, inputs: Inputs, render: (inputs: Inputs) => Result): Result {
    const { additions, ...options } = inputs.build ?? {};
    const key = JSON.stringify([request, options, additions?.fields, additions?.placeOf([])]);
    const known = this.#known.get(key);
    if (known?.reads.every(([question, answer]) => isSame(question(inputs), answer))) return known.result as Result;
    const reads: Read[] = [[({ build }) => build?.additions?.text, additions?.text]];
    const result = render(recording(inputs, reads));
    this.#known.set(key, { reads, result });
    return result;
  }
}

function recording(inputs: Inputs, reads: Read[]): Inputs {
  const ask = <Own extends Answer>(question: (inputs: Inputs) => Own): Own => {
    const answer = question(inputs);
    reads.push([question, answer]);
    return answer;
  };
  const isKeptOut = (path: string): boolean => ask(({ build }) => build?.isKeptOut?.(path) === true);
  return {
    files: {
      text: (path) => ask(({ files }) => files.text(path)),
      bytes: (path) => ask(({ files }) => files.bytes(path)),
      names: (path) => ask(({ files }) => files.names(path)),
      realPath: (path) => ask(({ files }) => files.realPath?.(path)),
    },
    build: inputs.build?.isKeptOut === undefined ? inputs.build : { ...inputs.build, isKeptOut },
  };
}

/** Git and the disk list a folder in different orders. */
function isSame(one: Answer, other: Answer): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  if (one.length !== other.length) return false;
  return ArrayBuffer.isView(one)
    ? one.every((byte, at) => byte === other[at])
    : new Set([...one, ...other]).size === one.length;
}
