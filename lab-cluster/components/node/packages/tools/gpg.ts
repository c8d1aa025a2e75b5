// gpg on a node. Simplified: it only turns the text of a key into bytes, as the guides to apt's repositories use it.
import type { Task } from '../../../../base/sim/sim.ts';
import { latinOfBase64 } from '../../../../base/text/base64.ts';
import { errorText } from '../../../../unix/files/error-text.ts';
import type { Bytes, Process } from '../../../../unix/program.ts';
import { readAll } from '../../../../unix/read-all.ts';
import { readLine } from '../../commands/read-line.ts';
import { refuse } from './tool.ts';
import { noteOnUnlisted } from '../../../../unix/unsimulated.ts';

export function* runGpg(process: Process): Task<number> {
  const { files, descriptors } = process;
  const words = process.argv
    .slice(1)
    .flatMap((word) => (word.startsWith('--output=') ? ['-o', word.slice('--output='.length)] : [word]));
  const fail = (line: Bytes): Task<number> => refuse({ process }, [`gpg: ${line}`], 2);
  if (!words.includes('--dearmor') && !words.includes('--dearmour'))
    return yield* fail('kubelab simulates only --dearmor');
  const unread = words.find((word) => /^-(?!(?:o|-batch|-dearmou?r|-no-tty|-output|-yes)?$)/.test(word));
  if (unread !== undefined) yield* process.complain(noteOnUnlisted('gpg', unread));
  const at = words.findIndex((word) => word === '-o' || word === '--output');
  const source = words.find((word, index) => !word.startsWith('-') && (at < 0 || index !== at + 1));
  const target = at < 0 ? source && `${source}.gpg` : words[at + 1];
  const input = descriptors.get(0);
  const text =
    source === undefined
      ? ({ ok: true, value: input === undefined ? '' : yield* readAll(process, input) } as const)
      : files.readFile(source);
  if (!text.ok) return yield* fail(`can't open '${source}': ${errorText(text.error)}`);
  const key = dearmored(text.value);
  if (key === undefined) return yield* fail('no valid OpenPGP data found.');
  if (target === undefined) return (yield* process.print(key)) === undefined ? 0 : 2;
  // A real gpg asks before it replaces a file. The same content needs no question.
  const old = files.readFile(target);
  if (old.ok && old.value !== key && old.value !== '' && !words.includes('--yes')) {
    const terminal = descriptors.get(2);
    if (terminal?.isTerminal !== true || words.includes('--batch'))
      return yield* fail('dearmoring failed: File exists');
    yield* process.complain(`File '${target}' exists. Overwrite? (y/N) `);
    if (!/^y/i.test((yield* readLine(terminal)) ?? '')) return yield* fail('dearmoring failed: File exists');
  }
  const written = files.writeFile(target, key);
  return written.ok ? 0 : yield* fail(`can't create '${target}': ${errorText(written.error)}`);
}

export function dearmored(text: Bytes): Bytes | undefined {
  const body = /^-----BEGIN PGP [A-Z ]+-----\n(?:.+\n)*\n([\w+/=\n]+)/.exec(text)?.[1];
  return body === undefined ? undefined : latinOfBase64(body.replace(/^=.*/m, '').replaceAll('\n', ''));
}
