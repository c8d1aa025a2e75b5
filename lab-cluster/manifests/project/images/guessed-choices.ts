// Matches the images that no build names, by names and ports. A wrong match would blame the user, so every conflict
// makes it doubtful.
import { popularNameNear } from '../../application/hazards/commands/unpullable-image.ts';
import { nearMisses } from '../../application/near-miss.ts';
import type { BuildSettings } from './builds/find-builds.ts';
import type { Candidate } from './candidates.ts';
import { LIKENESS, lastName, likenessTo, nameWords } from './name-likeness.ts';
import type { UsedImage } from './used-images.ts';

export interface Choice extends BuildSettings {
  readonly used: UsedImage;
  readonly through?: string;
  readonly isDoubtful: boolean;
  readonly isExact?: boolean;
}

interface Guess extends Choice {
  readonly likeness: number;
}

/** `certain`: the matches that the configuration or a build gives. */
export function guessedChoices(
  images: readonly UsedImage[],
  candidates: readonly Candidate[],
  certain: readonly Choice[],
): readonly Choice[] {
  const own = images.filter((used) => !isOnlyBase(used, candidates) && !isMisspelt(used, candidates));
  const guesses = own.flatMap((used) => bestGuess(used, candidates) ?? []);
  const claims = [...guesses, ...certain.map((choice) => ({ ...choice, likeness: LIKENESS.same }))];
  const byName = guesses.flatMap((guess) => {
    const isContested = guess.likeness < LIKENESS.same && claims.some((claim) => isRival(claim, guess));
    const isDoubtful = guess.isDoubtful || isContested;
    return isDoubtful && guess.likeness < LIKENESS.user ? [] : [{ ...guess, isDoubtful }];
  });
  const taken = new Set(
    [...certain, ...byName].map(({ dockerfile }) => candidates.find((each) => each.dockerfile === dockerfile)?.family),
  );
  const free = candidates
    .filter(({ family }) => !taken.has(family))
    .sort((left, right) => right.preference - left.preference);
  const rest = own.filter((used) => !byName.some((choice) => choice.used === used));
  return [...byName, ...byElimination(rest, free, guesses)];
}

/**
 * The last free Dockerfile builds the one image for which two things speak. A local image starts even without a sure
 * match.
 */
function byElimination(
  images: readonly UsedImage[],
  free: readonly Candidate[],
  guesses: readonly Guess[],
): readonly Choice[] {
  const isLast = new Set(free.map(({ family }) => family)).size === 1;
  const isOnlyImage = new Set(images.map(shortName)).size === 1;
  const rated = images.map((used) => {
    const guess = guesses.find((each) => each.used === used);
    const candidate = free.find((each) => portFit(used, each) > 0) ?? free[0];
    if (candidate === undefined || !isLast) return { used, settings: guess ?? candidate, evidence: 0 };
    const { dockerfile, isOfProject } = candidate;
    const signs = [isLocal(used), guess?.dockerfile === dockerfile, isOfProject, isOfProject && isOnlyImage];
    return { used, settings: candidate, evidence: portFit(used, candidate) + signs.filter(Boolean).length };
  });
  const likely = new Set(rated.filter(({ evidence }) => evidence >= 2).map(({ used }) => shortName(used)));
  return rated.flatMap(({ used, settings, evidence }) => {
    const isPossible = isLocal(used) || evidence >= (isOnlyImage ? 1 : 2);
    return settings !== undefined && isPossible
      ? [{ ...settings, used, isDoubtful: evidence < 2 || likely.size > 1 }]
      : [];
  });
}

function bestGuess(used: UsedImage, candidates: readonly Candidate[]): Guess | undefined {
  const [likenessOf, words] = [
    likenessTo(used),
    nameWords(`${used.reference.repository.replace(/^[^/]*/, '')} ${used.reference.tag}`),
  ];
  const rated = candidates.map((candidate) => {
    const likeness = Math.max(...candidate.labels.map(likenessOf));
    const shared = words.filter((word) => candidate.words.includes(word)).length;
    return { candidate, likeness, rank: likeness * 100 + shared * 3 + portFit(used, candidate) };
  });
  const [best, ...others] = rated.sort(
    (left, right) => right.rank - left.rank || right.candidate.preference - left.candidate.preference,
  );
  if (best === undefined || best.likeness === LIKENESS.none) return undefined;
  const { candidate, likeness, rank } = best;
  const isTie = others.some((other) => other.rank === rank && other.candidate.family !== candidate.family);
  const neededFit = likeness >= LIKENESS.suffix ? -1 : likeness >= LIKENESS.user || isLocal(used) ? 0 : 1;
  return { ...candidate, used, likeness, isDoubtful: isTie || portFit(used, candidate) < neededFit };
}

/** Overlays give one image several names, which are no rivals. */
function isRival(claim: Guess, guess: Guess): boolean {
  const isSameImage =
    shortName(claim.used) === shortName(guess.used) || claim.used.users.join() === guess.used.users.join();
  const isSameBuild = claim.dockerfile === guess.dockerfile && claim.target === guess.target;
  return !isSameImage && isSameBuild && claim.likeness >= guess.likeness;
}

/** 1 if the Dockerfile exposes a port of the containers, -1 if only others, and 0 if one side names none. */
function portFit({ ports }: UsedImage, candidate: Candidate): number {
  if (ports.length === 0 || candidate.ports.length === 0) return 0;
  return ports.some((port) => candidate.ports.includes(port)) ? 1 : -1;
}

/** No public registry can have the image. */
function isLocal({ reference, isNeverPulled }: UsedImage): boolean {
  return isNeverPulled || /^(?:docker\.io\/library\/|localhost[:/]|[^/]*\bexample\b)/.test(reference.repository);
}

/**
 * A Dockerfile builds on the image. If it is never pulled, a Dockerfile of the same name probably replaces it on the
 * node.
 */
function isOnlyBase(used: UsedImage, candidates: readonly Candidate[]): boolean {
  const isReplaced = used.isNeverPulled && (bestGuess(used, candidates)?.likeness ?? LIKENESS.none) >= LIKENESS.same;
  return !isReplaced && candidates.some(({ bases }) => bases.includes(used.reference.repository));
}

/** A match would hide that the pull fails. */
function isMisspelt(used: UsedImage, candidates: readonly Candidate[]): boolean {
  const labels = candidates.flatMap((candidate) => candidate.labels.map((label) => label.join('-')));
  const name = nameWords(shortName(used)).join('-');
  if (!isLocal(used) || labels.some((label) => label.replaceAll('-', '') === name.replaceAll('-', ''))) return false;
  const built = candidates.flatMap(({ builtNames = [] }) => builtNames);
  return (
    popularNameNear(shortName(used)) !== undefined ||
    nearMisses(shortName(used), built).some(({ likeness }) => likeness === 'typo')
  );
}

function shortName({ reference }: UsedImage): string {
  return lastName(reference.repository);
}
