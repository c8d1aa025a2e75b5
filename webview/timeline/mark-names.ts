// Names the dots of the timeline. No two dots share a wording, so they differ at every width.
type Wordings = readonly [string, ...string[]];

const maxShortName = 14;

/** For each title, the longest first: `scale Deployment web`, `scale web`, `scale`. */
export function distinctWordings(titles: readonly string[]): readonly Wordings[] {
  const all = titles.map((title) => {
    const verb = /^(?:an? |kubectl )?(\S+(?: (?:on|off|in)\b)?)/.exec(title)?.[1] ?? title;
    const name = / [A-Z]\w+ (\S+)/.exec(title)?.[1] ?? title.slice(title.lastIndexOf(' ') + 1);
    return { title, brief: title.replace(/ [A-Z]\w+(?= )/, ''), verb, name: name.replace(/\.ya?ml$/, '') };
  });
  return all.map((own): Wordings => {
    const { title, brief, verb, name } = own;
    const isFree = (text: string) => all.every((other) => other === own || !Object.values(other).includes(text));
    const number = ` #${all.filter((other) => other.verb === verb).indexOf(own) + 1}`;
    const distinct = (text: string) => (isFree(text) ? text : text + number);
    const isNamed = !isFree(verb) && isFree(name) && name.length <= maxShortName;
    return [distinct(title), distinct(brief), isNamed ? name : distinct(verb)];
  });
}
