// Sorts the pairs into the sets that share a cluster. What dev and prod both use is in both.
import { ancestorsOf } from '../../../manifests/project/gitops/owner-facts.ts';
import type { Member } from './members.ts';
import { membersIn, type Pair } from './pairs.ts';
import { both } from './versions.ts';

/** The first is the one that `kubelab try` chooses. Each keeps the order of `pairs`. */
export function environmentsOf(pairs: readonly Pair[]): readonly (readonly Pair[])[] {
  const covered = new Set<Pair>();
  const mainOf = (pair: Pair): Member => membersIn(pair)[0] as Member;
  const chosen = pairs.filter((pair) => isChosen(mainOf(pair)));
  const others = pairs.filter((pair) => !isChosen(mainOf(pair)));
  const seeds = [...chosen, ...others.toSorted((a, b) => Number(mainOf(b).stage >= 0) - Number(mainOf(a).stage >= 0))];
  return seeds.flatMap((seed) => {
    if (covered.has(seed)) return [];
    const first = mainOf(seed);
    const environment = new Environment(first);
    const order = isChosen(first)
      ? [
          ...chosen,
          ...others.filter(
            (pair) =>
              haveOneRoot(first, mainOf(pair)) || chosen.some((each) => shareRootOwner(mainOf(each), mainOf(pair))),
          ),
        ]
      : [...others.filter((pair) => areRelated(first, mainOf(pair))), ...chosen];
    const taken = new Set([...new Set([seed, ...order])].filter((pair) => environment.admit(pair)));
    for (const pair of taken) covered.add(pair);
    return [pairs.filter((pair) => taken.has(pair))];
  });
}

function isChosen({ application }: Member): boolean {
  return application.reason === undefined;
}

function haveOneRoot(left: Member, right: Member): boolean {
  return (
    right.form === 'delivered' &&
    right.stage === left.stage &&
    right.application.entryPoint === left.application.entryPoint
  );
}

/** One owner can apply staging and production to the same cluster. */
function shareRootOwner(left: Member, right: Member): boolean {
  const [mine, theirs] = [left, right].map(({ application }) => ancestorsOf(application.owner).at(-1));
  return mine !== undefined && mine === theirs;
}

function areRelated(left: Member, right: Member): boolean {
  if (shareRootOwner(left, right)) return true;
  if (left.stage >= 0 && right.stage >= 0) return left.stage === right.stage;
  const isShared = ({ choice, option }: Member['variants'][number]): boolean =>
    option !== '' && right.variants.some((other) => other.choice === choice && other.option === option);
  return (
    left.variants.some(isShared) || (left.stage === right.stage && left.form === right.form && left.form !== 'values')
  );
}

class Environment {
  readonly #first: Member;
  readonly #taken = both(() => ({
    options: new Map<string, string>(),
    objects: new Map<string, Member>(),
    members: [] as Member[],
  }));

  constructor(first: Member) {
    this.#first = first;
  }

  /** False if the pair belongs to another cluster, or is another version of one in here. */
  admit(pair: Pair): boolean {
    const members = membersIn(pair);
    const main = members[0] as Member;
    if (main !== this.#first && !this.#fits(main)) return false;
    for (const member of members) {
      const taken = this.#taken[member.version.side];
      for (const { choice, option } of member.variants) taken.options.set(choice, option);
      for (const object of member.objects) taken.objects.set(object, member);
      if (member.hasWorkloads) taken.members.push(member);
    }
    return true;
  }

  #fits(member: Member): boolean {
    const { options, objects, members } = this.#taken[member.version.side];
    const first = this.#first;
    const lost = member.variants.filter(
      ({ choice, option }) =>
        (options.get(choice) ?? first.variants.find((each) => each.choice === choice)?.option ?? option) !== option,
    );
    // The reader has decided that these run together, but it does not tell clusters apart.
    if (isChosen(first) && isChosen(member) && member.version === first.version)
      return member.form !== 'delivered' || lost.length === 0;
    if (lost.length === 0 && [first, ...members].some((other) => shareRootOwner(other, member))) return true;
    if (lost.length > 0 || (first.stage >= 0 && member.stage >= 0 && first.stage !== member.stage)) return false;
    if (member.hasWorkloads && members.some((other) => replaces(member, other) || replaces(other, member)))
      return false;
    // Two owners in one cluster can define the same object.
    const isBeside = (other: Member): boolean =>
      (isChosen(other) && isChosen(member)) ||
      (other.form === 'delivered' &&
        other.application.entryPoint === member.application.entryPoint &&
        !hasSameObjects(member, other));
    return [...member.objects].flatMap((object) => objects.get(object) ?? []).every(isBeside);
  }
}

/** All chosen plain files have one name, so it does not say which folder another one replaces. */
function replaces(left: Member, right: Member): boolean {
  return left.application.alternativeTo === right.application.name && (left.form !== 'plain' || right.form !== 'plain');
}

function hasSameObjects(left: Member, right: Member): boolean {
  return [...left.objects].filter((object) => right.objects.has(object)).length * 2 > left.objects.size;
}
