// Names the dots of the timeline. A short wording is used only if no dot with another title has it too.
import { withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';

type Wordings = readonly [string, ...string[]];

const maxLength = 28;
const verbs = /^(?:refused )?(?:(?:set|rollout|helm|auth|certificate) \S+|\S+(?: (?:on|off|in|back)\b)?)/;

/** For each title, the longest first: `scale Deployment web`, `scale web`, `scale`. */
export function distinctWordings(titles: readonly string[]): readonly Wordings[] {
  const all = titles.map((title) => {
    const whole = withShortNames(title).replace(/^(?:an?|minikube addons) /, '');
    const brief = whole.replace(/ [A-Z]\w+(?= )| and \d+ more$/g, '').replace(/\S+\/(?=[\w.])/g, '');
    return { title, whole, brief, verb: verbs.exec(whole)?.[0] ?? whole };
  });
  return all.map(({ title, whole, brief, verb }): Wordings => {
    const isFree = (text: string) =>
      all.every((other) => other.title === title || (other.brief !== text && other.verb !== text));
    const named = cut(isFree(brief) ? brief : whole);
    return isFree(verb) ? [title, named, verb] : [title, named];
  });
}

/** Pods differ in the last part of their names. Half a word could read as another word. */
function cut(text: string): string {
  if (text.length <= maxLength) return text;
  const [end = ''] = /[ -][^ -]{1,14}$/.exec(text) ?? [];
  return `${text.slice(0, maxLength - end.length - 1)}…${end}`;
}
