// Ends the input of an attached terminal when the user types a sequence of keys. The container keeps running.
// Models NewDetachableReader of kubectl/pkg/util/term.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../../unix/program.ts';
import { fail } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';

const DEFAULT_KEYS = 'ctrl-p,ctrl-q';

export const detachKeysFlag = {
  'detach-keys': {
    type: 'string',
    needs: 'AttachDetachKeys',
    default: DEFAULT_KEYS,
    help: 'The keys that end a session with a terminal.',
  },
} as const satisfies Flags;

export function detachableInput(read: () => Task<Bytes>, keys = ''): () => Task<Bytes> {
  const sequence = (keys || DEFAULT_KEYS).split(',').map(byteOf).join('');
  // What may be the start of the sequence waits for the next key.
  let held = '';
  return function* () {
    let passed = '';
    while (passed === '' && held !== sequence) {
      const bytes = yield* read();
      if (bytes === '') break;
      for (const byte of bytes) {
        if (held !== sequence) held += byte;
        if (!sequence.startsWith(held)) [passed, held] = [passed + held, ''];
      }
    }
    return passed;
  };
}

function byteOf(key: string): Bytes {
  if (key.length === 1) return key;
  if (/^ctrl-[a-z@[\\\]^_]$/.test(key)) return String.fromCharCode(key.charCodeAt(5) % 32);
  return key === 'DEL' ? '\x7f' : fail(`could not bind detach keys: Unknown character: '${key}'`);
}
