// Holds a container against what its image file says: the start conditions, the place of the data, and the commands
// that it lacks.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { harmful, safe } from '../../../base/text/repair-harm.ts';
import type { MetCondition } from '../../../components/node/images/conditions/condition-types.ts';
import { metConditions } from '../../../components/node/images/conditions/met-conditions.ts';
import { optionsInFiles } from '../../../components/node/images/conditions/option-files.ts';
import { holderOf, resolvePath } from '../../../components/node/images/conditions/start-paths.ts';
import { isWithin } from '../../../components/node/images/configured-by.ts';
import type { ImageDefinition, ProjectImage } from '../../../components/node/images/image-definition.ts';
import { defineWording } from '../finding.ts';
import { listeningOf, runningContainers } from '../listening.ts';
import type { Clause, Finding, Note } from '../model-types.ts';
import { rows } from '../note-rows.ts';
import { CANNOT_START } from '../pod-failures.ts';
import { defineRule } from '../rule.ts';
import { type ManifestFacts, type ManifestMount, startFactsOf } from '../start-facts.ts';
import { wordsOf } from '../wording.ts';
import type { PlacedContainer, Workload } from '../workload.ts';
import { MIN_LIMIT_BYTES } from './capacity/resource-amounts.ts';
import { type CommandLine, commandLinesOf, effectOf, mayAddPrograms, pathOfLine } from './reading/command-lines.ts';
import { forContainers, type Hazard } from './reading/pod-rule.ts';

const causes = defineWording({
  servesNoOtherPod: () => ({ state: 'serves no other pod' }),
  ignoresSetting: () => ({ state: 'ignores a setting' }),
  inOwnImage: ({ cause, project }: { cause: Clause; project: ProjectImage }) => ({
    because: `${wordsOf(cause.because)} (the image is from ${project.dockerfile})`,
  }),
  conditionMet: ({ met, placed }: { met: MetCondition; placed: PlacedContainer }) => {
    const occasion = met.when.notPrivate === undefined ? 'on a new disk' : 'when the next pod mounts the disk';
    return {
      because: met.isCertain ? met.cause : `${occasion}, ${met.cause}`,
      repair: harmful(met.harm ?? 'none', met.repair),
      note: noteOf(met, placed),
    };
  },
  dataOutsideVolume: ({
    facts,
    folder,
    unused,
    place,
  }: {
    facts: ManifestFacts;
    folder: string;
    unused: ManifestMount;
    place: string;
  }) => {
    const where = isWithin(folder, unused.path) ? `where the image has a volume of its own that hides` : 'outside';
    return {
      state: 'loses its data with each new container',
      because: `${facts.name} keeps its data in ${folder}, ${where} the volume at ${unused.path}`,
      repair: harmful(
        'deletes-data',
        `Mount the volume at ${place}${unused.written.subPath ? '' : ', with a subPath'}`,
      ),
      note: rows(['Volume', unused.path], ['Data', [folder]]),
    };
  },
  commandMissing: (evidence: {
    container: Container;
    project: ProjectImage | undefined;
    name: string;
    other: string;
    line: CommandLine;
    at: Path;
  }) => {
    const { container, project, name, other, line, at } = evidence;
    // Other replacements, such as wget for curl, take other options.
    const edits =
      line.shell === undefined && other.startsWith(name.charAt(0))
        ? [{ op: 'set', path: at, value: other } as const]
        : undefined;
    const text =
      other === '' ? 'Use a command that the image has, or a probe with httpGet or tcpSocket' : `Use ${other}`;
    return {
      because: `the image ${container.image}${project === undefined ? '' : ` (from ${project.dockerfile})`} has no command ${name}`,
      repair: { ...safe(text), ...(edits && { edits }) },
      note: rows(['Runs', name], ['Image has', other === '' ? [] : [other]]),
    };
  },
});

const REJECTS = { name: 'image-rejects-clients', ...causes.servesNoOtherPod() } as const;
const EFFECTS: Readonly<Record<MetCondition['effect'], Pick<Hazard, 'name' | 'state' | 'stopsPod'>>> = {
  exit: { name: 'image-start-fails', ...CANNOT_START },
  loopback: REJECTS,
  refuse: REJECTS,
  ignored: { name: 'image-ignores-setting', ...causes.ignoresSetting() },
};

