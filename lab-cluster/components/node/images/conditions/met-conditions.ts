// Decides which start conditions of an image hold for a container. The container runtime and the checks of manifests
// both use it.
import { earlierDataFolder } from '../../../../migrations/data-folders.ts';
import { capabilityNames } from '../../../../unix/system/capabilities.ts';
import { isOpenedFor } from '../built/built-definition.ts';
import { isWithin } from '../configured-by.ts';
import type { ImageDefinition } from '../image-definition.ts';
import { isBefore, isInRange, knownVersion, versionOf } from '../versions.ts';
import type { ConditionTests, DataFacts, MetCondition, MountFacts, StartFacts, Truth } from './condition-types.ts';
import { optionsInFiles } from './option-files.ts';
import { holderOf, resolvePath } from './start-paths.ts';

/** A Java program needs some memory besides its heap. */
const MAX_HEAP_SHARE = 0.95;
const NEW_FOLDER: DataFacts = { isNew: true, isLocked: false, names: [], hasNames: true };

/** In the order of the image file. A condition with an unknown test does not hold. */
export function* metConditions(image: ImageDefinition, facts: StartFacts): Generator<MetCondition> {
  for (const condition of image.conditions ?? []) {
    const trial = new Trial(image, facts);
    const truth = trial.run(condition.when);
    if (truth === false) continue;
    const version = versionOf(image, facts.name);
    const found: Readonly<Record<string, string>> = {
      uid: String(facts.uid),
      version,
      major: formatOf(image, version),
      data: resolvePath('{data}', image, facts) ?? 'the data folder',
      ...trial.found,
    };
    const fill = (text: string): string =>
      text.replace(/\{(\w+)\}/g, (all, name: string) => (Object.hasOwn(found, name) ? (found[name] ?? '') : all));
    const { log, cause, repair } = condition;
    // An option's value may be a secret, so only the program's own log shows it.
    const explain = (text: string): string => fill(text.replaceAll('{word}', '{option}'));
    yield {
      ...condition,
      log: fill(log),
      cause: explain(cause),
      repair: explain(repair),
      isCertain: truth === true,
      found,
    };
  }
}

/** The part of a version that names the format of the data. */
export function formatOf({ data }: ImageDefinition, version: string): string {
  return version.split('.', data?.versionParts ?? 1).join('.');
}

/** Runs the tests of one condition, and collects what they find. */
class Trial {
  readonly found: Record<string, string> = {};
  readonly #image: ImageDefinition;
  readonly #facts: StartFacts;

  constructor(image: ImageDefinition, facts: StartFacts) {
    this.#image = image;
    this.#facts = facts;
  }

  run(when: ConditionTests): boolean | 'likely' {
    let result: true | 'likely' = true;
    for (const truth of this.#tests(when)) {
      if (truth === undefined || truth === false) return false;
      if (truth === 'likely') result = truth;
    }
    return result;
  }

