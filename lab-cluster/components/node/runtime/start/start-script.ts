// Does what the start script of an image does before its program runs: tests the start conditions, and sets up a new
// data folder.
import { isEarlierData } from '../../../../migrations/data-folders.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { rootPowers } from '../../../../unix/system/capabilities.ts';
import type { ImageData, StartFacts, StartProblem, StartResult } from '../../images/conditions/condition-types.ts';
import { formatOf, metConditions } from '../../images/conditions/met-conditions.ts';
import { holderOf, resolvePath, usesEntrypoint } from '../../images/conditions/start-paths.ts';
import type { ImageDefinition } from '../../images/image-definition.ts';
import { imageVariable, knownVersion } from '../../images/versions.ts';
import { makeFolders } from '../../make-folders.ts';
import type { Program } from '../program.ts';
import { isSetUp, namesIn, readFirstStart, writeFirstStart } from './data-folder.ts';
import { MountedVolume, type StartingContainer } from './mounted-volume.ts';
import { appArmorConfinement } from '../isolation/app-armor.ts';

export interface StartCommand {
  readonly options: readonly string[];
  /** Present if a script of the pod starts the program: the name by which it does so. */
  readonly calledAs?: string | undefined;
}

interface Facts extends StartFacts {
  readonly mounts: readonly MountedVolume[];
  readonly variable: (name: string) => string;
}

const OOM_EXIT_CODE = 137;

export function hasStartScript({ conditions = [], data }: ImageDefinition): boolean {
  return conditions.length > 0 || data !== undefined;
}

export function runStartScript(container: StartingContainer, command: StartCommand): StartResult {
  const { image } = container;
  const facts = factsOf(container, command);
  const all = [...metConditions(image, facts)];
  const met = all.find(({ effect }) => effect === 'exit') ?? all[0];
  const problem = met && { effect: met.effect, cause: met.cause, repair: met.repair, harm: met.harm };
  if (met?.effect === 'exit' || image.data === undefined) return { met, problem };
  const data = setUpData(image, image.data, facts, met?.effect);
  return { met, ...data, problem: problem ?? data.problem };
}

/** What the program does after its start script. */
export function programAfter(program: Program, { met, hasOldData = false }: StartResult): Program {
  if (met?.effect === 'exit') {
    const reason = met.code === OOM_EXIT_CODE ? ({ exitReason: 'OOMKilled' } as const) : {};
    const prints = (program.prints ?? []).filter(
      ({ atMs, isSetUp: isFirst }) => atMs < met.afterMs && isFirst !== true,
    );
    const message = met.log === '' ? {} : { exitMessage: met.log };
    return {
      stages: [{ doing: 'working', ms: met.afterMs }],
      exitCode: met.code,
      ports: [],
      prints,
      ...reason,
      ...message,
    };
  }
  if (!hasOldData) return program;
  return { ...program, prints: (program.prints ?? []).filter(({ isSetUp: isFirst }) => isFirst !== true) };
}

function factsOf(container: StartingContainer, { options, calledAs }: StartCommand): Facts {
  const { image, config } = container;
  return {
    name: config.image,
    options,
    usesEntrypoint: usesEntrypoint(calledAs === undefined ? config.command : [calledAs]),
    isAfterScript: calledAs !== undefined,
    uid: config.user?.uid ?? image.user?.uid ?? 0,
    hasGroups: (config.user?.groups ?? []).length > 0,
    capabilities: config.security?.isPrivileged === true ? undefined : config.capabilities,
    isRootReadOnly: config.isRootReadOnly === true,
    forbidding(path) {
      const named = config.security?.appArmor;
      if (named?.type !== 'Localhost') return undefined;
      const refuses = appArmorConfinement(container.sim.machine, named.profile);
      // The path may be that of a file or of a folder.
      return refuses('write', toBytes(path)) && refuses('mkdir', toBytes(`${path}/`)) && named.profile;
    },
    memoryLimitBytes: config.memoryLimitBytes,
    workingDir: config.workingDir ?? image.workingDir ?? '/',
    mounts: config.mounts.map((mount) => new MountedVolume(container, mount)),
    variable: (name) =>
      config.env.findLast((each) => each.name === name)?.value ?? imageVariable(image, config.image, name) ?? '',
  };
}

function setUpData(
  image: ImageDefinition,
  data: ImageData,
  facts: Facts,
  effect: StartProblem['effect'] | undefined,
): StartResult {
  const folder = resolvePath('{data}', image, facts);
  const mount = folder === undefined ? undefined : holderOf(folder, image, facts.mounts);
  if (folder === undefined || typeof mount !== 'object' || mount.isReadOnly()) return {};
  const files = mount.asUser;
  const hasOldData = isSetUp(mount.asRoot, folder);
  makeFolders(files, toBytes(folder));
  mount.lock(folder);
  const first = readFirstStart(mount.asRoot, folder);
  const variables = variablesOf(image, data, facts);
  const version = knownVersion(image, facts.name) ?? first?.version ?? 'latest';
  const needsRecord = data.setOnce.length > 0 || data.versionFile !== undefined;
  if (needsRecord && !isEarlierData(namesIn(mount.asRoot, folder))) {
    const applied = effect === 'ignored' ? Object.fromEntries(data.setOnce.map((name) => [name, ''])) : variables;
    writeFirstStart(files, folder, { version, variables: first?.variables ?? applied });
    if (data.versionFile !== undefined)
      files.writeFile(toBytes(`${folder}/${data.versionFile}`), `${formatOf(image, version)}\n`);
  }
  for (const name of data.privateFiles)
    files.open(toBytes(`${folder}/${name}`), { write: true, create: true, exclusive: true, mode: 0o400 });
  // Simplified: the server itself stays root, so it needs the right to ignore the owner.
  if (
    facts.uid === 0 &&
    facts.usesEntrypoint &&
    data.owner !== undefined &&
    rootPowers(facts.capabilities).ignoresModes
  )
    for (const name of ['', ...namesIn(files, folder)])
      files.changeOwner(toBytes(`${folder}/${name}`), { uid: data.owner }, 'link');
  const tables = mount.read(`${folder}/kubelab-tables.json`) ?? '';
  const isIgnored = ([name, value]: readonly [string, string]): boolean =>
    first !== undefined && first.variables[name] !== value && !tables.includes(JSON.stringify(value));
  const [ignored] = Object.entries(variables).find(isIgnored) ?? [];
  return { hasOldData, problem: ignored === undefined ? undefined : ignoredVariable(ignored, folder) };
}

/** The values of `setOnce`. A start script reads `NAME` from the file that `NAME_FILE` names. */
function variablesOf(image: ImageDefinition, { setOnce }: ImageData, facts: Facts): Readonly<Record<string, string>> {
  const fromFile = (name: string): string => {
    const path = resolvePath(`{${name}_FILE}`, image, facts);
    const mount = path === undefined ? undefined : holderOf(path, image, facts.mounts);
    return path === undefined || typeof mount !== 'object' ? '' : (mount.read(path) ?? '').replace(/\n+$/, '');
  };
  return Object.fromEntries(
    setOnce.map((name) => [name, facts.variable(name) || fromFile(name)] as const).filter(([, value]) => value !== ''),
  );
}

function ignoredVariable(name: string, folder: string): StartProblem {
  return {
    effect: 'ignored',
    cause: `${name} had another value when ${folder} was set up, and the image reads it only while that folder is empty`,
    repair: `Give ${name} its first value again, or make the same change inside the database`,
  };
}