/** Mounts and volumes with such names are not meant for the data. */
const OTHER_PURPOSE =
  /backup|dump|logs?\b|conf|init|script|cert|tls|ssl|plugin|dashboard|import|export|share|upload|tmp|wal\b|^\/etc\//i;

const DATA_PURPOSE = /data|db|sql|postgres|pg|mongo|redis|stor|persist|^\/(?:var|bitnami|opt)\b/i;

export const imageConditions = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const found = around.images.find(placed.container.image ?? '');
    // The Dockerfile of a built image may start another program than its base does.
    if (found === undefined || 'missing' in found || found.image !== undefined) return;
    const image = found.definition;
    yield* lackingCommands(image, placed);
    const runsBase = image.project === undefined || image.project.runs === 'server';
    const facts =
      runsBase && (image.conditions?.length || image.data) ? startFactsOf(image, workload, placed, around) : undefined;
    if (facts === undefined) return;
    // Other containers of the pod reach a server on 127.0.0.1. The links of Services report an address that a setting
    // names.
    const isAlone =
      runningContainers(workload).length === 1 && listeningOf(workload, placed, around).loopbacks.length === 0;
    // A limit with a wrong unit has a warning of its own.
    const hasWrongUnit = (facts.memoryLimitBytes ?? MIN_LIMIT_BYTES) < MIN_LIMIT_BYTES;
    const all = [...metConditions(image, hasWrongUnit ? { ...facts, memoryLimitBytes: undefined } : facts)].filter(
      ({ effect }) => effect === 'exit' || effect === 'ignored' || isAlone,
    );
    const met = all.find(({ isCertain }) => isCertain) ?? all[0];
    const mistake = met === undefined ? dataOutsideVolume(image, facts, workload, placed) : failure(met, facts, placed);
    if (mistake === undefined) return;
    const { project } = image;
    const cause: Clause = mistake;
    yield project === undefined ? mistake : { ...mistake, ...causes.inOwnImage({ cause, project }) };
  }),
);

function failure(met: MetCondition, facts: ManifestFacts, placed: PlacedContainer): Hazard {
  const { effect, isCertain, when } = met;
  const isAboutDisk = when.dataHas.includes('lost+found') || (when.cannotWrite ?? when.notOwned) !== undefined;
  return {
    ...EFFECTS[effect],
    outcome: isCertain ? 'fails' : 'may-fail',
    ...(!isCertain && isAboutDisk && facts.mounts.some(({ isClaim }) => isClaim) && { restsOnDisk: true }),
    path: [...placed.path, ...fieldOf(met, facts, placed)],
    ...causes.conditionMet({ met, placed }),
  };
}

/** It names variables and options, but never their values. */
function noteOf({ when, found }: MetCondition, { container }: PlacedContainer): Note | undefined {
  const { option, variable, path } = found;
  const limit = container.resources?.limits?.['memory'];
  if (option !== undefined) return rows(['Option', option.replace(/=.*/s, '')]);
  if (limit !== undefined && (when.memoryBelow ?? when.heapAboveLimit) !== undefined)
    return { title: 'The memory limit is too small.', ...rows(['Limit', limit]) };
  if (path !== undefined && (when.cannotWrite ?? when.notOwned) !== undefined) return rows(['Cannot write', path]);
  if (path !== undefined && when.missing !== undefined) return rows(['Misses', path]);
  if (when.dataHas.length > 0) return rows(['Folder has', when.dataHas[0] ?? '']);
  if (variable !== undefined && container.env?.some(({ name }) => name === variable))
    return rows(['Variable', variable]);
  const isOnlyUnset = when.unset.length > 0 && when.set.length === 0 && path === undefined;
  return isOnlyUnset ? rows(['Not set', when.unset[0] ?? '']) : undefined;
}

