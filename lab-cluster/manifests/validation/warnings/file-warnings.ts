// The warnings of the application model for the files of a workspace or a command line. It decides which files form an
// application.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isIgnored } from '../../../base/causes/ignored.ts';
import { type Application, bugText, createApplication } from '../../application/application.ts';
import type { Link, Mistake, ObjectName } from '../../application/model-types.ts';
import { type ApplicationInput, grouped } from '../../application/surroundings.ts';
import { withoutFixesIfEncrypted } from '../encrypted-files.ts';
import type { Problem, Purpose } from '../manifest-types.ts';
import { movedProblem } from '../reading-change.ts';
import { type ClusterObjects, objectsBeside } from './cluster-objects.ts';
import { hasErrors, mayFollowFromError } from './doubts.ts';
import { applicationFolderOf, folderOf, foldersAbove } from './folders.ts';
import type { Build } from './kustomization-build.ts';
import { Kustomizations } from './kustomizations.ts';
import { mistakesInWritten } from './kustomized-mistake.ts';
import { hasServiceAndWorkload, isCollection } from './loose-files.ts';
import { inAnyCluster, mistakeProblems } from './mistake-problem.ts';
import { switchesIn } from './switches.ts';
import type { Content, ManifestFile, PlacedDocument, WrittenObject } from './written-document.ts';

export interface WarningOptions {
  /** The editor also offers to switch a warning off. */
  readonly purpose: Purpose;
  readonly images?: ApplicationInput['images'] | undefined;
  readonly release?: ApplicationInput['release'];
  readonly cluster?: ClusterObjects | undefined;
  /** The names of the warnings that are switched off everywhere. */
  readonly ignored?: readonly string[];
}

type Judge = (written: WrittenObject) => { readonly mistakes: readonly Mistake[]; readonly bugs: readonly string[] };

/** A base can have any number of overlays. Its files are checked as a part of this many. */
const MAX_BUILDS = 8;

/**
 * Each quick fix parses its whole document. Without a limit, the time would grow with the square of the document's
 * size.
 */
const MAX_PARSED_CHARACTERS = 300_000;

/** It is valid for one state of the files, and builds each model once. */
export class FileWarnings {
  readonly #files: ReadonlyMap<string, ManifestFile>;
  readonly #options: WarningOptions;
  readonly #groups: ReadonlyMap<string, readonly string[]>;
  readonly #kustomizations: Kustomizations;
  #below: ReadonlyMap<string, readonly string[]> | undefined;
  readonly #applications = new Map<readonly string[] | Build, Application>();
  readonly #alternatives = new Map<readonly string[], ReadonlySet<string>>();
  readonly #parts = new Map<readonly string[], ReadonlyMap<string, readonly string[]>>();

  /** The keys are absolute paths or URIs, with `/` between their parts. */
  constructor(files: ReadonlyMap<string, ManifestFile>, options: WarningOptions) {
    this.#files = new Map([...files].map(([key, file]) => [key, withValidFields(file)]));
    this.#options = options;
    this.#groups = grouped(files.keys(), (file) => [this.#groupNameOf(file)]);
    this.#kustomizations = new Kustomizations(this.#files);
  }

  /** The files that are checked together with this one, unless a kustomization names it. */
  groupOf(file: string): readonly string[] {
    return this.#groups.get(this.#groupNameOf(file)) ?? [];
  }

  /**
   * The files of its group that are applied together with it. In a folder of independent examples, that is the file
   * alone.
   */
  appliedWith(file: string): readonly string[] {
    const group = this.groupOf(file);
    return this.#partsOf(group).get(file) ?? group;
  }

  /** Of all files together, unless an object has errors. With one group, the warnings have built it already. */
  modelOfAll(): Application | undefined {
    const [first = [], second] = this.#groups.values();
    const application = this.#applicationOf(second === undefined ? first : [...this.#files.keys()]);
    return application.around.objects.some(hasErrors) ? undefined : application;
  }

