// Carries out COPY and ADD: from the build context, from another stage or image, or from a heredoc.
// Models dispatchCopy of BuildKit's frontend/dockerfile/dockerfile2llb.
import type { Task } from '../../../base/sim/sim.ts';
import {
  type LayerEntry,
  MAX_IMAGE_BYTES,
  mayBeCreated,
  type Unknowns,
} from '../../../components/node/images/built/built-image.ts';
import { readTar } from '../../../components/node/images/built/read-archive.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import { isWithin } from '../../../components/node/images/configured-by.ts';
import { makeFolders } from '../../../components/node/make-folders.ts';
import { unpackEntries } from '../../../components/node/runtime/image-layers.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Volume } from '../../../unix/files/volume.ts';
import type { Bytes } from '../../../unix/program.ts';
import { compilePattern, isPattern, matches } from '../../../unix/shell/expand/pattern.ts';
import type { EngineName } from '../engine.ts';
import { unzipped } from '../unzipped.ts';
import { BuildError, type Instruction } from './dockerfile.ts';
import type { IsIgnored } from './ignore-file.ts';
import { accountOf, filesOfStage, folderOfStage, mayExist, type Stage } from './stage.ts';
import { expandText, expandWord, type Scope, splitWords } from './words.ts';

/** The build context, or the files of a stage. */
export interface Source {
  readonly files: Files;
  /** '' for the root. */
  readonly root: Bytes;
  readonly isIgnored: IsIgnored;
  readonly stage?: Stage;
  /**
   * Present for the context of a project: the files that `files` leaves out. CI may also add files before the real
   * build.
   */
  readonly unread?: readonly string[];
}

export interface CopyOrder {
  readonly tool: EngineName;
  readonly at: Instruction;
  readonly stage: Stage;
  readonly scope: Scope;
  readonly source: Source;
}

/** One file, or the content of a folder. The paths of `entries` are relative to it: '' is the file or folder itself. */
interface Piece {
  readonly name: Bytes;
  readonly entries: readonly LayerEntry[];
}

/** With more unread files, their whole folder counts as unknown. */
const MAX_PLACES = 20;

export function sourceOfStage(stage: Stage): Source {
  return { files: filesOfStage(stage), root: '', isIgnored: () => false, stage };
}

/** Copies into `volume`, and returns what it could only assume. */
export function* copyStep(order: CopyOrder, volume: Volume): Task<Unknowns> {
  const { tool, at, stage, scope, source } = order;
  const [refused] = at.flags.find(([name]) => /^(?:exclude|parents|unpack)$/.test(name)) ?? [];
  if (refused !== undefined) throw new BuildError(`kubelab does not simulate ${at.keyword} --${refused}`);
  const words = at.list ?? splitWords(at.text, scope.escape);
  const written = expandWord(words.at(-1) ?? '', scope);
  const target = cleanPath(written.startsWith('/') ? written : `${folderOfStage(stage)}/${written}`);
  const [steps, places, pieces] = [new Set<string>(), new Set<string>(), [] as Piece[]];
  for (const word of words.slice(0, -1)) {
    const heredoc = at.heredocs.find(({ marker }) => marker === word);
    const name = heredoc?.name ?? expandWord(word, scope);
    if (heredoc !== undefined) {
      const content = toBytes(heredoc.isQuoted ? heredoc.content : expandText(heredoc.content, scope));
      pieces.push({ name, entries: [{ path: '', type: 'file', mode: 0o644, uid: 0, gid: 0, content }] });
    } else if (/^(?:https?:\/\/|git@)/.test(name)) {
      if (at.keyword === 'COPY') throw new BuildError("source can't be a URL for COPY");
      steps.add(`the download of ADD (line ${at.line})`);
      places.add(target);
    } else {
      if (at.flags.some(([flag]) => flag === 'checksum'))
        throw new BuildError('checksum requires HTTP(S) or Git sources');
      const found = piecesOf(source, toBytes(name));
      const unknown = unknownsOf(order, name, found);
      if (found.length === 0 && unknown === undefined && !isPattern(name)) throw notFound(source, name);
      for (const step of unknown?.steps ?? []) steps.add(step);
      for (const place of unknown?.places ?? []) places.add(cleanPath(`${target}/${place}`));
      for (const piece of found) pieces.push(at.keyword === 'ADD' ? yield* unpacked(piece) : piece);
    }
  }
  if (tool === 'podman' && pieces.length + steps.size === 0) throw notFound(source, words[0] ?? '');
  const isFolder = /(?:\/|(?:^|\/)\.)$/.test(written) || (tool === 'podman' && pieces.length > 1);
  if (isFolder) makeFolders(filesOfStage({ volume }), toBytes(target));
  const change = changeOf(order);
  for (const piece of pieces) putPiece(volume, { ...piece, entries: piece.entries.map(change) }, toBytes(target));
  return { steps: [...steps], places: [...places] };
}

