// Says "works from 1.35", "dropped in 1.34" and "rejected from 1.36" about the parts of a manifest, by checking it with
// each release.
import { isServedBy } from '../catalog.ts';
import type { Kind } from '../kind.ts';
import { type ManifestProblem, ofOtherVersion, problem } from '../manifest-problem.ts';
import { perRelease } from '../shared/releases/per-release.ts';
import { NEWEST_RELEASE, type Release, RELEASES } from '../shared/releases/release.ts';
import type { Path } from '../shared/schema/field-path.ts';
import { type CheckWith, ReleaseChecks } from './release-checks.ts';
import { during, KUBERNETES, releasesWithField } from './schema-notes.ts';

type Problems = readonly ManifestProblem[];

/** One for each minor, with the same switches as the chosen one. */
const peersOf = perRelease((chosen) =>
  RELEASES.map((one) => (one.minor === chosen.minor ? chosen : one.withGates(chosen.switches))),
);

/** Each problem is compared with all others, so more would take too long. */
const MAX_COMPARED = 200;
const OFF_BY_DEFAULT = 'a feature gate that is off by default';
/** No version or gate changes this. */
const UNKNOWN_DATA_SOURCE =
  '`dataSource` is dropped, so the volume starts empty. Name a PersistentVolumeClaim, or a VolumeSnapshot with `apiGroup: snapshot.storage.k8s.io`. Use `dataSourceRef` for other kinds.';

/**
 * The problems with the chosen release, and notes about the others. An object with errors gets hints at these, and no
 * notes.
 */
export function withReleaseNotes(kind: Kind, chosen: Release, check: CheckWith): Problems {
  const checks = new ReleaseChecks(check);
  const own = checks.with(chosen).problems;
  const releases = peersOf(chosen).filter((release) => isServedBy(kind, release));
  if (releases.length === RELEASES.length && releases.every((release) => checks.with(release).problems === own))
    return own;
  const comparison = new Comparison(kind, chosen, releases, checks);
  return own.some(isError) ? comparison.ownProblems() : [...comparison.ownProblems(), ...comparison.notes()];
}

class Comparison {
  readonly #kind: Kind;
  readonly #chosen: Release;
  /** Those that serve the kind. */
  readonly #releases: readonly Release[];
  readonly #checks: ReleaseChecks;
  readonly #own: Problems;

  constructor(kind: Kind, chosen: Release, releases: readonly Release[], checks: ReleaseChecks) {
    this.#kind = kind;
    this.#chosen = chosen;
    this.#releases = releases;
    this.#checks = checks;
    this.#own = checks.with(chosen).problems;
  }

