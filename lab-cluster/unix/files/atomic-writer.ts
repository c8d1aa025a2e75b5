// Updates the files of a ConfigMap, Secret or projected volume all at once, as the kubelet does it.
// Models pkg/volume/util/atomic_writer.go: the files stand in a folder with a date. The link `..data` leads to it, and
// the files that users see are links through `..data`. A new link replaces `..data` in one step.
import type { Rng } from '../../base/sim/sim.ts';
import type { Attempt } from './files.ts';
import type { Bytes } from '../program.ts';
import type { Volume } from './volume.ts';
import { filesOf } from './volume-files.ts';

export interface PayloadFile {
  readonly content: Bytes;
  readonly mode: number;
  /** The owner, if it is not root. */
  readonly uid?: number;
}

/** The files by path in the volume: `app.conf`, `tls/ca.crt`. */
export type Payload = ReadonlyMap<Bytes, PayloadFile>;

export interface WriterClock {
  /** Seconds since 1970. */
  readonly nowS: number;
  readonly rng: Rng;
}

const DATA = '..data';
const NEW_DATA = '..data_tmp';

/** Makes the volume contain exactly these files. Returns whether something changed. */
export function writeAtomically(volume: Volume, payload: Payload, clock: WriterClock): Attempt<boolean> {
  const files = filesOf(volume, clock);
  const before = files.readLink(`/${DATA}`);
  if (before.ok && isCurrent(volume, payload, clock)) return { ok: true, value: false };
  const folder = `..${dateOf(clock.nowS)}.${clock.rng.below(4_000_000_000)}`;
  const written = writeFolder(volume, folder, payload, clock);
  if (!written.ok) return written;
  files.remove(`/${NEW_DATA}`);
  files.symbolicLink(folder, `/${NEW_DATA}`);
  files.rename(`/${NEW_DATA}`, `/${DATA}`);
  const shown = new Set([...payload.keys()].map(firstName));
  for (const name of shown) files.symbolicLink(`${DATA}/${name}`, `/${name}`);
  const names = files.list('/');
  for (const name of names.ok ? names.value : [])
    if (!name.startsWith('..') && !shown.has(name)) files.remove(`/${name}`);
  if (before.ok) removeTree(volume, `/${before.value}`, clock);
  return { ok: true, value: true };
}

function isCurrent(volume: Volume, payload: Payload, clock: WriterClock): boolean {
  const files = filesOf(volume, clock);
  const paths = listTree(volume, `/${DATA}`, clock);
  if (paths.length !== payload.size) return false;
  return [...payload].every(([path, { content }]) => {
    const found = files.readFile(`/${DATA}/${path}`);
    return found.ok && found.value === content;
  });
}

function writeFolder(volume: Volume, folder: Bytes, payload: Payload, clock: WriterClock): Attempt<void> {
  const files = filesOf(volume, clock);
  const made = files.makeFolder(`/${folder}`, 0o755);
  if (!made.ok) return made;
  for (const [path, { content, mode, uid }] of payload) {
    const whole = `/${folder}/${path}`;
    for (let end = whole.indexOf('/', folder.length + 2); end > 0; end = whole.indexOf('/', end + 1)) {
      files.makeFolder(whole.slice(0, end), 0o755);
    }
    const written = files.writeFile(whole, content);
    if (!written.ok) return written;
    files.changeMode(whole, mode);
    if (uid !== undefined) files.changeOwner(whole, { uid });
  }
  return { ok: true, value: undefined };
}

/** The files below a folder. */
function listTree(volume: Volume, folder: Bytes, clock: WriterClock): readonly Bytes[] {
  const files = filesOf(volume, clock);
  const names = files.list(folder);
  return (names.ok ? names.value : []).flatMap((name) => {
    const path = `${folder}/${name}`;
    const facts = files.linkFacts(path);
    return facts.ok && facts.value.type === 'folder' ? listTree(volume, path, clock) : [path];
  });
}

function removeTree(volume: Volume, folder: Bytes, clock: WriterClock): void {
  const files = filesOf(volume, clock);
  const names = files.list(folder);
  for (const name of names.ok ? names.value : []) {
    const path = `${folder}/${name}`;
    const facts = files.linkFacts(path);
    if (facts.ok && facts.value.type === 'folder') removeTree(volume, path, clock);
    else files.remove(path);
  }
  files.removeFolder(folder);
}

function firstName(path: Bytes): Bytes {
  return path.split('/')[0] ?? path;
}

/** `2026_01_31_23_59_59` */
function dateOf(seconds: number): Bytes {
  return new Date(seconds * 1000).toISOString().slice(0, 19).replace(/[-T:]/g, '_');
}