/** Copies one path of a source, for a mount of RUN. Returns false if it is missing. */
export function copyForMount(source: Source, name: string, volume: Volume, target: Bytes): boolean {
  const [piece] = piecesOf(source, toBytes(name));
  if (piece !== undefined) putPiece(volume, piece, target);
  return piece !== undefined;
}

export function notFound({ root }: Source, name: string): BuildError {
  const path = cleanPath(name);
  return new BuildError(`failed to compute cache key: failed to calculate checksum of ref: "${path}": not found`, {
    podman: `checking on sources under "${toText(root) || '/'}": copier: stat: "${path}": no such file or directory`,
  });
}

/** What a copy takes along of the assumptions of another stage. The places are relative to the target. */
function unknownsOf(
  { at, source: { stage, unread } }: CopyOrder,
  name: string,
  found: readonly Piece[],
): Unknowns | undefined {
  const path = cleanPath(isPattern(name) ? name.replace(/[^/]*[*?[].*$/s, '') : name);
  if (unread !== undefined) {
    if (found.length === 0) return { steps: [`the copy of ${name} (line ${at.line})`], places: [''] };
    const pattern = compilePattern(`${cleanPath(name)}*`);
    const isCopied = (file: string): boolean => (isPattern(name) ? matches(pattern, file) : isWithin(file, path));
    const places = unread.filter(isCopied).map((file) => file.slice(path.length));
    const steps = [`some files of ${at.keyword} (line ${at.line})`];
    return places.length === 0
      ? undefined
      : { steps, places: places.length > MAX_PLACES || isPattern(name) ? [''] : places };
  }
  if (stage === undefined) return undefined;
  const { unknowns } = stage.recipe;
  if (found.length === 0) {
    if (!mayExist(stage, isPattern(name) ? cleanPath(name.replaceAll('*', 'x')) : path)) return undefined;
    return {
      steps: [...(mayBeCreated(unknowns, path) ? unknowns.steps : []), `the copy of ${name} (line ${at.line})`],
      places: [''],
    };
  }
  if (!mayBeCreated(unknowns, path)) return undefined;
  const isFile = !isPattern(name) && found[0]?.entries[0]?.type === 'file';
  return {
    steps: unknowns.steps,
    places: isFile
      ? []
      : unknowns.places.flatMap((place) =>
          isWithin(path, place) ? [''] : isWithin(place, path) ? [place.slice(path.length)] : [],
        ),
  };
}

function piecesOf(source: Source, name: Bytes): readonly Piece[] {
  const { files, root } = source;
  let paths = [''];
  for (const part of cleanPath(name)
    .split('/')
    .filter((each) => each !== '')) {
    const pattern = isPattern(part) ? compilePattern(part) : undefined;
    paths = paths.flatMap((path) =>
      (pattern === undefined ? [part] : namesIn(files, `${root}${path}/`).filter((each) => matches(pattern, each))).map(
        (each) => `${path}/${each}`,
      ),
    );
  }
  return paths.flatMap((path) => {
    const real = files.resolve(`${root}${path}` || '/');
    if (!real.ok || !isWithin(real.value, root || '/')) return [];
    const entries = entriesAt(source, real.value.slice(root.length).replace(/^\/$/, ''), '', { bytes: 0 });
    return entries.length === 0 ? [] : [{ name: path.slice(path.lastIndexOf('/') + 1), entries }];
  });
}

function namesIn(files: Files, folder: Bytes): readonly Bytes[] {
  const names = files.list(folder);
  return names.ok ? names.value : [];
}

function entriesAt(source: Source, top: Bytes, path: Bytes, used: { bytes: number }): readonly LayerEntry[] {
  const { files, root, isIgnored, stage } = source;
  const whole = `${root}${top}${path}` || '/';
  const facts = files.linkFacts(whole);
  if (!facts.ok || whole === '/proc' || whole === '/sys') return [];
  const { type, mode, uid, gid } = facts.value;
  if (type !== 'file' && type !== 'folder' && type !== 'link') return [];
  const inside =
    type === 'folder' ? namesIn(files, whole).flatMap((name) => entriesAt(source, top, `${path}/${name}`, used)) : [];
  if (inside.length === 0 && top + path !== '' && isIgnored(top + path)) return [];
  const read = type === 'file' ? files.readFile(whole) : files.readLink(whole);
  const content = read.ok ? read.value : '';
  used.bytes += content.length;
  if (used.bytes > MAX_IMAGE_BYTES) throw tooLarge();
  return [{ path, type, mode, content, ...(stage === undefined ? { uid: 0, gid: 0 } : { uid, gid }) }, ...inside];
}

export function tooLarge(): BuildError {
  return new BuildError(
    `kubelab keeps at most ${MAX_IMAGE_BYTES >> 20} MiB of files for an image. Leave some out with a .dockerignore`,
  );
}

/** ADD unpacks a tar archive. */
function* unpacked(piece: Piece): Task<Piece> {
  const [file] = piece.entries;
  if (file?.type !== 'file') return piece;
  if (file.content.startsWith('BZh9') || file.content.startsWith('\xfd7zXZ'))
    throw new BuildError('kubelab unpacks only plain tar archives and those of gzip');
  const entries = yield* readTar(unzipped(file.content) ?? '');
  if (entries === undefined || entries.length === 0) return piece;
  return {
    ...piece,
    entries: [{ ...file, type: 'folder', mode: 0o755, content: '' }, ...entries.filter(({ path }) => path !== '/')],
  };
}

/** Applies --chown and --chmod. */
function changeOf({ at, stage, scope }: CopyOrder): (entry: LayerEntry) => LayerEntry {
  const [chown, chmod] = ['chown', 'chmod'].map((flag) =>
    expandWord(at.flags.findLast(([name]) => name === flag)?.[1] ?? '', scope),
  );
  const owner = chown ? accountOf(stage, /^\d+$/.test(chown) ? `${chown}:${chown}` : chown) : undefined;
  if (chown && owner === undefined)
    throw new BuildError('invalid user index: -1', { podman: `looking up UID/GID for "${chown}": unknown user` });
  if (chmod && !/^(?:[0-7]{3,4}|[augo]*\+x)$/.test(chmod))
    throw new BuildError(`kubelab simulates only --chmod with an octal number or +x, not "${chmod}"`);
  return (entry) => ({
    ...entry,
    ...(owner && { uid: owner.uid, gid: owner.gid }),
    ...(chmod && { mode: chmod.endsWith('x') ? entry.mode | 0o111 : Number.parseInt(chmod, 8) }),
  });
}

function putPiece(volume: Volume, { name, entries }: Piece, target: Bytes): void {
  const files = filesOfStage({ volume });
  const old = files.facts(target);
  const isOntoFolder = old.ok && old.value.type === 'folder';
  const top = entries[0]?.type !== 'folder' && isOntoFolder ? `${target}/${name}` : target;
  for (const entry of entries) {
    const path = `${top}${entry.path}`.replace(/^\/+/, '/');
    makeFolders(files, path.slice(0, path.lastIndexOf('/')));
    const there = files.facts(path);
    const isFolderThere = there.ok && there.value.type === 'folder';
    if (there.ok && isFolderThere !== (entry.type === 'folder') && entry.type !== 'link')
      throw new BuildError(
        isFolderThere
          ? `cannot replace to directory ${toText(path)} with file`
          : `cannot copy to non-directory: ${toText(path)}`,
      );
    // An existing target keeps its owner, and a link to a folder stays a link.
    const isKept = isFolderThere && (entry.path === '' || files.readLink(path).ok);
    if (!isKept) unpackEntries(volume, [{ ...entry, path }]);
    if (!files.linkFacts(path).ok) throw new BuildError(`mkdir ${toText(path)}: not a directory`);
  }
}