  ownProblems(): Problems {
    const own = this.#own;
    if (own.length > MAX_COMPARED)
      return own.map((one) => (isDrop(one) ? ofOtherVersion(one, `${this.#dropSentence(one)}.`) : one));
    const causes = new Map(
      own.filter((one) => isError(one) && this.#accepting(one).length > 0).map((one) => [one, causeOf(one, own)]),
    );
    return own.flatMap((one) => {
      const cause = causes.get(one);
      if (cause !== undefined)
        return ofOtherVersion(
          one,
          `${this.#dropSentence(cause)}, so ${subjectOf(one.path).replace('This', 'this')} is rejected. ${this.#remedy(cause)}`,
        );
      if (!isDrop(one)) return isError(one) ? this.#withHint(one) : one;
      if (one.field === 'spec.dataSource') return ofOtherVersion(one, UNKNOWN_DATA_SOURCE);
      return [...causes.values()].includes(one)
        ? []
        : ofOtherVersion(one, `${this.#dropSentence(one)}. ${this.#remedy(one)}`);
    });
  }

  notes(): Problems {
    const notes: ManifestProblem[] = [];
    if (this.#releases.length < RELEASES.length)
      notes.push(noteAt(['kind'], `\`${this.#kind.kind}\` works ${during(this.#releases, KUBERNETES)}.`));
    const later = this.#releases.slice(this.#releases.indexOf(this.#chosen) + 1);
    const all = this.#releases.flatMap((release) => this.#problems(release));
    // A drop names the field better than the error that follows from it.
    for (const found of [...all.filter(isDrop), ...all.filter(isError)].slice(0, MAX_COMPARED)) {
      // What is dropped today may be invalid once it is kept.
      const isLaterError =
        isError(found) && !found.isOfOtherVersion && later.some((release) => this.#problems(release).includes(found));
      const known = isLaterError ? notes : [...notes, ...this.#own.filter(isDrop)];
      if (found.path[0] === 'status' || known.some((other) => overlaps(found, other))) continue;
      notes.push(noteAt(found.path, this.#noteOn(found, later)));
    }
    for (const found of later.flatMap((release) => this.#problems(release).filter(isWarning)).slice(0, MAX_COMPARED)) {
      const isSame = ({ field }: ManifestProblem): boolean => field === found.field;
      if (this.#own.some(isSame) || notes.some(isSame)) continue;
      const warning = later.filter((release) => this.#problems(release).some(isSame));
      notes.push(
        noteAt(
          found.path,
          `The API server warns ${during(warning, KUBERNETES)}: ${found.message.replace(/\.?$/, '.')}`,
        ),
      );
    }
    return notes;
  }

  #problems(release: Release): Problems {
    return this.#checks.with(release).problems;
  }

  #finding(isOfSort: (one: ManifestProblem) => boolean, place: ManifestProblem): readonly Release[] {
    return this.#releases.filter((release) =>
      this.#problems(release).some((one) => isOfSort(one) && overlaps(one, place)),
    );
  }

  /** A release with an error at a new place may only report the same mistake differently. */
  #accepting(found: ManifestProblem): readonly Release[] {
    // Most kinds discard the status of a new object, so nothing in it works.
    if (found.path[0] === 'status') return [];
    const known = new Set(this.#own.map(({ field }) => field));
    const isInTheWay = (one: ManifestProblem): boolean =>
      ((isError(one) || isDrop(one)) && overlaps(one, found)) || (isError(one) && !known.has(one.field));
    return this.#releases.filter((release) => !this.#problems(release).some(isInTheWay));
  }

  #dropSentence({ path }: ManifestProblem): string {
    return `${subjectOf(path)} is dropped in Kubernetes ${this.#chosen.minor}`;
  }

  #remedy(drop: ManifestProblem): string {
    const keeps = (release: Release): boolean =>
      !this.#problems(release).some(
        (one) => (isDrop(one) || one.reason === 'UnknownField') && isInside(drop.path, one.path),
      );
    const works = (release: Release): boolean =>
      keeps(release) && !this.#problems(release).some((one) => isError(one) && isInside(one.path, drop.path));
    const [working, keeping] = [this.#waysTo(works), this.#waysTo(keeps)];
    if (working !== '') return `It works ${working}.`;
    return keeping === ''
      ? `No version up to ${NEWEST_RELEASE.minor} keeps it by default.`
      : `The field is supported ${keeping}.`;
  }

  /** Such as `from 1.35, or with the feature gate …`. Empty if nothing helps. */
  #waysTo(helps: (release: Release) => boolean): string {
    const chosen = this.#chosen;
    const gate = this.#checks
      .with(chosen)
      .asked.find((name) => chosen.gates.get(name)?.isOn === false && helps(withGate(chosen, name)));
    const helping = this.#releases.filter(helps);
    return [
      ...(helping.length > 0 ? [during(helping)] : []),
      ...(gate === undefined ? [] : [`with the feature gate \`${gate}\``]),
    ].join(', or ');
  }

  #withHint(error: ManifestProblem): ManifestProblem {
    const accepting = this.#accepting(error);
    const { minor } = this.#chosen;
    if (error.isOfOtherVersion !== true) {
      const [first] = accepting;
      if (first === undefined) return error;
      const isLater = this.#releases.indexOf(first) > this.#releases.indexOf(this.#chosen);
      const rejecting = this.#releases
        .slice(this.#releases.indexOf(first))
        .filter((release) => !accepting.includes(release));
      const verdict = isLater
        ? `works ${during(accepting, KUBERNETES)}`
        : `is rejected ${during(rejecting, KUBERNETES)}`;
      return { ...error, releaseNote: `As written, it ${verdict}.` };
    }
    const isField = error.reason === 'UnknownField';
    const subject = isField ? subjectOf(error.path) : 'This value';
    // After a wrong type, no release gets as far as dropping a field.
    const isDecoded = !this.#own.some(({ reason }) => reason === 'TypeMismatch' || reason === 'Malformed');
    if (accepting.length > 0 && isDecoded)
      return ofOtherVersion(error, `${subject} works ${during(accepting, KUBERNETES)}. It is rejected in ${minor}.`);
    if (!isField)
      return ofOtherVersion(
        error,
        `This value is rejected in Kubernetes ${minor}. It is new, and needs ${OFF_BY_DEFAULT}.`,
      );
    const having = releasesWithField(this.#kind, error.path);
    const gate = this.#finding(isDrop, error).length >= having.length ? `, behind ${OFF_BY_DEFAULT}` : '';
    return ofOtherVersion(error, `${subject} is rejected in Kubernetes ${minor}. It exists ${during(having)}${gate}.`);
  }

  /** For what the chosen release accepts. */
  #noteOn(found: ManifestProblem, later: readonly Release[]): string {
    const rejecting = this.#finding(isError, found);
    const dropping = this.#finding(isDrop, found).filter((release) => isDrop(found) && !rejecting.includes(release));
    const working = this.#releases.filter((release) => !rejecting.includes(release) && !dropping.includes(release));
    const fates = Object.entries({ rejected: rejecting, dropped: dropping }).filter(
      ([, releases]) => releases.length > 0,
    );
    const fate = (product?: string): string =>
      fates.map(([verb, releases]) => `${verb} ${during(releases, product)}`).join(', and ');
    const isField = isDrop(found) || found.reason === 'UnknownField';
    const subject = isField ? subjectOf(found.path) : found.reason === 'FieldValueRequired' ? 'This' : 'This value';
    if (later.every((release) => working.includes(release)))
      return `${subject} works ${during(working, KUBERNETES)}. It is ${fate()}.`;
    const rule = found.message.replace(/^[\w ]+: (?:(?:".*?"|\S+): )?| \(e\.g\. .*|\.$/g, '');
    const why = isField ? '' : `: ${rule === 'Required value' ? `${subjectOf(found.path)} is required` : rule}`;
    return `${subject} is ${fate(KUBERNETES)}${why}.`;
  }
}

const switched = perRelease(() => new Map<string, Release>());

function withGate(release: Release, gate: string): Release {
  const known = switched(release).get(gate) ?? release.withGates({ [gate]: true });
  switched(release).set(gate, known);
  return known;
}

/** The server drops a field first, and may then miss it. */
function causeOf(error: ManifestProblem, problems: Problems): ManifestProblem | undefined {
  return problems.find((one) => isDrop(one) && overlaps(one, error));
}

function noteAt(path: Path, sentence: string): ManifestProblem {
  return ofOtherVersion({ ...problem(path, '', 'OtherVersion'), severity: 'information' }, sentence);
}

function subjectOf(path: Path): string {
  return typeof path.at(-1) === 'number' ? `This item of \`${path.at(-2)}\`` : `\`${path.at(-1)}\``;
}

function isError({ severity }: ManifestProblem): boolean {
  return severity === 'error';
}

function isDrop({ reason }: ManifestProblem): boolean {
  return reason === 'Dropped';
}

function isWarning({ reason }: ManifestProblem): boolean {
  return reason === 'Warning';
}

function isInside(path: Path, outer: Path): boolean {
  return outer.every((step, at) => path[at] === step);
}

function overlaps({ path: one }: ManifestProblem, { path: other }: ManifestProblem): boolean {
  return isInside(one, other) || isInside(other, one);
}
