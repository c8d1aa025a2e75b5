// The log of a container's processes: lines with the time of their end, like the log files that containerd writes on a
// node.
// Models internal/cri/io/logger.go of containerd.
import type { Micros } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import type { Unsimulated } from '../../../unix/unsimulated.ts';
import type { LogChunk } from './log-chunks.ts';

/** Older chunks, compressed. A server under steady traffic logs for days before its log is full. */
interface Block {
  readonly firstUs: Micros;
  readonly lastUs: Micros;
  readonly packed: Bytes;
}

const CHUNKS_PER_BLOCK = 2048;
/**
 * `--container-log-max-size` of the kubelet. Simplified: a full log starts again at once, and earlier files cannot be
 * read.
 */
const MAX_BYTES = 10 * 1024 * 1024;
/** `max_container_log_line_size` of containerd. A longer line is logged in parts. */
const MAX_LINE_BYTES = 16 * 1024;

export class ContainerLog {
  /** Like the lines, these facts outlast the processes. */
  readonly unsimulated: Unsimulated[] = [];
  #blocks: Block[] = [];
  #chunks: LogChunk[] = [];
  #bytes = 0;
  /** Lines without an end, for standard output and standard error. */
  readonly #unfinished: [Bytes, Bytes] = ['', ''];

  /** `stream`: 0 for standard output, 1 for standard error. */
  write(stream: 0 | 1, bytes: Bytes, atUs: Micros): void {
    const text = this.#unfinished[stream] + bytes;
    const end = text.lastIndexOf('\n') + 1;
    if (end > 0) this.#add(text.slice(0, end), atUs);
    let rest = text.slice(end);
    for (; rest.length >= MAX_LINE_BYTES; rest = rest.slice(MAX_LINE_BYTES))
      this.#add(rest.slice(0, MAX_LINE_BYTES), atUs);
    this.#unfinished[stream] = rest;
  }

  /** Logs what stands in unfinished lines, after the last process has ended. */
  end(atUs: Micros): void {
    for (const stream of [0, 1] as const) {
      if (this.#unfinished[stream] !== '') this.#add(this.#unfinished[stream], atUs);
      this.#unfinished[stream] = '';
    }
  }

  /** The bytes logged after `fromUs`, until `toUs` inclusive. */
  between(fromUs: Micros, toUs: Micros): readonly LogChunk[] {
    const older = this.#blocks.filter(({ firstUs, lastUs }) => lastUs > fromUs && firstUs <= toUs).flatMap(unpack);
    return older.concat(this.#chunks).filter(({ atUs }) => atUs > fromUs && atUs <= toUs);
  }

  /** A start for `between` that gives at least the last 2,000 lines until `toUs`, without unpacking the whole log. */
  tailFromUs(toUs: Micros): Micros {
    return this.#blocks.findLast(({ lastUs }) => lastUs <= toUs)?.firstUs ?? -1;
  }

  #add(text: Bytes, atUs: Micros): void {
    if (this.#bytes + text.length > MAX_BYTES) {
      this.#blocks = [];
      this.#chunks = [];
      this.#bytes = 0;
    }
    this.#bytes += text.length;
    const earlier = this.#chunks.at(-1)?.atUs === atUs ? this.#chunks.pop() : undefined;
    this.#chunks.push({ atUs, text: (earlier?.text ?? '') + text });
    if (this.#chunks.length === 2 * CHUNKS_PER_BLOCK) this.#blocks.push(pack(this.#chunks.splice(0, CHUNKS_PER_BLOCK)));
  }
}

function pack(chunks: readonly LogChunk[]): Block {
  const parts = loadPrograms().deflate(toBytes(JSON.stringify(chunks)));
  return { firstUs: chunks[0]?.atUs ?? 0, lastUs: chunks.at(-1)?.atUs ?? 0, packed: [...parts].join('') };
}

function unpack({ packed }: Block): LogChunk[] {
  const parts = loadPrograms().inflate(packed, 0);
  return JSON.parse(toText([...parts].join(''))) as LogChunk[];
}
