// Prints the progress of a build and its error: as BuildKit does with `--progress=plain`, or as podman does.
import type { Task } from '../../../base/sim/sim.ts';
import type { BuiltImage } from '../../../components/node/images/built/built-image.ts';
import type { Bytes } from '../../../unix/program.ts';
import { type Call, hasFlag, say, warn } from '../command.ts';
import { digits, nowMs } from '../engine.ts';
import type { BuildError, Dockerfile, Instruction } from './dockerfile.ts';

export interface Progress {
  /** `stage`: the index of the instruction's stage. */
  begin(file: Dockerfile, stage: number, at: Instruction, shown: string): Task<void>;
  output(bytes: Bytes): Task<void>;
  end(step: { readonly key: string; readonly isCached: boolean }): Task<void>;
  finish(image: BuiltImage, names: readonly string[]): Task<void>;
  /** Returns the exit code. */
  fail(error: BuildError, file: { readonly name: string; readonly text: string }): Task<number>;
}

export function createProgress(call: Call): Progress {
  const progress = call.tool === 'docker' ? new BuildKitProgress(call) : new PodmanProgress(call);
  if (!hasFlag(call, 'quiet')) return progress;
  return {
    *begin() {},
    *output() {},
    *end() {},
    *finish({ id }) {
      yield* say(call, call.tool === 'docker' ? id : digits(id));
    },
    fail: (error, file) => progress.fail(error, file),
  };
}

const SHOWN = /^(?:FROM|RUN|COPY|ADD|WORKDIR)$/;
const RULE = '--------------------';

class BuildKitProgress implements Progress {
  readonly #call: Call;
  #number = 0;
  /** Absent between steps. */
  #startMs: number | undefined;
  #isInLine = false;

  constructor(call: Call) {
    this.#call = call;
  }

  *begin({ stages }: Dockerfile, index: number, at: Instruction, shown: string): Task<void> {
    const stage = stages[index];
    if (stage === undefined || !SHOWN.test(at.keyword)) return;
    const steps = [stage.from, ...stage.steps].filter(({ keyword }) => SHOWN.test(keyword));
    const name = stages.length === 1 && stage.name === undefined ? '' : `${stage.name ?? `stage-${index}`} `;
    this.#startMs = nowMs(this.#call);
    yield* warn(this.#call, `#${++this.#number} [${name}${steps.indexOf(at) + 1}/${steps.length}] ${shown}`);
  }

  *output(bytes: Bytes): Task<void> {
    const prefix = `#${this.#number} ${this.#seconds().toFixed(3)} `;
    const text = bytes.replace(/\n(?!$)/g, `\n${prefix}`);
    yield* this.#call.process.complain(this.#isInLine ? text : prefix + text);
    this.#isInLine = !bytes.endsWith('\n');
  }

  *end({ isCached }: { readonly isCached: boolean }): Task<void> {
    yield* this.#close(isCached ? 'CACHED' : `DONE ${this.#seconds().toFixed(1)}s`);
  }

  *finish({ id }: BuiltImage, names: readonly string[]): Task<void> {
    const lines = [
      'exporting to image',
      'exporting layers done',
      `writing image ${id} done`,
      ...names.map((name) => `naming to ${name} done`),
      'DONE 0.0s',
    ];
    yield* warn(this.#call, ...lines.map((line) => `#${this.#number + 1} ${line}`));
  }

  *fail({ message, at }: BuildError, { name, text }: { readonly name: string; readonly text: string }): Task<number> {
    yield* this.#close(`ERROR: ${message}`);
    if (at !== undefined) {
      const first = Math.max(1, at.line - 2);
      const lines = text.split(/\r?\n/).slice(first - 1, at.lastLine + 2);
      const marked = (line: string, number: number): string =>
        ` ${String(number).padStart(3)} | ${number >= at.line && number <= at.lastLine ? '>>>' : '   '} ${line}`;
      yield* warn(
        this.#call,
        `${name}:${at.line}`,
        RULE,
        ...lines.map((line, index) => marked(line, first + index)),
        RULE,
      );
    }
    yield* warn(this.#call, `ERROR: failed to build: failed to solve: ${message}`);
    return 1;
  }

  *#close(result: string): Task<void> {
    if (this.#startMs === undefined) return;
    yield* warn(this.#call, `${this.#isInLine ? '\n' : ''}#${this.#number} ${result}`, '');
    this.#startMs = undefined;
    this.#isInLine = false;
  }

  #seconds(): number {
    return (nowMs(this.#call) - (this.#startMs ?? 0)) / 1000;
  }
}

class PodmanProgress implements Progress {
  readonly #call: Call;
  #step: Instruction | undefined;

  constructor(call: Call) {
    this.#call = call;
  }

  *begin({ stages }: Dockerfile, index: number, at: Instruction): Task<void> {
    const steps = stages[index]?.steps ?? [];
    this.#step = at;
    const stage = stages.length === 1 ? '' : `[${index + 1}/${stages.length}] `;
    yield* say(this.#call, `${stage}STEP ${steps.indexOf(at) + 2}/${steps.length + 1}: ${at.source}`);
  }

  *output(bytes: Bytes): Task<void> {
    yield* this.#call.process.print(bytes);
  }

  *end({ key, isCached }: { readonly key: string; readonly isCached: boolean }): Task<void> {
    if (this.#step?.keyword !== 'FROM')
      yield* say(this.#call, ...(isCached ? [`--> Using cache ${digits(key)}`] : []), `--> ${digits(key, 12)}`);
  }

  *finish({ id }: BuiltImage, names: readonly string[]): Task<void> {
    const [tag] = this.#call.flags.get('tag') ?? [];
    yield* say(
      this.#call,
      `COMMIT${tag === undefined ? '' : ` ${tag}`}`,
      `--> ${digits(id, 12)}`,
      ...names.map((name) => `Successfully tagged ${name}`),
      digits(id),
    );
  }

  *fail({ podman, at, exitCode = 125 }: BuildError): Task<number> {
    const step =
      at === undefined
        ? ''
        : at.keyword === 'FROM'
          ? 'creating build container: '
          : `building at STEP "${at.source}": `;
    yield* warn(this.#call, `Error: ${step}${podman}`);
    return exitCode;
  }
}
