// Reads the application of `kubelab test`, with the previous version that `--from` names.
import { baselineText } from '../../features/change/report/baseline.ts';
import type { RehearsalArguments } from '../../features/cluster-commands/rehearsal-arguments.ts';
import type { ReadApplication } from '../../features/rehearsal/callers/read-application.ts';
import { loadChange } from '../../features/change/load-change.ts';
import { loadRehearsal } from '../../index.ts';
import { readUserImages } from '../image-folder.ts';
import { type NamedRequest, requestOf } from '../project-request.ts';
import type { ThreadData } from '../rehearsal/helper-thread.ts';
import { type Reads, recordedFiles, recordedGit } from '../rehearsal/recorded-files.ts';
import { type Versions, versionsOf } from './versions.ts';

interface Rehearsed extends Pick<NamedRequest, 'shown'> {
  readonly application: ReadApplication;
  readonly data: ThreadData;
}

/** A thread can be given only plain data. */
const NO_FUNCTIONS = { commandLine: undefined, askGit: undefined, isTracked: undefined };

/** Throws an error with a sentence for the user. */
export function readRehearsed(args: RehearsalArguments): Rehearsed {
  const versions = args.from.length === 0 ? undefined : versionsOf(args);
  const { request, files, shown } =
    versions === undefined ? requestOf(args) : { ...versions.next, shown: versions.shown };
  const [reads, oldReads]: [Reads, Reads] = [new Map(), new Map()];
  const previous = versions && {
    request: {
      ...versions.previous.request,
      paths: oldPaths(versions),
      ...recordedGit(oldReads, versions.previous.request),
    },
    files: recordedFiles(oldReads, versions.previous.files),
  };
  const images = readUserImages(args.images, args.files);
  const named = { ...request, from: previous?.request.paths ?? [], images, ...recordedGit(reads, request) };
  const application = loadRehearsal().readApplication(named, recordedFiles(reads, files), previous);
  // The remarks must also cover the files that only other environments read.
  if (versions?.from.type === 'revision') loadChange().touchedBy(versions.previous, versions.next);
  const { missing = [], unknown = [], notes = [] } = versions?.remarks() ?? {};
  const compared =
    versions?.from.type === 'revision' ? [`The previous version is ${baselineText(versions.from)}.`] : [];
  return {
    application: {
      ...application,
      notes: [...compared, ...notes, ...(application.notes ?? [])],
      errors: [...application.errors, ...[...missing, ...unknown].map((text) => `error: ${text}`)],
    },
    shown,
    data: {
      named: { ...named, ...NO_FUNCTIONS },
      reads,
      previous: previous && { request: { ...previous.request, ...NO_FUNCTIONS }, reads: oldReads },
      ignored: args.ignored,
    },
  };
}

/** The change may add some of the named files. If it adds all, the reader reports that there is nothing to upgrade. */
function oldPaths({ from, previous: { request, files } }: Versions): readonly string[] {
  const found = request.paths.filter((path) => from.type === 'folder' || files.realPath?.(path) !== undefined);
  return found.length === 0 ? request.paths : found;
}
