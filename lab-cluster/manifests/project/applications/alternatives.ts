// Chooses the applications that share a cluster. The others are further versions of them, examples, or switched off.
import { grouped } from '../../application/surroundings.ts';
import { applicationFolderOf, folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { cached } from '../files/listing.ts';
import { DECLARING } from '../gitops/declared.ts';
import { type Head, headsOf } from './heads.ts';
import { type Candidate, familyOf, nameIn, type Reading } from './reading.ts';
import { type Contender, Taken, withImagesInName } from './rivals.ts';
import { environmentRank, folderVariants, isExampleAmong, nameVariants, type Variant } from './variants.ts';

const FORMS: readonly Contender['form'][] = ['overlay', 'plain', 'chart'];

/** Sets `skipped` of the candidates and of their children. */
export function chooseAmong(reading: Reading, tops: readonly Candidate[]): void {
  const all = tops.flatMap(familyOf);
  const choice = new Choice(reading, all);
  for (const top of tops) if (top.seed.isUnused) skip(top, { reason: 'unused' });
  if (all.length < 2) return;
  choice.skipExamples();
  const unwanted = new Set(reading.request.without);
  for (const top of tops) if (unwanted.has(top.path)) skip(top, { reason: 'version' });
  choice.chooseEnvironments();
  choice.chooseVersions();
  choice.skipUndelivered();
  choice.skipLeftovers();
  // `run` applies plain files as `kubectl apply --recursive` does, unless the config, Flux or Argo CD chooses among
  // them.
  if (reading.request.isLiteral && reading.config.prefer.length === 0 && all.length === tops.length)
    for (const top of tops) if (isPlainFile(top) && !top.seed.isUnused && !unwanted.has(top.path)) delete top.skipped;
}

export function isPlainFile({ parent, seed }: Candidate): boolean {
  return parent === undefined && seed.source === undefined;
}

/** Flux or Argo CD applies both to one cluster, so an object that both define is a conflict. */
function areAppliedTogether(left: Candidate, right: Candidate): boolean {
  const homeOf = ({ parent }: Candidate): unknown =>
    parent !== undefined && isPlainFile(parent) ? folderOf(parent.path) : parent;
  return (
    left.target !== undefined &&
    left.target === right.target &&
    left.path !== right.path &&
    homeOf(left) === homeOf(right)
  );
}

function skip(candidate: Candidate, skipped: NonNullable<Candidate['skipped']>): void {
  for (const each of familyOf(candidate)) each.skipped ??= skipped;
}

function sortedBy<T>(items: readonly T[], ranksOf: (item: T) => readonly number[]): readonly T[] {
  const ranks = cached(ranksOf);
  return items.toSorted(
    (a, b) =>
      ranks(a)
        .map((rank, at) => rank - (ranks(b)[at] ?? 0))
        .find((difference) => difference !== 0) ?? 0,
  );
}

class Choice {
  readonly #reading: Reading;
  readonly #all: readonly Candidate[];
  readonly #heads = cached(({ parts }: Candidate): readonly Head[] => parts.flatMap(headsOf));
  /** The number of workloads, with those of its children. */
  readonly #size = cached(
    (candidate: Candidate) =>
      familyOf(candidate)
        .flatMap(this.#heads)
        .filter(({ isWorkload }) => isWorkload).length,
  );

  constructor(reading: Reading, all: readonly Candidate[]) {
    this.#reading = reading;
    this.#all = all;
  }

  /** A repository with nothing but examples is about them. */
  skipExamples(): void {
    const tops = this.#open.filter(({ parent }) => parent === undefined);
    const pathOf = (top: Candidate): string =>
      this.#reading.request.isLiteral ? this.#folderOf(top) : this.#pathOf(top);
    const paths = this.#all.map(pathOf);
    const examples = new Set(tops.filter((top) => !this.#isWanted(top) && isExampleAmong(pathOf(top), paths)));
    if (tops.some((top) => !examples.has(top) && (this.#size(top) > 0 || !isPlainFile(top))))
      for (const top of examples) skip(top, { reason: 'example' });
  }

  chooseEnvironments(): void {
    const chosen = new Map<string, { readonly option: string; readonly rival: Candidate }>();
    const ranked = sortedBy(this.#open, (each) => [
      -Number(familyOf(each).some((member) => this.#isWanted(member))),
      // Entry points come first, and then what they apply.
      each.parent !== undefined ? 1 : each.children.length > 0 ? 0 : 2,
      // Of several clusters, the fullest one shows the most.
      familyOf(each).length > 2 ? -this.#size(each) : 0,
      Number(isPlainFile(each) && this.#size(each) === 0),
      environmentRank(`${this.#pathOf(each)} ${each.parent ? each.name : ''}`),
    ]);
    for (const candidate of ranked) {
      if (candidate.skipped !== undefined) continue;
      const variants = this.#variantsOf(candidate);
      const lost = variants.find(({ choice, option }) => (chosen.get(choice)?.option ?? option) !== option);
      const rival = lost && chosen.get(lost.choice)?.rival;
      // An application cannot lose against one that it applies itself.
      if (rival !== undefined && !this.#isListed(candidate) && !familyOf(candidate).includes(rival))
        skip(candidate, { reason: 'version', rival });
      else
        for (const { choice, option } of [...variants, ...folderVariants(this.#folderOf(candidate))])
          if (!chosen.has(choice)) chosen.set(choice, { option, rival: candidate });
    }
  }

  /** The files of a folder compete with each other first, and then together with the rest. */
  chooseVersions(): void {
    const folders = [...grouped(this.#open.filter(isPlainFile), ({ path }) => [applicationFolderOf(path)]).values()];
    if (!this.#reading.request.isLiteral)
      for (const files of folders)
        this.#compete(
          files.filter((file) => this.#size(file) > 0).map((file) => [file]),
          1,
        );
    const others = this.#open.filter((each) => !isPlainFile(each)).map((each) => [each]);
    this.#compete([...folders.map((files) => files.filter(({ skipped }) => skipped === undefined)), ...others], 0.51);
  }

  /** Where Flux or Argo CD applies most workloads, the others are switched off. */
  skipUndelivered(): void {
    const tops = this.#open.filter(({ parent }) => parent === undefined);
    const isOutside = ({ children }: Candidate): boolean => children.length === 0;
    const sum = (list: readonly Candidate[]): number => list.reduce((total, each) => total + this.#size(each), 0);
    if (sum(tops.filter((top) => !isOutside(top))) <= sum(tops.filter(isOutside))) return;
    for (const top of tops)
      if (isOutside(top) && !this.#isWanted(top) && (this.#size(top) > 0 || this.#isBrokenSpare(top)))
        skip(top, { reason: 'unused' });
  }

  /**
   * A failed build shows no workloads. One that has Flux or Argo CD objects may be the entry point, so its error must
   * count.
   */
  #isBrokenSpare({ parts, path }: Candidate): boolean {
    const { files, yamlBelow } = this.#reading;
    const isDeclaring = (file: string): boolean => DECLARING.test(files.text(file) ?? '');
    return parts.some(
      (part) =>
        'rendered' in part &&
        part.rendered.rendering.failures.length > 0 &&
        ![...part.rendered.paths, ...yamlBelow(path)].some(isDeclaring),
    );
  }

  /** A Service or an Ingress goes with the nearest workloads. */
  skipLeftovers(): void {
    const below = grouped(
      this.#all.filter((each) => this.#size(each) > 0),
      ({ path }) => foldersAbove(`${path}/`),
    );
    const verdictOf = cached((folder: string | undefined) => {
      const near = below.get(folder ?? '') ?? [];
      const isGone = (each: Candidate): boolean =>
        isPlainFile(each) && each.skipped !== undefined && each.skipped.reason !== 'example';
      return near.every(isGone) ? near[0]?.skipped : undefined;
    });
    for (const file of this.#open.filter(
      (each) => isPlainFile(each) && each.children.length === 0 && !this.#isWanted(each),
    )) {
      const skipped = verdictOf(foldersAbove(file.path).find((folder) => below.has(folder)));
      if (skipped !== undefined) skip(file, skipped);
    }
  }

  get #open(): readonly Candidate[] {
    return this.#all.filter(({ skipped }) => skipped === undefined);
  }

  /** A team loses if this share of its workloads is taken. */
  #compete(teams: readonly (readonly Candidate[])[], share: number): void {
    const contenders = teams.flatMap((members): readonly Contender[] => {
      const [first] = members;
      const [part] = first?.parts ?? [];
      const form = part !== undefined && 'rendered' in part ? part.rendered.source.type : 'plain';
      const heads = members.flatMap(this.#heads).map((head) => (share === 1 ? withImagesInName(head) : head));
      return first === undefined ? [] : [{ first, members, form, heads }];
    });
    const taken = new Taken();
    const ranked = sortedBy(contenders, ({ first, members, form, heads }) => [
      -Number(members.some((each) => this.#isWanted(each))),
      Number(first.parent === undefined),
      -heads.filter(({ isWorkload }) => isWorkload).length,
      FORMS.indexOf(form),
      environmentRank(this.#pathOf(first)),
      -heads.length,
      first.path.length,
    ]);
    for (const contender of ranked) {
      const { first, members } = contender;
      if (first.skipped !== undefined) continue;
      const rival = this.#isListed(first) ? undefined : taken.rivalOf(contender, share);
      if (rival === undefined || areAppliedTogether(first, rival)) taken.add(contender);
      else for (const member of members) if (member.children.length === 0) skip(member, { reason: 'version', rival });
    }
  }

  #variantsOf(candidate: Candidate): readonly Variant[] {
    const path = this.#pathOf(candidate);
    // Issuers for staging and production are used together.
    const hasContent = this.#size(candidate) > 0 || candidate.children.length > 0;
    if (candidate.parent !== undefined)
      return hasContent ? [`path ${path}`, `name ${candidate.name}`].flatMap(nameVariants) : [];
    const ofFolders = folderVariants(this.#folderOf(candidate));
    if (!isPlainFile(candidate) || this.#reading.request.isLiteral) return ofFolders;
    const objects = hasContent
      ? ''
      : this.#heads(candidate)
          .map(({ kind, name }) => `${kind}/${name}`)
          .join();
    return [...ofFolders, ...nameVariants(path).map(({ choice, option }) => ({ choice: choice + objects, option }))];
  }

  #pathOf({ path }: Candidate): string {
    const { named } = this.#reading;
    return path.startsWith(named) ? path.slice(named.length) : nameIn(this.#reading, path);
  }

  #folderOf(candidate: Candidate): string {
    return isPlainFile(candidate) ? folderOf(this.#pathOf(candidate)) : this.#pathOf(candidate);
  }

  #isListed({ seed: { setting }, path, parent }: Candidate): boolean {
    return parent === undefined && setting !== undefined && [path, folderOf(path)].includes(setting.path);
  }

  #isWanted(candidate: Candidate): boolean {
    const words = (text: string): string => `/${text}/`.replace(/[^a-z\d]+/gi, '/');
    const isPreferred = (wanted: string): boolean =>
      [candidate.name, nameIn(this.#reading, candidate.path)].some((text) => words(text).includes(words(wanted)));
    return this.#isListed(candidate) || this.#reading.config.prefer.some(isPreferred);
  }
}
