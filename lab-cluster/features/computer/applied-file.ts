// Describes a file or an overlay of the user's folders that kubectl has applied, so that the editor can follow its
// objects.
import { namesOf } from '../../clients/kubectl/manifest-names.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import type { SharedFolder } from './shared-folder.ts';
import type { AppliedFile } from './terminal-messages.ts';
import { posix } from '../../base/text/slash-paths.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import { shownText } from '../../base/text/file-text.ts';
import { readBytes } from '../../clients/kubectl/cli/files.ts';

/** The sources that each process has reported. kubectl names them for every object. */
const reported = new WeakMap<Process, Set<string>>();

/** Undefined for standard input, an address, a file of the simulated computer, and a file that was reported already. */
export function appliedFile(
  process: Process,
  source: string,
  folders: readonly SharedFolder[],
): Omit<AppliedFile, 'namespace'> | undefined {
  const known = reported.get(process) ?? new Set();
  if (known.has(source)) return undefined;
  reported.set(process, known.add(source));
  const whole = posix.join(posix.isAbsolute(source) ? '/' : toText(process.folder), source);
  const folder = folders.find(({ path }) => `${whole}/`.startsWith(`${toText(path)}/`));
  const facts = process.files.facts(toBytes(whole));
  if (folder === undefined || !facts.ok) return undefined;
  const text = facts.value.type === 'file' ? shownText(readBytes(process, whole)) : '';
  const outlines = splitDocuments(text).flatMap(({ start, text: own }) =>
    readObjects(own).objects.map((object) => ({ ...namesOf(object), start, end: start + own.length })),
  );
  return { folder: folder.key, path: posix.relative(toText(folder.path), whole), text, outlines };
}