  /**
   * The warnings that are not switched off, and hints about the comments that switch them off. Yields after each
   * document.
   */
  *of(file: string): Generator<void, readonly Problem[]> {
    const known = this.#files.get(file);
    if (known === undefined) return [];
    const documents = known.documents();
    const starts = documents.map(({ start }) => start);
    const { switches, problems: hints } = switchesIn(known.text, starts);
    let judge: Judge | undefined;
    const mistakesOf: Judge = (written) => (judge ??= this.#judgeOf(file))(written);
    const problems: (readonly Problem[])[] = [];
    for (const placed of documents) {
      problems.push(this.#problemsOf(placed, mistakesOf));
      yield;
    }
    const isOff = ({ code, start }: Problem): boolean =>
      switches.some(({ name, covers }) => name === code && covers.start <= start && start < covers.end);
    const shown = [...hints, ...problems.flat().filter((problem) => !isOff(problem))].sort((a, b) => a.start - b.start);
    return known.writtenAt === undefined ? withoutFixesIfEncrypted(known.text, shown) : shown;
  }

  #problemsOf({ start, document }: PlacedDocument, mistakesOf: Judge): readonly Problem[] {
    const budget = { characters: MAX_PARSED_CHARACTERS };
    const noteOf = (message: string): Problem => ({
      start: 0,
      end: 1,
      severity: 'information',
      code: 'file',
      message,
      fixes: [],
    });
    const problemsOf = (written: WrittenObject): readonly Problem[] => {
      try {
        const { mistakes: all, bugs } = mistakesOf(written);
        const wanted = all.filter(({ name }) => !isIgnored(name, written.object.metadata.name, this.#options.ignored));
        const mistakes = this.#options.cluster === undefined ? wanted.map(inAnyCluster) : wanted;
        return [
          ...bugs.slice(0, 1).map(noteOf),
          ...mistakeProblems(document, written, mistakes, this.#options.purpose, budget),
        ];
      } catch (error) {
        // A bug must not hide the errors of the files, or the warnings about other objects.
        return [noteOf(bugText(written.object, error))];
      }
    };
    return document.content.objects.flatMap(problemsOf).map((problem) => movedProblem(problem, start));
  }

  #groupNameOf(file: string): string {
    return this.#files.get(file)?.group ?? applicationFolderOf(file);
  }

  #judgeOf(file: string): Judge {
    const builds = this.#kustomizations.buildsWith(file, MAX_BUILDS);
    if (builds.length > 0) return (written) => this.#kustomizedMistakes(written, builds);
    const group = this.groupOf(file);
    const shared = this.#applicationOf(group);
    const own = this.#alternativesIn(group).has(file) ? this.#applicationOf([file]) : shared;
    return ({ object }) => {
      // An alternative's own objects come first. For what it lacks, the other files count.
      const lacking = own === shared ? [] : own.linksOf(object).filter(({ targets }) => targets.length === 0);
      const isBorrowed = (link: Link): boolean =>
        lacking.some(
          (each) => keyOfLink(each) === keyOfLink(link) && (each.state === 'unknown' || link.targets.length > 0),
        );
      const borrowed = lacking.length === 0 ? [] : shared.linksOf(object).filter(isBorrowed);
      const links = [...own.linksOf(object), ...borrowed];
      const met = brokenIn(links, (link) => this.#isMetNearby(file, link));
      const mistakes = [...own.mistakesOf(object), ...brokenIn(borrowed, () => true)].filter(
        (mistake) => !met.includes(mistake),
      );
      const sure = mistakes.filter((mistake) => !mayFollowFromError(mistake, links));
      return { mistakes: this.#confirmed(sure, file), bugs: bugsIn(own, object) };
    };
  }

  /** In a group of independent parts, another part can supply an object, but it cannot show a mistake. */
  #confirmed(mistakes: readonly Mistake[], file: string): readonly Mistake[] {
    const part = mistakes.length === 0 ? undefined : this.#partsOf(this.groupOf(file)).get(file);
    if (part === undefined) return mistakes;
    const keyOf = ({ name, path }: Mistake): string => `${name} ${path.join('.')}`;
    const inPart = new Set(
      mistakes.slice(0, 1).flatMap(({ object }) => this.#applicationOf(part).mistakesOf(object).map(keyOf)),
    );
    return mistakes.filter((mistake) => inPart.has(keyOf(mistake)));
  }

  /** File → the files of its part. A file that belongs to the whole group is absent. */
  #partsOf(group: readonly string[]): ReadonlyMap<string, readonly string[]> {
    const known = this.#parts.get(group);
    if (known !== undefined) return known;
    const objectsIn = (files: readonly string[]): readonly KubeObject[] =>
      this.#contentsOf(files).flatMap(({ objects }) => objects.map(({ object }) => object));
    const folders = [
      ...grouped(group, (file) => (folderOf(file) === applicationFolderOf(file) ? [] : [folderOf(file)])).values(),
    ];
    const ofFiles = group.map((file) => objectsIn([file]));
    const lists = isCollection(ofFiles, this.#applicationOf(group))
      ? group.map((file) => [file])
      : folders.filter((files) => files.length < group.length && hasServiceAndWorkload(objectsIn(files)));
    const parts = new Map(lists.flatMap((files) => files.map((file) => [file, files] as const)));
    this.#parts.set(group, parts);
    return parts;
  }

  #kustomizedMistakes(written: WrittenObject, builds: readonly Build[]): ReturnType<Judge> {
    const found = builds.flatMap((build) => {
      const application = this.#applicationOf(build);
      return (build.objectsOf.get(written) ?? []).flatMap((object) => {
        const renamed = brokenIn(
          application.linksOf(object),
          ({ wants, targets }) => targets.length === 0 && build.newNames.has(`${wants.kind}/${wants.name}`),
        );
        const isSure = (mistake: Mistake): boolean =>
          !renamed.includes(mistake) && !mayFollowFromError(mistake, application.linksOf(object));
        const mistakes = application.mistakesOf(object).filter(isSure);
        return mistakes.map((mistake) => ({ mistake, folder: build.folder }));
      });
    });
    const bugs = builds.flatMap((build) =>
      (build.objectsOf.get(written) ?? []).flatMap((one) => bugsIn(this.#applicationOf(build), one)),
    );
    return { mistakes: mistakesInWritten(written, found, builds.length), bugs };
  }

  /** What the application lacks may be in a folder beside it. Then a similar name is no typo. */
  #isMetNearby(file: string, link: Link): boolean {
    if (link.targets.length > 0) return false;
    this.#below ??= grouped(this.#files.keys(), foldersAbove);
    const others = [this.groupOf(file), this.#below.get(folderOf(applicationFolderOf(file))) ?? []];
    const isMet = (other: Link): boolean => other.targets.length > 0 && keyOfLink(other) === keyOfLink(link);
    return others.some((files) => this.#applicationOf(files).linksOf(link.from).some(isMet));
  }

  /** The files with several objects, one of which another file of the group has in another version. */
  #alternativesIn(group: readonly string[]): ReadonlySet<string> {
    const known = this.#alternatives.get(group);
    if (known !== undefined) return known;
    const all = group.flatMap((file) => {
      const objects = this.#contentsOf([file]).flatMap((content) => content.objects);
      return objects.flatMap(({ object }) =>
        object.kind === 'Namespace' ? [] : [{ file, object, isAlone: objects.length === 1 }],
      );
    });
    const versions = grouped(all, ({ object: { kind, metadata } }) => [
      `${kind}/${metadata.namespace ?? ''}/${metadata.name}`,
    ]);
    const repeated = [...versions.values()].filter((list) => list.some(({ file }) => file !== list[0]?.file));
    const files = new Set(repeated.flat().flatMap(({ file, isAlone }) => (isAlone ? [] : [file])));
    this.#alternatives.set(group, files);
    return files;
  }

  #contentsOf(files: readonly string[]): readonly Content[] {
    return files.flatMap((file) => this.#files.get(file)?.documents() ?? []).map(({ document }) => document.content);
  }

  #applicationOf(source: readonly string[] | Build): Application {
    let application = this.#applications.get(source);
    if (application === undefined) {
      const contents = 'folder' in source ? [] : this.#contentsOf(source);
      application =
        'folder' in source
          ? this.#create(source.objects, source.unreadable)
          : this.#create(
              contents.flatMap(({ objects }) => objects.map(({ object }) => object)),
              contents.flatMap(({ unreadable }) => unreadable),
            );
      this.#applications.set(source, application);
    }
    return application;
  }

  #create(objects: readonly KubeObject[], unreadable: readonly ObjectName[]): Application {
    const { images, cluster, release } = this.#options;
    const stored = cluster === undefined ? [] : objectsBeside(cluster, objects, unreadable);
    return createApplication({
      scope: 'files',
      objects: [...objects, ...stored],
      unreadable,
      release,
      ...(images && { images }),
    });
  }
}

/** Rules trust the server's validation, so one that fails beside an object with errors shows no bug. */
function bugsIn(application: Application, object: KubeObject): readonly string[] {
  const bugs = application.bugsOf(object);
  return bugs.length > 0 && application.around.objects.some(hasErrors) ? [] : bugs;
}

function withValidFields(file: ManifestFile): ManifestFile {
  return {
    ...file,
    documents: () => file.documents().map(({ start, document }) => ({ start, document: document.asMeant })),
  };
}

/** Without the path: a link begins at the name while its target is absent, and then at the key or port. */
function keyOfLink({ role, wants }: Link): string {
  return `${role} ${wants.kind}/${wants.namespace ?? ''}/${wants.name}`;
}

function brokenIn(links: readonly Link[], isMeant: (link: Link) => boolean): readonly Mistake[] {
  return links.flatMap((link) => (link.state === 'broken' && isMeant(link) ? [link.mistake] : []));
}
