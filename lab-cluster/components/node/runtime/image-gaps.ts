// Says that a file or command which a container lacks may well exist in its real image.
import { toBytes } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Bytes, Program, System } from '../../../unix/program.ts';
import { type GapNotes, wholePath } from '../../../unix/system/gap-notes.ts';
import { hasUnknownFiles } from '../images/image-definition.ts';
import { possibleCommands } from './image-files.ts';
import type { ProgramHost } from './own-programs.ts';

type Container = Pick<ProgramHost, 'image' | 'config'>;

/** Their files come from the running container. */
const RUNTIME_FOLDERS = ['/dev', '/proc', '/run', '/sys', '/tmp', '/var/run'];
/** The full images of these languages contain build tools. */
const WITH_BUILD_TOOLS = /^(?:docker\.io\/)?(?:library\/)?(?:golang|node|python|ruby|rust)(?::(?!.*(?:alpine|slim))|$)/;
const BUILD_TOOLS = ['cc', 'g++', 'gcc', 'git', 'gpg', 'make', 'ssh'];

export function imageGapNotes(container: Container): GapNotes {
  const { image, config } = container;
  const unknown = (name: Bytes): Bytes | undefined =>
    possibleCommands(image, [name]).length === 0
      ? undefined
      : unknownText(container, `it is unknown whether it has ${name}`);
  return {
    onRejection: loadPrograms().noteOnRejection,
    onCommand(name) {
      if (WITH_BUILD_TOOLS.test(config.image) && BUILD_TOOLS.includes(name))
        return `the real image has ${name}, but it is not simulated. Skip this step, or bring its result in with kubectl cp.`;
      return hasUnknownFiles(image) && !loadPrograms().isMistypedProgram(name) ? unknown(name) : undefined;
    },
    onPath: (path) => (hasUnknownFiles(image) && isOfImage(container, path) ? unknown(path) : undefined),
  };
}

/** Makes `ls` say that it shows only a base system. `askedIn` returns the container if a user has typed the command. */
export function withListingNote(ls: Program, askedIn: (system: System) => Container | undefined): Program {
  return function* (process) {
    const code = yield* ls(process);
    const container = code === 0 ? askedIn(process.system) : undefined;
    if (container?.image.isUnlisted !== true || container.image.built !== undefined) return code;
    const paths = process.argv.slice(1).filter((word) => !word.startsWith('-'));
    const isPartial = (path: Bytes): boolean =>
      process.files.list(path).ok && isOfImage(container, wholePath(process, path));
    if ((paths.length === 0 ? ['.'] : paths).some(isPartial))
      yield* process.complain(`kubelab: ${unknownText(container, 'this list lacks them')}\n`);
    return code;
  };
}

function unknownText({ config }: Container, consequence: Bytes): Bytes {
  return `the files of the image ${toBytes(config.image)} are not simulated, so ${consequence}. A volume or an image file can add them.`;
}

function isOfImage({ config }: Container, path: Bytes): boolean {
  const folders = [...RUNTIME_FOLDERS, ...config.mounts.map((mount) => toBytes(mount.path).replace(/\/$/, ''))];
  return !folders.some((folder) => `${path}/`.startsWith(`${folder}/`));
}
