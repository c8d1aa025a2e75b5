// Rates how well the name of an image fits a label of a Dockerfile, such as the name of its folder.
import type { UsedImage } from './used-images.ts';

/** From `suffix` on, a name is enough for a match. Below it, the ports must not disagree. */
export const LIKENESS = { none: 0, related: 10, user: 20, suffix: 30, same: 50 } as const;

const FILLER =
  /^(?:(?:micro)?service|svc|srv|app|application|image|img|docker|k8|kubernete|deployment|deploy|depl|latest|local|dev|prod|production|v\d+)$/;
const ROLES = [/^(?:frontend|front|fe|client|ui|web|webapp|react)$/, /^(?:backend|back|be|server|api)$/];

/** In lower case and in the singular. */
export function nameWords(name: string): readonly string[] {
  const spaced = name.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase();
  const all = (spaced.replace(/(front|back)[ _-]end/, '$1end').match(/[a-z\d]+/g) ?? []).map((word) =>
    word.replace(/(?<=...)s$/, ''),
  );
  const telling = all
    .map((word) => word.replace(/(?<=...)(?<!micro)service$/, ''))
    .filter((word) => !FILLER.test(word));
  return telling.length > 0 ? telling : all;
}

export function lastName(repository: string): string {
  return repository.slice(repository.lastIndexOf('/') + 1);
}

/** The result takes the words of a label. */
export function likenessTo({ reference: { repository, tag }, users }: UsedImage): (label: readonly string[]) => number {
  const words = nameWords(lastName(repository));
  // Some projects keep all their images in one repository, and tell them apart by the tag.
  const ofTag = nameWords(tag).filter((word) => !/\d/.test(word) && !FILLER.test(word));
  const ofUsers = users.map((user) => nameWords(user).join(''));
  const role = ROLES.find((each) => each.test(words.at(-1) ?? ''));
  return (label) => {
    const whole = label.join('');
    if (whole === '') return LIKENESS.none;
    if (whole === ofTag.join('')) return LIKENESS.same + 1;
    if (whole === words.join('')) return LIKENESS.same;
    if (words.some((_, at) => words.slice(at).join('') === whole)) return LIKENESS.suffix + label.length;
    if (ofUsers.includes(whole)) return LIKENESS.user;
    const isPart = words.join('').includes(whole) && (whole.length > 4 || words.includes(whole));
    if (isPart || label.some((_, at) => label.slice(at).join('') === words.join(''))) return LIKENESS.related + 2;
    if (label.some((word) => word.length > 4 && word === words.at(-1))) return LIKENESS.related + 1;
    return role?.test(whole) ? LIKENESS.related : LIKENESS.none;
  };
}
