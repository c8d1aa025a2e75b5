// The operators of `test`, `[` and `[[` on files, texts and numbers.
import type { FileFacts } from '../../files/files.ts';
import type { Bytes, Process } from '../../program.ts';

const isOfType =
  (type: FileFacts['type']) =>
  (facts: FileFacts): boolean =>
    facts.type === type;

const fileTests: Readonly<Record<string, (facts: FileFacts, process: Process) => boolean>> = {
  '-a': () => true,
  '-e': () => true,
  '-f': isOfType('file'),
  '-d': isOfType('folder'),
  '-p': isOfType('pipe'),
  '-S': isOfType('socket'),
  '-b': () => false,
  '-c': isOfType('device'),
  '-s': ({ sizeBytes }) => sizeBytes > 0,
  '-u': ({ mode }) => (mode & 0o4000) !== 0,
  '-g': ({ mode }) => (mode & 0o2000) !== 0,
  '-k': ({ mode }) => (mode & 0o1000) !== 0,
  '-O': ({ uid }, process) => uid === process.uid,
  '-G': ({ gid }, process) => gid === process.gid,
};

const rights = { '-r': 'read', '-w': 'write', '-x': 'execute' } as const;

/** Undefined: there is no such operator. */
export function testUnary(process: Process, operator: string, operand: Bytes): boolean | undefined {
  if (operator === '-n') return operand !== '';
  if (operator === '-z') return operand === '';
  if (operator === '-t') return process.descriptors.get(Number(operand))?.isTerminal === true;
  if (operator === '-L' || operator === '-h') {
    const facts = process.files.linkFacts(operand);
    return facts.ok && facts.value.type === 'link';
  }
  if (operator === '-r' || operator === '-w' || operator === '-x')
    return process.files.mayAccess(operand, rights[operator]);
  const test = fileTests[operator];
  if (test === undefined) return undefined;
  const facts = process.files.facts(operand);
  return facts.ok && test(facts.value, process);
}

export function isFileTest(operator: string): boolean {
  return /^-[^nztov]$/.test(operator);
}

export function compareNumbers(operator: string, left: bigint, right: bigint): boolean | undefined {
  switch (operator) {
    case '-eq':
      return left === right;
    case '-ne':
      return left !== right;
    case '-lt':
      return left < right;
    case '-le':
      return left <= right;
    case '-gt':
      return left > right;
    case '-ge':
      return left >= right;
    default:
      return undefined;
  }
}

/** `-nt`, `-ot` and `-ef`. */
export function compareFiles(process: Process, operator: string, left: Bytes, right: Bytes): boolean | undefined {
  if (operator !== '-nt' && operator !== '-ot' && operator !== '-ef') return undefined;
  const [first, second] = [process.files.facts(left), process.files.facts(right)];
  if (operator === '-ef') return first.ok && second.ok && first.value.inode === second.value.inode;
  const [firstTime, secondTime] = [first, second].map((facts) =>
    facts.ok ? facts.value.modifiedAt : Number.NEGATIVE_INFINITY,
  );
  return operator === '-nt' ? (firstTime ?? 0) > (secondTime ?? 0) : (firstTime ?? 0) < (secondTime ?? 0);
}
