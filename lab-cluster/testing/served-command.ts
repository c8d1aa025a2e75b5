// Runs `kubelab serve` in the process of a test, and collects its output.
import { parseArguments, type ServeArguments } from '../command/arguments.ts';
import { serve } from '../command/serve.ts';

export interface Ready {
  readonly ready: boolean;
  readonly server: string;
  readonly kubeconfig: string;
  readonly pid: number;
  readonly etcd?: string;
}

export class ServedCommand {
  readonly out: string[] = [];
  readonly err: string[] = [];
  readonly code: Promise<number>;
  readonly #started: Promise<void>;
  #end: () => void = () => {};

  constructor(...flags: readonly string[]) {
    let isStarted = (): void => {};
    this.#started = new Promise((resolve) => {
      isStarted = resolve;
    });
    const output = {
      out: (line: string): void => {
        this.out.push(line);
        isStarted();
      },
      err: (line: string): void => void this.err.push(line),
    };
    const signals = {
      onEnd: (act: () => void) => {
        this.#end = act;
        return () => {};
      },
    };
    this.code = serve(serveArgumentsOf(flags), output, signals);
    void this.code.then(isStarted);
  }

  /** Rejects with the error output if the command ends before it is ready. */
  async ready(): Promise<Ready> {
    await this.#started;
    const [line] = this.out;
    if (line === undefined) throw new Error(this.err.join('\n'));
    return JSON.parse(line) as Ready;
  }

  end(): Promise<number> {
    this.#end();
    return this.code;
  }
}

export function serveArgumentsOf(flags: readonly string[]): ServeArguments {
  const args = parseArguments(['serve', ...flags]);
  if (args.command !== 'serve') throw new Error(JSON.stringify(args));
  return args;
}
