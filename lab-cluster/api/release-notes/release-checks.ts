// Checks one manifest with several releases. It repeats the check only for a release that differs in a feature that the
// rules asked for.
import type { ManifestProblem } from '../manifest-problem.ts';
import { perRelease } from '../shared/releases/per-release.ts';
import { type Feature, Release } from '../shared/releases/release.ts';

export type CheckWith = (release: Release) => readonly ManifestProblem[];

interface Run {
  readonly release: Release;
  readonly asked: readonly Feature[];
  readonly problems: readonly ManifestProblem[];
}

/** These are asked for with each error or warning, and change only its words. */
const WORDING: readonly Feature[] = [
  'DeclarativeErrors',
  'DeclarativeValidationBeta',
  'EmptyDriverNameIsOneError',
  'InvalidAddressWarning',
  'LabelKeyWording',
];

class RecordingRelease extends Release {
  readonly asked = new Set<Feature>();

  override has(feature: Feature): boolean {
    if (!WORDING.includes(feature)) this.asked.add(feature);
    return super.has(feature);
  }
}

const recorderOf = perRelease(({ table, version, switches }) => new RecordingRelease(table, version, switches));

export class ReleaseChecks {
  readonly #check: CheckWith;
  readonly #runs: Run[] = [];

  constructor(check: CheckWith) {
    this.#check = check;
  }

  /** Releases that cannot differ get the same value. */
  with(release: Release): Run {
    const known = this.#runs.find((run) => run.release === release || holdsFor(run, release));
    if (known !== undefined) return known;
    const recorder = recorderOf(release);
    recorder.asked.clear();
    const problems = this.#check(recorder);
    const run = { release, asked: [...recorder.asked], problems };
    this.#runs.push(run);
    return run;
  }
}

/**
 * Schemas differ too, but each new field has a gate. So a field that some releases lack is unknown, dropped, or was
 * asked about.
 */
function holdsFor({ release, asked, problems }: Run, other: Release): boolean {
  return (
    asked.every((feature) => release.has(feature) === other.has(feature)) &&
    !problems.some(({ reason, isOfOtherVersion }) => reason === 'Dropped' || isOfOtherVersion === true)
  );
}