  /** Those that read volumes come last, so that most containers never open one. */
  *#tests(when: ConditionTests): Generator<Truth> {
    const facts = this.#facts;
    if (when.user !== undefined) yield (facts.uid === 0) === (when.user === 'root');
    if (when.entrypoint !== undefined) yield facts.usesEntrypoint === (when.entrypoint === 'used');
    if (when.dropped.length > 0) yield this.#isDropped(when.dropped);
    if (when.from !== undefined || when.before !== undefined)
      yield isInRange(knownVersion(this.#image, facts.name), when);
    for (const range of when.except) yield !isInRange(knownVersion(this.#image, facts.name), range);
    if (when.memoryBelow !== undefined) yield (facts.memoryLimitBytes ?? Number.POSITIVE_INFINITY) < when.memoryBelow;
    if (when.option.length > 0) yield this.#hasOption(when.option);
    if (when.set.length > 0)
      yield this.#note(
        'variable',
        when.set.find((name) => Boolean(facts.variable(name))),
      );
    for (const name of when.unset) yield facts.variable(name) === '';
    for (const [name, pattern] of Object.entries(when.env)) yield this.#hasValue(name, pattern);
    if (when.heapAboveLimit !== undefined) yield this.#isHeapAboveLimit(when.heapAboveLimit);
    if (when.mounted !== undefined) yield this.#at(when.mounted, (path) => this.#isMounted(path));
    for (const pattern of when.notMounted) yield !facts.mounts.some(({ path }) => matches(path, pattern));
    if (when.cannotWrite !== undefined)
      yield this.#at(when.cannotWrite, (path, mount) => this.#cannotWrite(path, mount));
    if (when.noOption.length > 0)
      yield !facts.options.some((word) => word.includes('$(') || matchesOption(word, when.noOption));
    if (when.notOwned !== undefined) yield this.#at(when.notOwned, (path, mount) => mount?.isForeign(path));
    if (when.notPrivate !== undefined) yield this.#at(when.notPrivate, (path, mount) => mount?.isShared(path));
    if (when.exists !== undefined) yield this.#at(when.exists, (path, mount) => this.#exists(path, mount));
    if (when.missing !== undefined) yield this.#at(when.missing, (path, mount) => this.#exists(path, mount) === false);
    for (const [file, pattern] of Object.entries(when.fileHas)) yield this.#hasLine(file, pattern);
    for (const [file, pattern] of Object.entries(when.fileLacks)) yield this.#hasLine(file, pattern) === false;
    if (when.data !== undefined || when.dataBefore !== undefined || when.dataHas.length > 0)
      yield* this.#dataTests(when);
  }

  *#dataTests({ data: state, dataBefore, dataHas }: ConditionTests): Generator<Truth> {
    const [image, facts] = [this.#image, this.#facts];
    const path = resolvePath('{data}', image, facts);
    if (path === undefined) return yield undefined;
    const data = this.#mountOf(path)?.dataAt(path) ?? NEW_FOLDER;
    const namesIn = (folder: string): readonly string[] => this.#mountOf(folder)?.dataAt(folder).names ?? [];
    if (state === 'new') yield earlierDataFolder(image, namesIn) === undefined && data.isNew;
    if (state === 'locked') yield data.isLocked;
    if (dataHas.length > 0)
      yield this.#note(
        'file',
        data.names.find((name) => matchesAny(name, dataHas)),
      ) && data.hasNames;
    if (state !== 'older' && state !== 'newer' && dataBefore === undefined) return;
    const own = knownVersion(image, facts.name);
    if (data.version === undefined || own === undefined) return yield undefined;
    const [theirs, ours] = [formatOf(image, data.version), formatOf(image, own)];
    this.found['dataVersion'] = theirs;
    if (state === 'older') yield isBefore(theirs, ours);
    if (state === 'newer') yield isBefore(ours, theirs);
    if (dataBefore !== undefined) yield isBefore(data.version, dataBefore);
  }

  #note(name: string, value: string | undefined): boolean {
    if (value !== undefined) this.found[name] = value;
    return value !== undefined;
  }

