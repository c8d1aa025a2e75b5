// What runs in place of a compiled program, such as one that the user has downloaded.
import type { Bytes, Program } from '../program.ts';

/** For Linux, macOS or Windows. */
export function isRealBinary(content: Bytes): boolean {
  return (
    ['\x7fELF', '\xcf\xfa\xed\xfe', '\xca\xfe\xba\xbe', 'MZ\x90'].some((start) => content.startsWith(start)) &&
    content.length > 64
  );
}

/** Tutorials install kubectl, helm or minikube over ours, which must not leave the computer without them. */
export function insteadOfBinary(path: Bytes, programs: ReadonlyMap<Bytes, Program>): Program {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return function* (process) {
    const own = process.system.network.download === undefined ? undefined : programs.get(name);
    const text = `${path} is a compiled program, and running it is not simulated`;
    process.record({ type: 'feature', text });
    yield* process.complain(
      `kubelab: ${text}. ${own ? `The simulated ${name} runs instead.` : 'Run it outside kubelab.'}\n`,
    );
    return own === undefined ? 126 : yield* own(process);
  };
}