/** The field of the container that the condition is about. */
function fieldOf({ when, found }: MetCondition, { mounts }: ManifestFacts, { container }: PlacedContainer): Path {
  const { option, variable, path = found['data'] ?? '' } = found;
  for (const list of ['command', 'args'] as const) {
    const at = option === undefined ? -1 : (container[list] ?? []).findIndex((word) => word.startsWith(option));
    if (at >= 0) return [list, at];
  }
  const hasOption = (mount: ManifestFacts['mounts'][number]): boolean =>
    optionsInFiles([mount], () => true).some((word) => option !== undefined && word.startsWith(option));
  const withOption = mounts.find(hasOption);
  if (withOption !== undefined) return ['volumeMounts', withOption.index, 'name'];
  if (when.entrypoint === 'replaced') return ['command'];
  if (when.dropped.length > 0) return ['securityContext', 'capabilities'];
  if (when.memoryBelow !== undefined) return ['resources', 'limits', 'memory'];
  const at = (container.env ?? []).findIndex(({ name }) => name === variable);
  if (at >= 0) return ['env', at];
  const isAboutFiles = found['path'] !== undefined || when.dataHas.length > 0 || when.data === 'locked';
  const mount = isAboutFiles ? mounts.findLast((each) => isWithin(path, each.path)) : undefined;
  return mount === undefined ? ['image'] : ['volumeMounts', mount.index, 'mountPath'];
}

function dataOutsideVolume(
  image: ImageDefinition,
  facts: ManifestFacts,
  workload: Workload,
  placed: PlacedContainer,
): Hazard | undefined {
  const folder = resolvePath('{data}', image, facts);
  const { mounts, options } = facts;
  if (folder === undefined || typeof holderOf(folder, image, mounts) === 'object') return undefined;
  // A part of the data may be on a volume, and a configuration file may name another folder.
  const isConfigured = (path: string): boolean =>
    /\.(?:conf|cnf|ini)$/.test(path) || image.configuredBy.some((by) => isWithin(path, by));
  if (mounts.some(({ path }) => isWithin(path, folder) || isConfigured(path))) return undefined;
  if (options.some((word) => /conf|^-f$|data_directory|defaults-/.test(word))) return undefined;
  const isShared = (name: string): boolean =>
    runningContainers(workload).some(
      (other) => other !== placed && other.container.volumeMounts?.some((each) => each.name === name),
    );
  const unused = mounts.find(
    (mount) =>
      mount.isClaim &&
      DATA_PURPOSE.test(mount.path) &&
      !mount.isReadOnly() &&
      !OTHER_PURPOSE.test(mount.path) &&
      !OTHER_PURPOSE.test(mount.written.name) &&
      !isShared(mount.written.name),
  );
  if (unused === undefined) return undefined;
  const place = image.volumes?.find((volume) => isWithin(folder, volume)) ?? folder;
  return {
    name: 'data-outside-volume',
    outcome: 'fails',
    path: [...placed.path, 'volumeMounts', unused.index, 'mountPath'],
    ...causes.dataOutsideVolume({ facts, folder, unused, place }),
  };
}

function* lackingCommands({ lacks = {}, project }: ImageDefinition, placed: PlacedContainer): Generator<Hazard> {
  const { container } = placed;
  const lines = commandLinesOf(placed);
  if (lines.some(mayAddPrograms) || container.volumeMounts?.some(({ mountPath }) => /\/s?bin(?:\/|$)/.test(mountPath)))
    return;
  for (const line of lines) {
    yield* probablyLackingCommand(project, container, line);
    // A script goes on after a command that is not found, so its last command decides. In `a && b`, the first one does.
    const decisive = line.statements?.[(line.script?.tree.commands.length ?? 1) > 1 ? line.statements.length - 1 : 0];
    if (!line.hasProgram || decisive === undefined || decisive.isGuarded || decisive.isConditional) continue;
    const name = (decisive.words[0] ?? '').replace(/^\/(?:usr\/)?(?:local\/)?s?bin\//, '');
    if (!Object.hasOwn(lacks, name)) continue;
    const other = lacks[name] ?? '';
    const at = pathOfLine(line);
    yield {
      name: 'command-not-in-image',
      path: at,
      ...effectOf(line),
      ...causes.commandMissing({ container, project, name, other, line, at }),
    };
  }
}

/** The simulation cannot show this, because it hasn't run all steps of the Dockerfile. */
function* probablyLackingCommand(
  project: ProjectImage | undefined,
  container: Container,
  line: CommandLine,
): Generator<Hazard> {
  const [first] = line.words;
  const name = first?.text.replace(/^\/(?:usr\/)?bin\//, '');
  const other = Object.entries(project?.probablyLacks ?? {}).find(([each]) => each === name)?.[1];
  if (!line.hasProgram || first === undefined || name === undefined || other === undefined) return;
  yield {
    name: 'command-not-in-image',
    path: first.path,
    ...effectOf(line),
    outcome: 'may-fail',
    ...causes.commandMissing({ container, project, name, other, line, at: first.path }),
  };
}
