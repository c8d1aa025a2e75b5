// The devices in /dev.
import type { Rng, Task } from '../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../program.ts';
import type { Attempt } from './files.ts';
import type { FilesUser } from './files-user.ts';

const DEFAULT_READ = 65_536;
/** Simplified: as in Linux before 5.18, a larger read of random bytes is cut short. */
const MAX_RANDOM_READ = 32 * 1024 * 1024;
/** A browser's worker has a small stack, which more arguments would overflow. */
const CODES_AT_ONCE = 4096;

const BYTES_PER_STEP: Readonly<Record<string, number>> = { zero: 65_536, full: 65_536, random: 1024, urandom: 1024 };
/** So short reads stay free. */
const STEPS_AT_ONCE = 256;

const writeNothing = function* (bytes: Bytes): Task<Attempt<number>> {
  return { ok: true, value: bytes.length };
};

const nullDevice: OpenFile = {
  isTerminal: false,
  *read() {
    return '';
  },
  write: writeNothing,
};

const zeroDevice: OpenFile = {
  isTerminal: false,
  *read(maxBytes = DEFAULT_READ) {
    return '\0'.repeat(maxBytes);
  },
  write: writeNothing,
};

const fullDevice: OpenFile = {
  ...zeroDevice,
  *write() {
    return { ok: false, error: 'ENOSPC' };
  },
};

export function openDevice(device: Bytes, rng: Rng, user: FilesUser): Attempt<OpenFile> {
  if (device === 'null') return { ok: true, value: nullDevice };
  if (device === 'zero') return { ok: true, value: zeroDevice };
  if (device === 'full') return { ok: true, value: fullDevice };
  if (device === 'random' || device === 'urandom') return { ok: true, value: randomDevice(rng) };
  const terminal =
    device === 'tty'
      ? [0, 1, 2].map((number) => user.descriptors.get(number)).find((file) => file?.isTerminal)
      : undefined;
  return terminal === undefined ? { ok: false, error: 'ENXIO' } : { ok: true, value: terminal };
}

/** Random bytes, at most 64 KiB. */
export function drawBytes(rng: Rng, maxBytes: number): Bytes {
  return randomBytes(rng, Math.min(maxBytes, DEFAULT_READ));
}

function randomBytes(rng: Rng, count: number): Bytes {
  const parts: Bytes[] = [];
  for (let left = count; left > 0; left -= CODES_AT_ONCE) {
    const codes: number[] = [];
    for (let i = Math.min(left, CODES_AT_ONCE); i > 0; i--) codes.push(rng.below(256));
    parts.push(String.fromCharCode.apply(undefined, codes));
  }
  return parts.join('');
}

function randomDevice(rng: Rng): OpenFile {
  return {
    isTerminal: false,
    *read(maxBytes = DEFAULT_READ) {
      return randomBytes(rng, Math.min(maxBytes, MAX_RANDOM_READ));
    },
    write: writeNothing,
  };
}

/**
 * These never end and never wait, so a reader must pay with CPU time. Otherwise it could keep everything else from
 * running.
 */
export function withReadingCost(
  device: Bytes,
  file: OpenFile,
  work: (steps: number) => Task<void> | undefined,
): OpenFile {
  const bytesPerStep = BYTES_PER_STEP[device];
  if (bytesPerStep === undefined) return file;
  let owedSteps = 0;
  return {
    ...file,
    *read(maxBytes) {
      const bytes = yield* file.read(maxBytes);
      owedSteps += 1 + Math.floor(bytes.length / bytesPerStep);
      if (owedSteps < STEPS_AT_ONCE) return bytes;
      const steps = owedSteps;
      owedSteps = 0;
      yield* work(steps) ?? [];
      return bytes;
    },
  };
}