  #isDropped(names: readonly string[]): boolean {
    const { capabilities } = this.#facts;
    if (capabilities === undefined) return false;
    const kept = capabilityNames(capabilities);
    return names.some((name) => !kept.includes(name));
  }

  #hasOption(patterns: readonly string[]): boolean {
    const { optionFiles = [] } = this.#image;
    const inFiles =
      optionFiles.length === 0 ? [] : optionsInFiles(this.#facts.mounts, (path) => matchesAny(path, optionFiles));
    const word = [...this.#facts.options, ...inFiles].find((each) => matchesOption(each, patterns));
    return this.#note('word', word?.replace(/^--/, '')) && this.#note('option', word?.replace(/[= ].*/s, ''));
  }

  #hasValue(name: string, pattern: string): boolean {
    const value = this.#facts.variable(name);
    return typeof value === 'string' && matchesAny(value, pattern.split('|')) && this.#note('variable', name);
  }

  #isHeapAboveLimit(name: string): boolean {
    const [, number, unit = ''] = /-Xms(\d+)([kmg]?)/i.exec(String(this.#facts.variable(name))) ?? [];
    const bytes = Number(number) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit.toLowerCase());
    return (
      bytes > (this.#facts.memoryLimitBytes ?? Number.POSITIVE_INFINITY) * MAX_HEAP_SHARE &&
      this.#note('variable', name)
    );
  }

  #mountOf(path: string): MountFacts | undefined {
    const holder = holderOf(path, this.#image, this.#facts.mounts);
    return holder === 'image' ? undefined : holder;
  }

  #at(template: string, test: (path: string, mount: MountFacts | undefined) => Truth): Truth {
    const path = resolvePath(template, this.#image, this.#facts);
    if (path === undefined) return undefined;
    this.found['path'] ??= path;
    return test(path, this.#mountOf(path));
  }

  #isMounted(pattern: string): boolean {
    return this.#note('path', this.#facts.mounts.find(({ path }) => matches(path, pattern))?.path);
  }

  #cannotWrite(path: string, mount: MountFacts | undefined): Truth {
    const { files, built } = this.#image;
    const { user } = built?.baseImage ?? this.#image;
    const { uid, hasGroups, isRootReadOnly } = this.#facts;
    if (mount === undefined && (isWithin(path, '/dev') || holderOf(path, this.#image, []) === 'image')) return false;
    if (mount?.isReadOnly() ?? isRootReadOnly) {
      const obstacle =
        mount === undefined ? 'readOnlyRootFilesystem is set' : `the volume at ${mount.path} is read-only`;
      const remedy =
        mount === undefined ? 'Mount a volume there, such as an emptyDir' : 'Mount a writable volume there';
      Object.assign(this.found, { code: '30', reason: 'Read-only file system', obstacle, remedy });
      return true;
    }
    const profile = this.#facts.forbidding?.(path);
    if (profile !== undefined) {
      const obstacle = `the AppArmor profile ${profile} forbids it`;
      Object.assign(this.found, {
        code: '13',
        reason: 'Permission denied',
        obstacle,
        remedy: 'Allow that in the profile, or use another one',
      });
      return true;
    }
    const isOpen = (): boolean =>
      (built !== undefined && isOpenedFor(built, path, uid)) ||
      ['/tmp/', ...Object.keys(files)].some((open) => open.endsWith('/') && isWithin(path, open.slice(0, -1)));
    const isDenied = mount === undefined ? uid !== 0 && uid !== user?.uid && !isOpen() : mount.isDenied(path);
    if (isDenied === false) return false;
    const obstacle = `it runs as user ${uid}, and ${mount === undefined ? 'that place in the image' : `the volume at ${mount.path}`} belongs to another user`;
    const ofVolume = hasGroups
      ? `Let an init container that runs as root give the folder to user ${uid} with chown. fsGroup does not change a hostPath or NFS volume`
      : `Set securityContext.fsGroup of the pod to ${uid}. A hostPath or NFS volume needs an init container with chown instead`;
    const remedy = mount === undefined ? 'Mount a volume there, such as an emptyDir' : ofVolume;
    Object.assign(this.found, { code: '13', reason: 'Permission denied', obstacle, remedy });
    return isDenied;
  }

  #exists(path: string, mount: MountFacts | undefined): boolean | undefined {
    if (mount !== undefined) return mount.exists(path);
    const known = [...Object.keys(this.#image.files), ...this.#facts.mounts.map((each) => each.path)];
    return known.some((file) => isWithin(file, path)) || (this.#facts.isAfterScript ? undefined : false);
  }

  /** Comments do not count, and several blanks count as one. */
  #hasLine(template: string, pattern: string): Truth {
    return this.#at(template, (path, mount) => {
      const own = this.#facts.isAfterScript ? undefined : (this.#image.files[path] ?? '');
      const lines = (mount === undefined ? own : mount.read(path))?.split('\n');
      // A byte order mark is no space to these programs, although it is one to `trim`.
      const wordsOf = (line: string): readonly string[] => line.replace(/#.*/, '').match(/[\S\ufeff]+/g) ?? [];
      return lines?.some((line) => matchesAny(wordsOf(line).join(' '), pattern.split('|')));
    });
  }
}

/** Programs such as mysqld take `_` for `-`. */
function matchesOption(word: string, patterns: readonly string[]): boolean {
  const plain = patterns.map((pattern) => pattern.replaceAll('_', '-'));
  return matchesAny(word.replaceAll('_', '-'), plain);
}

/** A pattern that begins with `!` excludes what it matches. */
function matchesAny(text: string, patterns: readonly string[]): boolean {
  const isExcluded = patterns.some((pattern) => pattern.startsWith('!') && matches(text, pattern.slice(1)));
  return !isExcluded && patterns.some((pattern) => !pattern.startsWith('!') && matches(text, pattern));
}

/** `*` stands for any text. */
function matches(text: string, pattern: string): boolean {
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop();
  if (last === undefined) return text === first;
  let at = text.startsWith(first) ? first.length : -1;
  for (const part of parts) at = at < 0 || !text.includes(part, at) ? -1 : text.indexOf(part, at) + part.length;
  return at >= 0 && text.slice(at).endsWith(last);
}
