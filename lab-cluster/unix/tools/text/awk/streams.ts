// The files and commands that an awk program reads and writes besides its input.
import type { Task } from '../../../../base/sim/sim.ts';
import { errorText, isDiskFull } from '../../../files/error-text.ts';
import type { Bytes, Child, OpenFile } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
import { RecordReader } from './record-reader.ts';
import type { Output } from './syntax.ts';

interface OutputStream {
  readonly file: OpenFile;
  readonly child: Child | undefined;
  pending: Bytes;
}

interface InputStream {
  readonly reader: RecordReader;
  readonly file: OpenFile;
  readonly child: Child | undefined;
}

const FULL = 1 << 16;

export class AwkStreams {
  readonly #io: ToolIo;
  readonly #outputs = new Map<Bytes, OutputStream>();
  readonly #inputs = new Map<Bytes, InputStream>();

  constructor(io: ToolIo) {
    this.#io = io;
  }

  *write(mode: Output['mode'], name: Bytes, text: Bytes): Task<void> {
    if (mode !== '|' && (name === '/dev/stdout' || name === '-')) return this.#io.print(text);
    if (mode !== '|' && name === '/dev/stderr') return yield* this.#io.process.complain(text);
    let stream = this.#outputs.get(name);
    if (stream === undefined)
      this.#outputs.set(name, (stream = mode === '|' ? this.#startWriter(name) : this.#openOutput(name, mode)));
    stream.pending += text;
    if (stream.pending.length >= FULL) yield* flushStream(stream);
  }

  /** Undefined: it cannot be opened. */
  reader(kind: 'file' | 'command', name: Bytes): RecordReader | undefined {
    let stream = this.#inputs.get(name);
    if (stream === undefined) {
      const opened = kind === 'file' ? this.#openInput(name) : this.#startReader(name);
      if (opened === undefined) return undefined;
      this.#inputs.set(name, (stream = opened));
    }
    return stream.reader;
  }

  *flush(): Task<void> {
    yield* this.#io.flush();
    for (const stream of this.#outputs.values()) yield* flushStream(stream);
  }

  /** The exit code of a command, and 0 for a file. */
  *close(name: Bytes): Task<number> {
    const output = this.#outputs.get(name);
    const input = this.#inputs.get(name);
    if (output !== undefined) yield* flushStream(output);
    this.#outputs.delete(name);
    this.#inputs.delete(name);
    output?.file.release?.();
    input?.file.release?.();
    const child = output?.child ?? input?.child;
    return child === undefined ? 0 : yield* child.wait();
  }

  *closeAll(): Task<void> {
    yield* this.flush();
    for (const name of [...this.#inputs.keys(), ...this.#outputs.keys()]) yield* this.close(name);
  }

  *run(command: Bytes): Task<number> {
    yield* this.flush();
    const child = this.#io.process.start(['/bin/sh', '-c', command]);
    return child.ok ? yield* child.value.wait() : 127;
  }

  #openOutput(path: Bytes, mode: '>' | '>>'): OutputStream {
    const options = { write: true, create: true, append: mode === '>>', truncate: mode === '>' };
    const file = this.#io.process.files.open(path, options);
    if (!file.ok) throw new ToolFailure(`can't open '${path}': ${errorText(file.error)}`);
    return { file: file.value, child: undefined, pending: '' };
  }

  #startWriter(command: Bytes): OutputStream {
    const { reader, writer } = this.#io.process.system.createPipe();
    return { file: writer, child: this.#startShell(command, 0, reader), pending: '' };
  }

  #startReader(command: Bytes): InputStream {
    const { reader, writer } = this.#io.process.system.createPipe();
    return { reader: new RecordReader(this.#io, reader), file: reader, child: this.#startShell(command, 1, writer) };
  }

  #startShell(command: Bytes, descriptor: 0 | 1, file: OpenFile): Child {
    const child = this.#io.process.start(['/bin/sh', '-c', command], { descriptors: new Map([[descriptor, file]]) });
    if (!child.ok) throw new ToolFailure(`can't execute 'sh': ${errorText(child.error)}`);
    return child.value;
  }

  #openInput(path: Bytes): InputStream | undefined {
    const file = this.#io.open(path);
    return file.ok ? { reader: new RecordReader(this.#io, file.value), file: file.value, child: undefined } : undefined;
  }
}

function* flushStream(stream: OutputStream): Task<void> {
  const text = stream.pending;
  stream.pending = '';
  const written = text === '' ? undefined : yield* stream.file.write(text);
  if (written?.ok === false && isDiskFull(written.error))
    throw new ToolFailure(`write error: ${errorText(written.error)}`);
}
